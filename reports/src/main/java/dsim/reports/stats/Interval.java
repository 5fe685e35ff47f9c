package dsim.reports.stats;

/** A confidence interval. */
public record Interval(double low, double high) {

    /** Half of the width: the number after ±. */
    public double halfWidth() {
        return (high - low) / 2;
    }

    /** The smallest interval that also contains a value. */
    public Interval including(double value) {
        return new Interval(StrictMath.min(low, value), StrictMath.max(high, value));
    }

    /** @deprecated use {@link #low} and {@link #high} */
    @Deprecated(since = "0.2.0")
    public boolean holds(double value) {
        return low <= value && value <= high;
    }
}
