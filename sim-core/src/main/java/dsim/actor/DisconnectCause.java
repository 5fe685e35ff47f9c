package dsim.actor;

import java.time.Duration;
import java.util.Optional;

/// The true cause of a failed live connection, where the [DisconnectReason] alone would mislead the user. For example,
/// the reason is `REFUSED` also if this machine has no network. Actors decide by the reason, and show the cause.
///
/// @param detail what the operating system or the peer has said, as one short line; may be empty
/// @param retryAfter how long the peer has asked its client to wait, or zero
public record DisconnectCause(Kind kind, String detail, Duration retryAfter) {

    public DisconnectCause(Kind kind, String detail) {
        this(kind, detail, Duration.ZERO);
    }

    /// The kinds of causes. Recordings contain their names, and the descriptions that actors have emitted, so neither
    /// may change.
    public enum Kind {
        /// This machine has no route to the network of the peer.
        NO_ROUTE(
                "the network is unreachable",
                "This machine has no route to that address. Check its network connection, and use IPv6 only if your network has it"),

        /// A router, or this machine, cannot find the host of the peer.
        NO_HOST(
                "no route to the host",
                "Check the address, whether that machine is on, and whether a firewall rejects the packets"),

        /// The operating system has turned down the attempt for another reason, which the detail names.
        NOT_SENT("this machine could not open the connection", "Check the address, and the firewall of this machine"),

        UNTRUSTED_CERTIFICATE(
                "Java does not trust the server's certificate",
                "If your network inspects TLS, add its certificate to Java's trust store"),
        OUTDATED_CERTIFICATE(
                "the server's certificate has expired, or is not valid yet", "Check the clock of this machine"),
        WRONG_CERTIFICATE(
                "the server's certificate is not valid for this host name",
                "Check the URL, and whether your network requires a login"),
        TLS_FAILED("TLS has failed", "Check Java's trust store, and the URL: a server without TLS needs ws://"),
        FORBIDDEN("the server or a firewall forbids the access", "Try another network or another service"),
        TOO_MANY_REQUESTS(
                "too many requests came from your IP address",
                "If you try again too soon, the server may ban your address"),
        BLOCKED_BY_LAW("the server does not serve your country, for legal reasons", "Try another service"),
        SERVER_ERROR("the server is out of order", "Try again later"),
        NO_WEBSOCKET(
                "the server does not answer as a WebSocket",
                "Check the path of the URL, and whether it needs ws:// or wss://"),
        OVERSIZE("a message was too large", "Check the URL"),
        /// The connection was open, but it was closed or reset before the server had answered.
        HANDSHAKE_CUT(
                "the connection was cut during the handshake",
                "A filter in your network may block this service, so try another network. Also check whether the URL needs ws:// or wss://");

        private final String description;
        private final String advice;

        Kind(String description, String advice) {
            this.description = description;
            this.advice = advice;
        }

        /// The failure, as a clause.
        public String description() {
            return description;
        }

        /// The advice for the user, without the last full stop.
        public String advice() {
            return advice;
        }
    }

    /// The failure, as a clause with the detail.
    public String description() {
        return detail.isEmpty() ? kind.description : kind.description + " (" + detail + ")";
    }

    /// The description of the cause, or else of the reason.
    public static String describe(DisconnectReason reason, Optional<DisconnectCause> cause) {
        return cause.map(DisconnectCause::description).orElse(reason.description());
    }
}
