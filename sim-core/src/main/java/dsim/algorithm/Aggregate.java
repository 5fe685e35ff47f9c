package dsim.algorithm;

import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.check.Requests;
import dsim.trace.TraceSink;
import java.util.function.Function;
import java.util.function.Supplier;

/// State that several metrics, checks and roles of a run share. It exists once in each run and receives every event
/// before they do.
///
/// @param <S> collects the events
public final class Aggregate<S extends TraceSink> {
    /// The client requests of all algorithms of a run.
    public static final Aggregate<Requests> REQUESTS = new Aggregate<>(Requests::new);

    private final Function<SharedAggregates, S> create;

    /// An aggregate of events only.
    public Aggregate(Supplier<S> create) {
        this(_ -> create.get());
    }

    /// An aggregate that uses others of the same run.
    public Aggregate(Function<SharedAggregates, S> create) {
        this.create = create;
    }

    S create(SharedAggregates others) {
        return create.apply(others);
    }

    /// A metric of its state.
    public MetricDefinition metric(
            String name, MetricDefinition.Unit unit, String doc, Function<S, Measurement> state) {
        return new MetricDefinition(name, doc, unit, run -> {
            S aggregate = run.of(this);
            return Metric.of(() -> state.apply(aggregate));
        });
    }
}
