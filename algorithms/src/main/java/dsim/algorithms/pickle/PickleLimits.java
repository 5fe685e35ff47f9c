package dsim.algorithms.pickle;

/// Limits for reading a pickle. The size of the value has a limit of its own, because a memo lets a short pickle
/// describe a huge value.
///
/// @param bytes of the longest pickle
/// @param size of the largest value, written out: each item counts 1, and each character or byte 1 more
/// @param depth of nested values
public record PickleLimits(int bytes, int size, int depth) {

    public PickleLimits {
        if (bytes < 1 || size < 1 || depth < 1 || depth > 1000) {
            throw new IllegalArgumentException("bytes and size must be positive and the depth 1 to 1000, not " + bytes
                    + ", " + size + " and " + depth);
        }
    }

    /// A limit of the bytes, four times that for the size, and a depth of 100.
    public static PickleLimits ofBytes(int bytes) {
        return new PickleLimits(bytes, Math.multiplyExact(4, bytes), 100);
    }
}
