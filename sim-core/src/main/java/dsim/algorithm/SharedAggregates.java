package dsim.algorithm;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.trace.TraceSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The aggregates of a run, in the order in which they were asked for.
public final class SharedAggregates {
    private final Map<Aggregate<?>, TraceSink> sinks;

    private final Function<Class<?>, List<? extends NodeGroup<?>>> groups;

    /// The aggregates of a run whose groups are unknown.
    public SharedAggregates() {
        this(_ -> List.of());
    }

    /// The aggregates of a run.
    ///
    /// @param groups returns its groups that have a type of configuration
    public SharedAggregates(Function<Class<?>, List<? extends NodeGroup<?>>> groups) {
        this(groups, new LinkedHashMap<>());
    }

    private SharedAggregates(
            Function<Class<?>, List<? extends NodeGroup<?>>> groups, Map<Aggregate<?>, TraceSink> sinks) {
        this.groups = groups;
        this.sinks = sinks;
    }

    /// A view of the same aggregates that knows the groups of one algorithm, even if the groups of the run are unknown.
    <C> SharedAggregates knowing(Class<C> config, List<NodeGroup<C>> known) {
        boolean isKnown = !groups(config).isEmpty();
        return isKnown ? this : new SharedAggregates(type -> type == config ? known : groups.apply(type), sinks);
    }

    /// The groups of the run that have a type of configuration. An aggregate needs them to include nodes that emit
    /// nothing.
    @SuppressWarnings("unchecked") // they were selected by this type
    public <C> ImmutableList<NodeGroup<C>> groups(Class<C> config) {
        return ImmutableList.copyOf((List<NodeGroup<C>>) groups.apply(config));
    }

    /// Returns this run's instance of an aggregate, and creates it at the first call.
    @SuppressWarnings("unchecked") // it was created by the same aggregate
    public <S extends TraceSink> S of(Aggregate<S> aggregate) {
        S sink = (S) sinks.get(aggregate);
        if (sink == null) {
            sink = aggregate.create(this);
            sinks.put(aggregate, sink);
        }
        return sink;
    }

    /// Returns all aggregates that have been created so far.
    public ImmutableList<TraceSink> all() {
        return ImmutableList.copyOf(sinks.values());
    }
}
