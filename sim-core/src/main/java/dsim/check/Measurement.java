package dsim.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Address;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/// The state of a [Metric] at one moment.
///
/// @param samples number of samples; 0 means that there is nothing to report
/// @param value the number that bounds are compared with, if there is one
/// @param isParted whether the metric consists of named numbers, even if there are none yet
/// @param parts named numbers in a fixed order
/// @param leftOut the running nodes that the metric is about, but has no sample of; a bound on it is then vacuous
/// @param doubt why the metric has no value, although dsim has measured one
public record Measurement(
        long samples,
        OptionalDouble value,
        boolean isParted,
        ImmutableMap<String, Double> parts,
        ImmutableList<Address> leftOut,
        Optional<Doubt> doubt) {

    /// The state of a metric without samples.
    public static final Measurement NONE = new Measurement(0, OptionalDouble.empty(), false, ImmutableMap.of());

    /// A state without a doubt.
    public Measurement(
            long samples,
            OptionalDouble value,
            boolean isParted,
            ImmutableMap<String, Double> parts,
            ImmutableList<Address> leftOut) {
        this(samples, value, isParted, parts, leftOut, Optional.empty());
    }

    /// A state that leaves out no node.
    public Measurement(long samples, OptionalDouble value, boolean isParted, ImmutableMap<String, Double> parts) {
        this(samples, value, isParted, parts, ImmutableList.of());
    }

    /// A state whose numbers have names if there are any.
    public Measurement(long samples, OptionalDouble value, ImmutableMap<String, Double> parts) {
        this(samples, value, !parts.isEmpty(), parts);
    }

    /// Returns a state with a single number.
    public static Measurement of(long samples, double value) {
        return of(samples, value, ImmutableMap.of());
    }

    /// Returns a state with a number and its named parts.
    public static Measurement of(long samples, double value, ImmutableMap<String, Double> parts) {
        return new Measurement(samples, OptionalDouble.of(value), parts);
    }

    /// Named counts and their sum.
    public static Measurement counts(long samples, Map<String, Long> counts) {
        return new Measurement(
                samples,
                OptionalDouble.of((double)
                        counts.values().stream().mapToLong(Long::longValue).sum()),
                true,
                ImmutableMap.copyOf(Maps.transformValues(counts, Long::doubleValue)));
    }

    /// Returns this state with the given [#leftOut] nodes.
    public Measurement without(Iterable<Address> nodes) {
        return new Measurement(samples, value, isParted, parts, ImmutableList.copyOf(nodes), doubt);
    }

    /// Returns a state with a doubt in place of these numbers. Internal: may change in any release.
    public Measurement withheld(Doubt reason) {
        return new Measurement(0, OptionalDouble.empty(), false, ImmutableMap.of(), leftOut, Optional.of(reason));
    }

    /// Internal: may change in any release.
    @Override
    public Optional<Doubt> doubt() {
        return doubt;
    }
}
