package dsim.algorithms.arbitrage;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Sentences;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.ArbitrageObservation.CycleFound;
import dsim.algorithms.arbitrage.ArbitrageObservation.FeedResumed;
import dsim.algorithms.arbitrage.ArbitrageObservation.FeedSilent;
import dsim.algorithms.arbitrage.ArbitrageObservation.LimitReached;
import dsim.algorithms.arbitrage.ArbitrageObservation.QuotesReceived;
import dsim.algorithms.arbitrage.ArbitrageObservation.SubscriptionSent;
import dsim.trace.TraceEvent;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Describes the work of a detector in sentences without a full stop. The steps of a cycle follow, one per line, with enough
 * digits to verify the factor.
 */
final class ArbitrageNarration implements Function<TraceEvent, Optional<String>> {

    private static final int DECIMALS = 12;
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);
    private static final double NANOS = 1e9;

    /** Single datagrams are old on purpose; this many in a row mean that the clocks differ. */
    private static final int EXPIRED_IN_A_ROW = 4;

    private static final Sentences SENTENCES = new Sentences()
            .on(SubscriptionSent.class, (node, sent) -> switch (sent.why()) {
                case FIRST -> node + " subscribes to " + sent.feed();
                case RENEWAL -> node + " renews its subscription to " + sent.feed();
                case SILENCE -> node + " subscribes to " + sent.feed() + " again";
            })
            .on(CycleFound.class, (node, found) -> node + " finds " + headline(found.cycle()))
            .on(
                    CycleEnded.class,
                    (node, ended) ->
                            node + " reports the end of " + ended.cycle().route() + " after " + seconds(ended.lasted())
                                    + (ended.isStale() ? ": a quote expired" : ": no longer profitable"))
            .on(
                    LimitReached.class,
                    (node, limit) -> node + " tracks " + limit.followed()
                            + " cycles, the maximum; others are reported when one of these ends")
            .on(FeedSilent.class, (node, silent) -> node + " has received no quotes for " + seconds(silent.since()))
            .on(
                    FeedResumed.class,
                    (node, resumed) -> node + " receives quotes again after " + seconds(resumed.after()));

    private final Map<Address, Integer> expiredInARow = new HashMap<>();

    @Override
    public Optional<String> apply(TraceEvent event) {
        if (event.subject() instanceof QuotesReceived received) {
            if (received.inForce() > 0) {
                expiredInARow.remove(event.node());
            } else if (received.stale() > 0 && expiredInARow.merge(event.node(), 1, Integer::sum) == EXPIRED_IN_A_ROW) {
                return Optional.of(
                        event.node().host()
                                + " receives only expired quotes: its clock may be ahead of the feed's (see the parameter clock)");
            }
        }
        return SENTENCES.apply(event);
    }

    /** The route and profit of a cycle: {@code USD → EUR → CAD → USD, factor 1.007144970000 (+0.7145 %)}. */
    private static String headline(Cycle cycle) {
        return cycle.route() + ", factor " + decimals(cycle.factor(), DECIMALS) + " (+" + percent(cycle.profit())
                + " %)";
    }

    /** The trades with 100 units, one per line: {@code 100.0000000000 USD × 0.741 = 74.1000000000 EUR}. */
    static ImmutableList<String> steps(TraceEvent event) {
        ImmutableList.Builder<String> lines = ImmutableList.builder();
        if (event.subject() instanceof CycleFound found) {
            BigDecimal amount = HUNDRED;
            for (Step step : found.cycle().steps()) {
                BigDecimal got = step.exchange(amount);
                lines.add("  " + decimals(amount, DECIMALS - 2) + " " + step.from()
                        + " × " + step.rate().toPlainString()
                        + " = " + decimals(got, DECIMALS - 2) + " " + step.to()
                        + (step.isInverse() ? ", as 1 / " + step.price().toPlainString() : ""));
                amount = got;
            }
        }
        return lines.build();
    }

    private static String decimals(BigDecimal number, int decimals) {
        return number.setScale(decimals, RoundingMode.HALF_EVEN).toPlainString();
    }

    private static String percent(double profit) {
        BigDecimal percent = BigDecimal.valueOf(profit).multiply(HUNDRED).round(new MathContext(4));
        return percent.abs().compareTo(BigDecimal.valueOf(1, 4)) < 0
                ? String.format(Locale.ROOT, "%.3e", percent)
                : percent.toPlainString();
    }

    private static String seconds(Duration time) {
        return String.format(Locale.ROOT, "%.3f s", time.toNanos() / NANOS);
    }
}
