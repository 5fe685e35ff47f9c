package dsim.document;

import java.util.OptionalDouble;

/// One axis of a chart.
///
/// @param label what is shown along it, with the unit, such as `delay [ms]`
/// @param isLog whether equal steps are equal factors; then only positive values are shown
/// @param from a value that the axis includes at its low end; empty: the data decide
/// @param to a value that the axis includes at its high end; empty: the data decide
public record Axis(String label, boolean isLog, OptionalDouble from, OptionalDouble to) {

    /// Checks the range.
    ///
    /// @throws IllegalArgumentException if the axis is logarithmic and an end is not positive
    public Axis {
        if (isLog && (from.orElse(1) <= 0 || to.orElse(1) <= 0)) {
            throw new IllegalArgumentException("a logarithmic axis needs positive values");
        }
    }

    /// Equal steps are equal differences.
    public static Axis linear(String label) {
        return new Axis(label, false, OptionalDouble.empty(), OptionalDouble.empty());
    }

    /// Internal: the time of a run in seconds. Unlike other axes, it ends with its last value, not with a round number.
    public static Axis time() {
        return linear("time [s]");
    }

    /// Internal: whether this axis shows the [#time] of a run.
    public boolean isTime() {
        return !isLog && label.equals(time().label);
    }

    /// Equal steps are equal factors.
    public static Axis log(String label) {
        return new Axis(label, true, OptionalDouble.empty(), OptionalDouble.empty());
    }

    /// Returns this axis, extended to show at least this range. A logarithmic axis gets a tick at `high`.
    public Axis holding(double low, double high) {
        return new Axis(label, isLog, OptionalDouble.of(low), OptionalDouble.of(high));
    }
}
