package dsim.algorithms.bitcoin.protocol.peer;

/// The reaction of a node to a [Misbehavior].
public enum Reaction {
    IGNORES(false, false),

    DISCONNECTS(false, true),

    REJECTS(true, false),

    REJECTS_AND_DISCONNECTS(true, true),

    /// Sends `reject`, disconnects and refuses further connections from the host.
    REJECTS_AND_BANS(true, true),

    REQUESTS_EARLIER_BLOCKS(false, false),

    /// Answers with random bytes, as in an encrypted handshake.
    ANSWERS_ENCRYPTED(false, false),

    SENDS_VERSION(false, false);

    final boolean sendsReject;

    final boolean closes;

    Reaction(boolean saysReject, boolean closes) {
        this.sendsReject = saysReject;
        this.closes = closes;
    }
}
