package dsim.algorithms.bitcoin.protocol.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.testkit.RecordingContext;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DialerTest {

    private final RecordingContext<BitcoinMessage, BitcoinClient.Timer> context =
            new RecordingContext<>(Address.of("client", 1));
    private final List<Optional<Address>> results = new ArrayList<>();

    private static Address peer(int number) {
        return Address.of("peer" + number, 8333);
    }

    private Dialer searching(int peers) {
        Dialer dialer = new Dialer(
                context, IntStream.range(0, peers).mapToObj(DialerTest::peer).toList(), results::add);
        dialer.search();
        return dialer;
    }

    private boolean isCalled(int peer) {
        return context.timers().containsKey(new Dialer.Accepted(peer(peer)));
    }

    private void endHeadStart(Dialer dialer) {
        dialer.onTimer(context.runOut(new Dialer.NextCall()));
    }

    @ParameterizedTest
    @CsvSource({"2, 250", "40, 250", "100, 100"})
    void callsTheNextPeerAfterAHeadStart(int peers, int millis) {
        Dialer dialer = searching(peers);

        assertEquals(Duration.ofMillis(millis), context.timers().get(new Dialer.NextCall()));
        assertFalse(isCalled(1));
        endHeadStart(dialer);
        assertTrue(isCalled(1));
    }

    @Test
    void callsTheNextPeerAtOnceAfterARefusal() {
        searching(2).onDisconnect(peer(0), DisconnectReason.REFUSED);

        assertTrue(isCalled(1));
    }

    @Test
    void givesUpOnlyWhenTheLastCallHasFailed() {
        Dialer dialer = searching(2);
        endHeadStart(dialer);

        dialer.onDisconnect(peer(1), DisconnectReason.REFUSED);
        assertEquals(List.of(), results);
        dialer.onDisconnect(peer(0), DisconnectReason.TIMED_OUT);
        assertEquals(List.of(Optional.empty()), results);
    }

    @Test
    void keepsASlowPeerForTheNextSearch() {
        Dialer dialer = searching(3);
        endHeadStart(dialer);
        dialer.onTimer(context.runOut(new Dialer.Accepted(peer(1))));
        dialer.onTimer(context.runOut(new Dialer.Accepted(peer(0))));

        dialer.search();

        assertEquals(List.of(Optional.of(peer(1))), results);
        assertTrue(isCalled(0));
        assertFalse(isCalled(2));
    }
}
