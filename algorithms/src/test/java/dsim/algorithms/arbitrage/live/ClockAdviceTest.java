package dsim.algorithms.arbitrage.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.report.ArbitrageNarration;
import dsim.trace.TraceEvent;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// A running detector blames the clocks only if that fits the earlier quotes too.
class ClockAdviceTest {

    private static final QuotesReceived FRESH = new QuotesReceived(1, 0, 0, 0, 0);
    private static final QuotesReceived EXPIRED = new QuotesReceived(0, 1, 0, 0, 0);

    private static long advice(Object... observations) {
        return Stream.of(observations)
                .map(each -> new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 0, Address.of("d", 1), each))
                .map(new ArbitrageNarration())
                .flatMap(Optional::stream)
                .filter(sentence -> sentence.contains("clock"))
                .count();
    }

    @Test
    void isNotGivenAfterAStall() {
        assertEquals(1, advice(EXPIRED, EXPIRED, EXPIRED, EXPIRED));
        assertEquals(0, advice(FRESH, EXPIRED, EXPIRED, EXPIRED, EXPIRED));
    }
}
