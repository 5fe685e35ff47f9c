package dsim.scenarios.model;

import com.google.common.collect.ImmutableMap;
import java.time.Duration;

/// The start times of the nodes of a group.
///
/// @param at the start time of the first node; not negative
/// @param every the interval between the starts of successive nodes; zero: all start at once
/// @param exceptions the start times of single nodes, by their indexes in the group
public record Start(Duration at, Duration every, ImmutableMap<Integer, Duration> exceptions) {

    /// Start times without exceptions.
    public Start(Duration at, Duration every) {
        this(at, every, ImmutableMap.of());
    }

    /// The start time of a node.
    ///
    /// @param index the index of the node in the group, from 0
    public Duration of(int index) {
        Duration own = exceptions.get(index);
        return own != null
                ? own
                : Duration.ofSeconds(
                        at.getSeconds() + every.getSeconds() * index, at.getNano() + (long) every.getNano() * index);
    }
}
