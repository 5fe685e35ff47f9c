package dsim.algorithms.arbitrage.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleRepriced;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.algorithms.pricefeed.protocol.FeedMessage.Quotes;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The cycle sells dollars at a price from the table of time 2, and buys them back at a price from the table of time 1.
class FoundCyclesTest {

    private static final Address DETECTOR = Address.of("detector", 1);

    private final FoundCycles found = new FoundCycles();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            # quotes in the first datagram | the next datagram replaces | time | expires | counted
            49 | EUR | 2 | false | 0
            48 | EUR | 2 | false | 1
            49 | EUR | 3 | false | 1
            49 | EUR | 1 | false | 1
            49 | GBP | 2 | false | 1
            49 | EUR | 2 | true  | 1
            """)
    void leavesOutOnlyACycleThatTheRestOfItsTableEnds(
            int size, String base, long micros, boolean isStale, int counted) {
        deliver(size, quote(2, "USD", "EUR", 1));
        observe(new CycleFound(cycle(1.2)));
        deliver(1, quote(micros, base, "USD", 1));
        observe(new CycleEnded(cycle(1.2), Duration.ZERO, isStale));

        assertEquals(counted, found.findsOf(DETECTOR));
        assertEquals(counted, found.ranked().size());
        assertEquals(1 - counted, found.transientRoutes());
        assertEquals(
                Map.of("found", (double) counted, "stale", isStale ? 1.0 : 0, "past", isStale ? 0.0 : counted),
                found.count().parts());
    }

    @Test
    void countsARepricedCycleOnceWithItsBestGain() {
        observe(new CycleFound(cycle(1.1)));
        observe(new CycleRepriced(cycle(1.3)));
        observe(new CycleRepriced(cycle(1.2)));

        assertEquals(1, found.findsOf(DETECTOR));
        assertEquals(List.of(0.3), profits());
    }

    @Test
    void forgetsTheGainOfAHalfArrivedTableButKeepsTheCycle() {
        deliver(Quotes.MOST, quote(2, "USD", "EUR", 1));
        observe(new CycleFound(cycle(1.3)));
        deliver(1, quote(2, "EUR", "USD", 1.1));
        observe(new CycleRepriced(cycle(1.1)));

        assertEquals(1, found.findsOf(DETECTOR));
        assertEquals(List.of(0.1), profits());
    }

    private List<Double> profits() {
        return found.ranked().stream().map(FoundCycles.Route::profit).toList();
    }

    private static Quote quote(long micros, String base, String in, double price) {
        return new Quote(micros, Currency.of(base), Currency.of(in), price);
    }

    private static Cycle cycle(double factor) {
        return new Cycle(ImmutableList.of(
                new Step(quote(2, "USD", "EUR", 1), false), new Step(quote(1, "EUR", "USD", factor), false)));
    }

    private void deliver(int copies, Quote quote) {
        on(TraceEvent.Kind.DELIVER, Quotes.of(ImmutableList.copyOf(Collections.nCopies(copies, quote))));
    }

    private void observe(Object observation) {
        on(TraceEvent.Kind.OBSERVATION, observation);
    }

    private void on(TraceEvent.Kind kind, Object subject) {
        found.on(new TraceEvent().set(kind, 0, DETECTOR, DETECTOR, subject, 1, 0, ""));
    }
}
