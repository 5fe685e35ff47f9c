package dsim.algorithms.arbitrage.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.LiveRequest;
import dsim.algorithms.arbitrage.exchange.ExchangeConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageConfig;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.QuoteBoardTest;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.algorithms.pricefeed.market.Currency;
import dsim.algorithms.pricefeed.market.Quote;
import dsim.document.Column;
import dsim.document.Table;
import dsim.document.Value;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LiveDetectorTest {

    private static final Address NODE = Address.of("detector", 1);

    private static Step step(String from, String to, double price) {
        return new Step(new Quote(7, Currency.of(from), Currency.of(to), price), false);
    }

    @Test
    void reportsOpportunitiesWithTheirEndsAndSteps() {
        LiveDetector detector = new LiveDetector(new LiveRequest<>(
                new ArbitrageConfig(
                        Optional.empty(),
                        ExchangeConfig.NONE,
                        Optional.empty(),
                        Optional.empty(),
                        Duration.ofMinutes(9),
                        Duration.ofSeconds(3),
                        QuoteBoardTest.RULES,
                        ArbitrageConfig.Clock.OWN,
                        ArbitrageConfig.Search.INCREMENTAL,
                        Optional.empty(),
                        false,
                        true,
                        true),
                "",
                () -> 0));
        Cycle cycle = new Cycle(ImmutableList.of(step("USD", "EUR", 0.5), step("EUR", "USD", 2.5)));

        detector.on(new TraceEvent().set(TraceEvent.Kind.OBSERVATION, 1_000, NODE, new CycleFound(cycle)));
        detector.on(new TraceEvent()
                .set(TraceEvent.Kind.OBSERVATION, 3_000, NODE, new CycleEnded(cycle, Duration.ofNanos(2_000), true)));

        Table opportunities = (Table) detector.sections().get(1);
        Table steps = (Table) detector.sections().get(2);
        assertEquals(
                ImmutableList.of(ImmutableList.of(
                        Value.of(1),
                        new Value.Time(1_000),
                        Value.of("USD → EUR → USD"),
                        Value.of(1.25, 12),
                        new Value.Time(2_000),
                        Value.of("quote expired"))),
                opportunities.rows());
        assertEquals(
                ImmutableList.of("opportunity", "from", "to"),
                steps.columns().subList(0, steps.leading()).stream()
                        .map(Column::name)
                        .collect(ImmutableList.toImmutableList()));
        assertEquals("received", steps.columns().get(7).name());
        assertEquals(
                ImmutableList.of(Value.of(50.0, 10), Value.of(125.0, 10)),
                steps.rows().stream().map(row -> row.get(7)).collect(ImmutableList.toImmutableList()));
    }
}
