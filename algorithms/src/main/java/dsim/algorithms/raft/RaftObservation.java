package dsim.algorithms.raft;

import dsim.actor.Observation;

/// The events that Raft nodes report.
sealed interface RaftObservation extends Observation {

    /// A majority has voted for the node.
    record BecameLeader(long term) implements RaftObservation {}

    /// The node is a follower or a candidate in a newer term.
    record SteppedDown(long term) implements RaftObservation {}

    /// The node knows that an entry is committed.
    ///
    /// @param index from 1
    record Committed(int index, long term, String command) implements RaftObservation {}

    /// The node refuses a client's `put` or `get`, since it knows no leader.
    record Refused() implements RaftObservation {}
}
