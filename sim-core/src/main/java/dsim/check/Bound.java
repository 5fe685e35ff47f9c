package dsim.check;

import dsim.trace.TraceEvent;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.DoubleFunction;

/** Checks that a metric is within bounds at the end of a run. Fails if the metric has no samples. */
public final class Bound implements Expectation {

    private final String name;
    private final Metric metric;
    private final OptionalDouble least;
    private final OptionalDouble most;
    private final DoubleFunction<String> text;

    /**
     * A check of a metric. Both bounds are inclusive; at least one is present.
     *
     * @param text writes a value of the metric with its unit
     */
    public Bound(String name, Metric metric, OptionalDouble least, OptionalDouble most, DoubleFunction<String> text) {
        this.name = name;
        this.metric = metric;
        this.least = least;
        this.most = most;
        this.text = text;
    }

    /** @deprecated use the constructor that says how a value is written */
    @Deprecated(since = "0.2.0")
    public Bound(String name, Metric metric, OptionalDouble least, OptionalDouble most) {
        this(name, metric, least, most, Double::toString);
    }

    @Override
    public void on(TraceEvent event) {
        metric.on(event);
    }

    @Override
    public Verdict verdict(long endNanos) {
        Measurement measured = metric.measurement();
        OptionalDouble value = measured.value();
        boolean holds = value.isPresent()
                && (least.isEmpty() || value.getAsDouble() >= least.getAsDouble())
                && (most.isEmpty() || value.getAsDouble() <= most.getAsDouble());
        String explanation = value.isPresent() ? "it was " + text.apply(value.getAsDouble()) : "it has no samples";
        boolean asksForNone = holds && most.orElse(1) == 0; // then the lack of samples is the evidence
        return new Verdict(
                name,
                holds,
                Math.max(measured.samples(), asksForNone ? 1 : 0),
                endNanos,
                TraceEvent.noNode(),
                explanation,
                Optional.empty());
    }
}
