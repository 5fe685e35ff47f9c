package dsim.algorithms.arbitrage.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.FeedSilent;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.Reason;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.SubscriptionSent;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ArbitrageNarrationTest {

    @Test
    void tellsEachSilenceOnce() {
        FeedSilent silence = new FeedSilent(Duration.ofSeconds(3));
        SubscriptionSent request = new SubscriptionSent(Address.of("feed", 1), Reason.SILENCE);

        List<Boolean> told = Stream.of(silence, request, silence, request, new QuotesReceived(1, 0, 0, 0, 0), silence)
                .map(each -> new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 0, Address.of("detector", 1), each))
                .map(new ArbitrageNarration())
                .map(Optional::isPresent)
                .toList();

        assertEquals(List.of(true, false, false, false, false, true), told);
    }
}
