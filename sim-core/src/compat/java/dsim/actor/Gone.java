package dsim.actor;

/** @deprecated use {@link DisconnectReason} */
@Deprecated(since = "0.2.0")
public enum Gone {
    REFUSED,
    CLOSED,
    RESET,
    TIMED_OUT,
    UNRESOLVED,
    MALFORMED
}
