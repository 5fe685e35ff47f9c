package dsim.random;

/** @deprecated use {@link Distributions} */
@Deprecated(since = "0.2.0")
public final class Draws {

    private Draws() {}

    public static double unit(long draw) {
        return Distributions.unit(draw);
    }

    public static long limit(double probability) {
        return Distributions.limit(probability);
    }

    public static boolean isBelow(long draw, long limit) {
        return Distributions.isBelow(draw, limit);
    }

    public static boolean chance(long draw, double probability) {
        return Distributions.chance(draw, probability);
    }

    public static long below(long draw, long bound) {
        return Distributions.below(draw, bound);
    }

    public static long between(long draw, long lo, long hi) {
        return Distributions.between(draw, lo, hi);
    }

    public static double exponential(long draw) {
        return Distributions.exponential(draw);
    }

    public static double gaussian(long draw) {
        return Distributions.gaussian(draw);
    }
}
