package dsim.scenarios.browser.jdk.methods;

/// Replaces methods of [Math].
public final class MathMethods {

    private static final long LOW = 0xffffffffL;

    private MathMethods() {}

    /// The upper half of the 128 bits of a product, by the multiplication of halves.
    public static long multiplyHigh(long one, long other) {
        long oneHigh = one >> 32;
        long oneLow = one & LOW;
        long otherHigh = other >> 32;
        long otherLow = other & LOW;
        long middle = oneHigh * otherLow + ((oneLow * otherLow) >>> 32);
        return oneHigh * otherHigh + (middle >> 32) + (((middle & LOW) + oneLow * otherHigh) >> 32);
    }
}
