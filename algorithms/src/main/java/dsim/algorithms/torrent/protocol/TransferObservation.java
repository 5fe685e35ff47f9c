package dsim.algorithms.torrent.protocol;

import dsim.actor.Observation;

/// The events that peers report about their own transfers.
public sealed interface TransferObservation extends Observation {

    /// A node joins: a peer of a swarm, a file server or its client.
    ///
    /// @param pieces that it has
    /// @param missing pieces that it needs
    /// @param isFreeRider whether it uploads nothing
    record Joined(int pieces, int missing, boolean isFreeRider) implements TransferObservation {}

    /// A piece has arrived, and its hash is right.
    record PieceCompleted(int piece) implements TransferObservation {}

    /// The hash of a received piece is wrong.
    record PieceCorrupt(int piece) implements TransferObservation {}

    /// A peer has all pieces. Not emitted by peers that had them when they joined.
    record Completed() implements TransferObservation {}

    record Left() implements TransferObservation {}
}
