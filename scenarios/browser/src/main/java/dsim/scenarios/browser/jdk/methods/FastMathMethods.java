package dsim.scenarios.browser.jdk.methods;

/// Replaces methods of [org.apache.commons.math3.util.FastMath], whose large tables would be part of every page. The
/// results may differ in the last bit, so the events of a run must not depend on them.
public final class FastMathMethods {

    private FastMathMethods() {}

    public static double exp(double x) {
        return StrictMath.exp(x);
    }

    public static double log(double x) {
        return StrictMath.log(x);
    }

    public static double log1p(double x) {
        return StrictMath.log1p(x);
    }
}
