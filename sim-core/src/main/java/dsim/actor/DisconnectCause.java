package dsim.actor;

import java.util.Optional;

/**
 * Internal: the true cause of a failed live connection, where the {@link DisconnectReason} alone would mislead the user. For example,
 * the reason is {@code REFUSED} also if this machine has no network. Actors decide by the reason, and show the cause.
 *
 * @param detail what the operating system or the peer has said, as one short line; may be empty
 */
public record DisconnectCause(Kind kind, String detail) {

    /** The kinds of causes. Recordings contain their names, and the descriptions that actors have emitted, so neither may change. */
    public enum Kind {
        /** This machine has no route to the network of the peer. */
        NO_ROUTE(
                "the network is unreachable",
                "This machine has no route to that address. Check its network connection, and use IPv6 only if your network has it"),

        /** A router, or this machine, cannot find the host of the peer. */
        NO_HOST(
                "no route to the host",
                "Check the address, whether that machine is on, and whether a firewall rejects the packets"),

        /** The operating system has turned down the attempt for another reason, which the detail names. */
        NOT_SENT("this machine could not open the connection", "Check the address, and the firewall of this machine");

        private final String description;
        private final String advice;

        Kind(String description, String advice) {
            this.description = description;
            this.advice = advice;
        }

        /** What has happened, as a clause. */
        public String description() {
            return description;
        }

        /** What the user can do, without the last full stop. */
        public String advice() {
            return advice;
        }
    }

    /** What has happened, as a clause with the detail. */
    public String description() {
        return detail.isEmpty() ? kind.description : kind.description + " (" + detail + ")";
    }

    /** The description of the cause, or else of the reason. */
    public static String describe(DisconnectReason reason, Optional<DisconnectCause> cause) {
        return cause.map(DisconnectCause::description).orElse(reason.description());
    }
}
