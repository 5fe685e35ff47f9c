package dsim.live;

import com.google.common.base.Strings;
import com.google.common.base.Throwables;
import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectCause.Kind;
import dsim.actor.DisconnectReason;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;

/// Why an attempt to connect to one IP address has failed.
record ConnectFailure(DisconnectReason reason, Optional<DisconnectCause> cause) {

    /// Java has no exception of its own for most errors of the operating system, so their messages have to tell them
    /// apart.
    static ConnectFailure of(Throwable thrown) {
        String message = Strings.nullToEmpty(Throwables.getRootCause(thrown).getMessage());
        if (thrown instanceof ConnectTimeoutException || message.contains("timed out")) {
            return new ConnectFailure(DisconnectReason.TIMED_OUT, Optional.empty());
        } else if (thrown instanceof NoRouteToHostException) {
            return of(DisconnectReason.TIMED_OUT, Kind.NO_HOST, "");
        } else if (thrown instanceof UnsupportedAddressTypeException || message.contains("unreachable")) {
            return of(DisconnectReason.REFUSED, Kind.NO_ROUTE, "");
        } else if (thrown instanceof ConnectException || message.contains("reset")) {
            return new ConnectFailure(DisconnectReason.REFUSED, Optional.empty());
        }
        return of(DisconnectReason.REFUSED, Kind.NOT_SENT, message);
    }

    private static ConnectFailure of(DisconnectReason reason, Kind kind, String detail) {
        return new ConnectFailure(reason, Optional.of(new DisconnectCause(kind, detail)));
    }

    /// The failure to report for a host with several addresses. An attempt that had a route says more about the peer
    /// than, for example, a later attempt at an IPv6 address on a line without IPv6.
    ConnectFailure after(Optional<ConnectFailure> earlier) {
        return cause.isPresent() ? earlier.orElse(this) : this;
    }

    /// Whether the attempt got no answer at all, not even an error.
    boolean isUnanswered() {
        return reason == DisconnectReason.TIMED_OUT && cause.isEmpty();
    }
}
