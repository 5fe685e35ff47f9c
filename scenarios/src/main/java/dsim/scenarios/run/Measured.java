package dsim.scenarios.run;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.primitives.Doubles;
import dsim.algorithm.MetricDefinition;
import dsim.check.Doubt;
import dsim.check.Measurement;
import java.util.Optional;
import java.util.OptionalDouble;

/// The value of a metric.
///
/// @param unit the unit of `value`
/// @param samples the number of samples; 0 if there is no value
/// @param value the single value, if the metric has one
/// @param isParted whether the metric has several named values
/// @param parts the named values in a fixed order
/// @param doubt why the metric has no value, if dsim has withheld it
public record Measured(
        MetricDefinition.Unit unit,
        long samples,
        OptionalDouble value,
        boolean isParted,
        ImmutableMap<String, Double> parts,
        Optional<Doubt> doubt) {

    /// A metric without a doubt.
    public Measured(
            MetricDefinition.Unit unit,
            long samples,
            OptionalDouble value,
            boolean isParted,
            ImmutableMap<String, Double> parts) {
        this(unit, samples, value, isParted, parts, Optional.empty());
    }

    /// Whether the parts are the points of a curve: their names are x values such as `0.25`.
    public boolean isCurve() {
        return !parts.isEmpty() && Iterables.all(parts.keySet(), part -> Doubles.tryParse(part) != null);
    }

    /// The digits after the point with which a metric is shown. A tiny number keeps two significant digits.
    ///
    /// Internal: may change in any release.
    public static int decimals(double number) {
        if (number == StrictMath.rint(number)) {
            return 0;
        }
        double size = Math.abs(number);
        return size < 0.001 ? 1 - (int) StrictMath.floor(StrictMath.log10(size)) : 3;
    }

    static Measured of(MetricDefinition.Unit unit, Measurement now) {
        return new Measured(unit, now.samples(), now.value(), now.isParted(), now.parts(), now.doubt());
    }

    /// This metric under its name. A metric that is not [#isParted] is a plain number in JSON, so any parts of it
    /// become metrics of their own, such as `distribution.time.peer`. A part that is NaN has no value.
    ImmutableMap<String, Measured> byName(String name) {
        if (isParted || parts.isEmpty()) {
            return ImmutableMap.of(name, this);
        }
        ImmutableMap.Builder<String, Measured> all = ImmutableMap.builder();
        parts.forEach((part, number) ->
                all.put(name + "." + part, plain(number.isNaN() ? OptionalDouble.empty() : OptionalDouble.of(number))));
        return all.put(name, plain(value)).buildOrThrow();
    }

    private Measured plain(OptionalDouble number) {
        return new Measured(unit, number.isPresent() ? samples : 0, number, false, ImmutableMap.of());
    }

    /// Internal: may change in any release.
    @Override
    public Optional<Doubt> doubt() {
        return doubt;
    }
}
