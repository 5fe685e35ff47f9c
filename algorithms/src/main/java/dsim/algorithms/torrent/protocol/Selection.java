package dsim.algorithms.torrent.protocol;

/// The strategy by which a peer chooses its next piece.
public enum Selection {

    /// The piece that the fewest connected peers have; the first piece at random.
    RAREST,
    RANDOM,
    /// The first missing piece, as for a film that is watched at the same time.
    IN_ORDER
}
