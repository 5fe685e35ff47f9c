package dsim.algorithms.arbitrage.live;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.algorithms.arbitrage.live.LiveDetector.Opportunity;
import dsim.algorithms.arbitrage.protocol.Cycle;
import dsim.algorithms.arbitrage.protocol.Step;
import dsim.check.Measurement;
import dsim.document.Section;
import dsim.document.Value;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;

/** The deprecated JSON fields of {@code live arbitrage}. */
final class DeprecatedFields {

    private DeprecatedFields() {}

    static Section of(
            List<Opportunity> opportunities,
            boolean isLimited,
            Measurement quotes,
            LongSummaryStatistics reactionNanos) {
        return new Value.Fields(() -> ImmutableMap.of(
                        "quotes",
                        quotes.parts(),
                        "isCutShort",
                        isLimited,
                        "alarms",
                        alarms(reactionNanos),
                        "opportunities",
                        Lists.transform(opportunities, DeprecatedFields::opportunity)))
                .asSection();
    }

    private static String alarms(LongSummaryStatistics nanos) {
        return nanos.getCount() == 0
                ? "none"
                : String.format(
                        Locale.ROOT,
                        "%,d, each told on the average %.3f ms after the datagram came in, at most %.3f ms",
                        nanos.getCount(),
                        nanos.getAverage() / 1e6,
                        nanos.getMax() / 1e6);
    }

    private static ImmutableMap<String, ?> opportunity(Opportunity found) {
        ImmutableMap.Builder<String, Object> fields = ImmutableMap.builder();
        fields.put("route", found.cycle.route())
                .put("profit", found.cycle.factor().subtract(BigDecimal.ONE))
                .put("steps", steps(found.cycle));
        found.end.ifPresent(end ->
                fields.put("overAt", found.atNanos + end.lasted().toNanos()).put("isStale", end.isStale()));
        return fields.buildOrThrow();
    }

    private static List<?> steps(Cycle cycle) {
        List<Object> steps = new ArrayList<>();
        BigDecimal amount = BigDecimal.valueOf(100);
        for (Step step : cycle.steps()) {
            amount = step.exchange(amount);
            steps.add(ImmutableMap.of(
                    "from",
                    step.from().toString(),
                    "to",
                    step.to().toString(),
                    "rate",
                    step.rate(),
                    "market",
                    step.marketInJson(),
                    "price",
                    step.priceInJson(),
                    "quotedAt",
                    step.quote().micros(),
                    "amount",
                    amount));
        }
        return steps;
    }
}
