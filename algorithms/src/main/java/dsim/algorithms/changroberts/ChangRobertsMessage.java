package dsim.algorithms.changroberts;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.election.protocol.ProcessId;

/// Messages from a node to the next one on the ring.
public sealed interface ChangRobertsMessage {

    /// The messages that an election costs, in the words of the textbooks.
    ImmutableMap<Class<?>, String> COUNTED =
            ImmutableMap.of(Election.class, ElectionCost.ELECTION, Coordinator.class, ElectionCost.COORDINATOR);

    /// Proposes a leader. Forwarded by nodes below it.
    record Election(ProcessId candidate) implements ChangRobertsMessage {}

    /// Announces the leader. Forwarded by all other nodes.
    record Coordinator(ProcessId leader) implements ChangRobertsMessage {}

    record StartElection() implements ChangRobertsMessage {}

    /// The id in a message, for the narration.
    static String content(Object message) {
        if (message instanceof Election election) {
            return " " + election.candidate();
        }
        return message instanceof Coordinator elected ? " " + elected.leader() : "";
    }
}
