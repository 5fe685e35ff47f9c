package dsim.scenarios.cli.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.DisconnectCause;
import dsim.live.control.Contacts;
import dsim.network.DropReason;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class NetworkAdviceTest {

    private static final Contacts NO_TCP = new Contacts(ImmutableSet.of(), ImmutableMap.of(), ImmutableMap.of(), false);

    private final NetworkAdvice advice = new NetworkAdvice();

    private void follow(Kind kind, String peer, String reason) {
        advice.on(new TraceEvent().set(kind, 0, Address.of("client", 1), Address.of(peer, 123), "?", 1, 0, reason));
    }

    @Test
    void blamesTheRouteOnlyWhileNoRequestHasLeft() {
        follow(Kind.SEND, "[::1]:123", "");
        follow(Kind.DROP, "[::1]:123", DropReason.CUT.toString());

        assertEquals(Optional.of(DisconnectCause.Kind.NO_ROUTE.advice()), advice.of(NO_TCP));
        assertEquals(Optional.empty(), advice.firstReceiver());

        follow(Kind.SEND, "127.0.0.1:123", "");

        assertEquals(Optional.empty(), advice.of(NO_TCP));
        assertEquals(Optional.of(Address.of("127.0.0.1", 123)), advice.firstReceiver());
    }
}
