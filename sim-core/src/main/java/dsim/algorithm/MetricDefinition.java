package dsim.algorithm;

import com.google.common.collect.ImmutableSet;
import dsim.check.Basis;
import dsim.check.Metric;
import java.util.function.Function;
import java.util.function.Supplier;

/// A metric that scenarios can name in `measure:` and `expect:`.
///
/// @param name as it is written, such as `messages.sent`
/// @param doc what it counts or measures, in one line
/// @param unit of the metric's value
/// @param metric creates the metric of a run, from the shared aggregates of that run
/// @param isFormula whether the metric is a prediction, which a sweep draws as a dashed line in its first chart
/// @param restsOn the evidence that dsim may doubt; the metric then has no value
public record MetricDefinition(
        String name,
        String doc,
        Unit unit,
        Function<SharedAggregates, Metric> metric,
        boolean isFormula,
        ImmutableSet<Basis> restsOn) {

    /// Creates the definition of a metric that is measured, and is no formula.
    public MetricDefinition(String name, String doc, Unit unit, Function<SharedAggregates, Metric> metric) {
        this(name, doc, unit, metric, false, ImmutableSet.of());
    }

    /// Creates the definition of a metric that receives the events itself, and uses no aggregate.
    public MetricDefinition(String name, String doc, Unit unit, Supplier<Metric> metric) {
        this(name, doc, unit, _ -> metric.get());
    }

    /// This metric as a formula.
    public MetricDefinition asFormula() {
        return new MetricDefinition(name, doc, unit, metric, true, restsOn);
    }

    /// This metric with further evidence that it [rests on][#restsOn]. Internal: may change in any release.
    public MetricDefinition restingOn(Iterable<? extends Basis> evidence) {
        return new MetricDefinition(
                name,
                doc,
                unit,
                metric,
                isFormula,
                ImmutableSet.<Basis>builder().addAll(restsOn).addAll(evidence).build());
    }

    /// The unit of a metric. Bounds on durations, ratios and sizes have to be written with a unit.
    public enum Unit {
        COUNT(""),
        NANOSECONDS("ns"),
        MILLISECONDS("ms"),
        SECONDS("s"),
        RATIO(""),
        BYTES("bytes");

        private final String symbol;

        Unit(String symbol) {
            this.symbol = symbol;
        }

        /// The suffix of a number, such as `ms`; may be empty.
        public String symbol() {
            return symbol;
        }
    }

    /// Internal: may change in any release.
    @Override
    public ImmutableSet<Basis> restsOn() {
        return restsOn;
    }
}
