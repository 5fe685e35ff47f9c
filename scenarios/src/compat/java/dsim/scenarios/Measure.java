package dsim.scenarios;

import dsim.check.Metric;
import java.util.function.Function;
import java.util.function.Supplier;

/** @deprecated use {@link dsim.algorithm.MetricDefinition} */
@Deprecated(since = "0.2.0")
public record Measure(String name, String doc, Unit unit, Function<Views, Metric> metric) {

    public Measure(String name, String doc, Unit unit, Supplier<Metric> metric) {
        this(name, doc, unit, views -> metric.get());
    }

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

        public String symbol() {
            return symbol;
        }
    }
}
