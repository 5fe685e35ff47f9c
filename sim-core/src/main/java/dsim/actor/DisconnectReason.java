package dsim.actor;

/// Why a connection has ended or could not be opened.
public enum DisconnectReason {

    /// The peer does not listen, or is down. In a live run, this machine may also have no route to the peer.
    REFUSED("connection refused"),

    /// The peer has closed the connection after everything it had sent.
    CLOSED("connection closed"),

    /// The peer has crashed or reset the connection.
    RESET("connection reset"),

    /// A deadline of the transport was exceeded.
    TIMED_OUT("connection timed out"),

    /// The host name is unknown.
    UNRESOLVED("unknown host"),

    /// The received bytes are not a message.
    MALFORMED("invalid message");

    private final String description;

    DisconnectReason(String description) {
        this.description = description;
    }

    /// The reason in words, for people.
    public String description() {
        return description;
    }
}
