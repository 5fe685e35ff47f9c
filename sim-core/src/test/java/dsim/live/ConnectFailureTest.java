package dsim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dsim.actor.DisconnectCause;
import dsim.actor.DisconnectCause.Kind;
import dsim.actor.DisconnectReason;
import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// The exceptions are the ones that the JDK throws for the errors of `connect(2)`.
class ConnectFailureTest {

    static Stream<Arguments> errors() {
        return Stream.of(
                arguments(new ConnectException("Connection refused"), DisconnectReason.REFUSED, null),
                arguments(new ConnectException("Verbindungsaufbau abgelehnt"), DisconnectReason.REFUSED, null),
                arguments(new ConnectException("Connection timed out"), DisconnectReason.TIMED_OUT, null),
                arguments(new ConnectTimeoutException(), DisconnectReason.TIMED_OUT, null),
                arguments(new NoRouteToHostException("No route to host"), DisconnectReason.TIMED_OUT, Kind.NO_HOST),
                arguments(new SocketException("Network is unreachable"), DisconnectReason.REFUSED, Kind.NO_ROUTE),
                arguments(new UnsupportedAddressTypeException(), DisconnectReason.REFUSED, Kind.NO_ROUTE),
                arguments(new SocketException("Operation not permitted"), DisconnectReason.REFUSED, Kind.NOT_SENT));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void hasACauseUnlessThePeerRefusedOrWasSilent(Throwable thrown, DisconnectReason reason, Kind cause) {
        ConnectFailure failure = ConnectFailure.of(thrown);

        assertEquals(reason, failure.reason());
        assertEquals(Optional.ofNullable(cause), failure.cause().map(DisconnectCause::kind));
    }

    @Test
    void ofAHostComesFromTheAddressThatHadARoute() {
        ConnectFailure refused = ConnectFailure.of(new ConnectException("Connection refused"));
        ConnectFailure noRoute = ConnectFailure.of(new SocketException("Network is unreachable"));

        assertEquals(refused, noRoute.after(Optional.of(refused)));
        assertEquals(refused, refused.after(Optional.of(noRoute)));
    }
}
