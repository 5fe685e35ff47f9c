package dsim.sim.queue;

/// An event in a bucket as one word: in the upper bits its offset from the start of the bucket in nanoseconds, in the
/// lower bits its slot. So the entries of a bucket can be sorted as numbers. The resulting order of simultaneous events
/// is not the final one.
final class Entry {
    private static final int SLOT_BITS = 26;

    /// The highest slot: 2<sup>26</sup> - 1.
    static final int SLOT_MAX = (1 << SLOT_BITS) - 1;

    /// Offsets are below 2<sup>37</sup> ns (137 s), which limits the width of buckets.
    static final int OFFSET_BITS = Long.SIZE - 1 - SLOT_BITS;

    private Entry() {}

    static long of(long offset, int slot) {
        return offset << SLOT_BITS | slot;
    }

    static long offset(long entry) {
        return entry >>> SLOT_BITS;
    }

    static int slot(long entry) {
        return (int) entry & SLOT_MAX;
    }

    /// The smallest entry with the same offset.
    static long floor(long entry) {
        return entry & ~SLOT_MAX;
    }

    static boolean sameOffset(long a, long b) {
        return (a ^ b) >>> SLOT_BITS == 0;
    }

    /// Converts the leading bits of a number to an offset, in the same order.
    static long leading(long number) {
        return (number ^ Long.MIN_VALUE) >>> (Long.SIZE - OFFSET_BITS);
    }
}
