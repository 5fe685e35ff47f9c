package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMultiset;

/// The median time of the last blocks of a chain, which a single miner cannot control.
public final class MedianTime {

    /// Number of blocks, or all if there are fewer.
    public static final int BLOCKS = 11;

    private MedianTime() {}

    /// The median in seconds since 1970; of two middle values the later one, as in Bitcoin Core.
    ///
    /// @param times 1 to {@value #BLOCKS}
    public static long of(ImmutableList<Long> times) {
        return ImmutableSortedMultiset.copyOf(times).asList().get(times.size() / 2);
    }
}
