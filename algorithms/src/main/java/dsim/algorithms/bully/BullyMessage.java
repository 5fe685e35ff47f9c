package dsim.algorithms.bully;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.protocol.ProcessId;
import dsim.trace.Routine;

/// Messages between Bully nodes.
public sealed interface BullyMessage {

    /// The messages that an election costs, in the words of the textbooks.
    ImmutableMap<Class<?>, String> COUNTED = ImmutableMap.of(
            Election.class, ElectionCost.ELECTION,
            Ok.class, ElectionCost.OK,
            Coordinator.class, ElectionCost.COORDINATOR);

    /// The messages between elections.
    ImmutableMap<Class<?>, String> PROBES = ImmutableMap.of(Probe.class, "PROBE", ProbeAnswer.class, "PROBE-ANSWER");

    /// Asks a higher node whether it is alive.
    record Election() implements BullyMessage {}

    /// Answers an election from below: the sender takes over.
    record Ok() implements BullyMessage {}

    /// Announces the new leader to all others.
    record Coordinator(ProcessId leader) implements BullyMessage {}

    /// Asks the leader, or a node above a leader, whether it leads.
    record Probe() implements BullyMessage, Routine {}

    /// Answers a probe. Only a leader sends it.
    record ProbeAnswer() implements BullyMessage, Routine {}

    /// Request of a client: the leader does not answer, hold an election.
    record StartElection() implements BullyMessage {}
}
