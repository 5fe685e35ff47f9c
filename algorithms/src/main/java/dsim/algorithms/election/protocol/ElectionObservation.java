package dsim.algorithms.election.protocol;

import dsim.actor.Observation;

/// The events that nodes report in any election algorithm. Checks, metrics and narrations depend on nothing else of
/// them.
public sealed interface ElectionObservation extends Observation {

    /// The node takes part from now, and knows no leader yet.
    ///
    /// @param order which identity wins by its configuration
    record Joined(ProcessId self, IdOrder order) implements ElectionObservation {}

    record LeaderLost(ProcessId leader) implements ElectionObservation {}

    /// The node starts an election, and knows no leader until it ends.
    record ElectionStarted() implements ElectionObservation {}

    /// The election timed out and is repeated.
    record ElectionRestarted() implements ElectionObservation {}

    record BecameLeader(ProcessId self) implements ElectionObservation {}

    record AcceptedLeader(ProcessId leader) implements ElectionObservation {}

    /// The node does not take part until it joins again.
    record Withdrew() implements ElectionObservation {}
}
