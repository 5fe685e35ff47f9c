package dsim.scenarios;

import com.google.common.collect.ImmutableList;
import dsim.trace.TraceSink;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Supplier;

/** @deprecated use {@link dsim.algorithm.SharedAggregates} */
@Deprecated(since = "0.2.0")
public final class Views {

    private final Map<Class<?>, TraceSink> byType = new LinkedHashMap<>();

    public <V extends TraceSink> V of(Class<V> type, Supplier<V> view) {
        return type.cast(byType.computeIfAbsent(type, first -> view.get()));
    }

    public ImmutableList<TraceSink> all() {
        return ImmutableList.copyOf(byType.values());
    }
}
