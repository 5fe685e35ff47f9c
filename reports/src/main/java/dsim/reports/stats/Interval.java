package dsim.reports.stats;

/** A confidence interval. */
public record Interval(double low, double high) {

    /** Half of the width: the number after ±. */
    public double halfWidth() {
        return (high - low) / 2;
    }

    /** @deprecated use {@link #low} and {@link #high} */
    @Deprecated
    public boolean holds(double value) {
        return low <= value && value <= high;
    }
}
