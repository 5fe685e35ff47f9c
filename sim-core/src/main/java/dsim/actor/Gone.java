package dsim.actor;

/** @deprecated use {@link DisconnectReason} */
@Deprecated
public enum Gone {
    REFUSED,
    CLOSED,
    RESET,
    TIMED_OUT,
    UNRESOLVED,
    MALFORMED
}
