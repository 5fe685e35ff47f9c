package dsim.random;

/// A fast hash of 64-bit words, the same on every machine: start with any state, add each word by [#step], and end with
/// [#finish], the finaliser of SplitMix64 (see [StreamKey]). Not cryptographic.
public final class Mix {

    /// 2^64 divided by the golden ratio, made odd: the increment of SplitMix64.
    static final long GAMMA = 0x9e3779b97f4a7c15L;

    /// The first 64 bits of the fraction of the square root of 2, made odd.
    private static final long ROUND = 0x6a09e667f3bcc909L;

    private Mix() {}

    /// Adds a word. For a given state, different words lead to different states.
    public static long step(long state, long word) {
        long z = state + word * GAMMA;
        return (z ^ z >>> 32) * ROUND;
    }

    /// Returns the hash of all that was added. Each bit of the state affects each bit of it.
    public static long finish(long state) {
        long y = (state ^ state >>> 30) * 0xbf58476d1ce4e5b9L;
        long z = (y ^ y >>> 27) * 0x94d049bb133111ebL;
        return z ^ z >>> 31;
    }
}
