package dsim.algorithm;

/// A single value, or a uniform distribution between two values. Written `5ms..20ms`.
///
/// @param low the least, itself included
/// @param high the greatest, itself included; not less than `low`
public record Range<T extends Comparable<T>>(T low, T high) {

    /// Creates a range.
    ///
    /// @throws IllegalArgumentException if it is reversed
    public Range {
        if (low.compareTo(high) > 0) {
            throw new IllegalArgumentException("the range " + low + ".." + high + " is reversed");
        }
    }

    public static <T extends Comparable<T>> Range<T> just(T value) {
        return new Range<>(value, value);
    }

    /// Whether there is only one value to choose from.
    public boolean isOne() {
        return low.equals(high);
    }
}
