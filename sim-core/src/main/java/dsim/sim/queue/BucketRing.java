package dsim.sim.queue;

import java.util.Arrays;

/// A ring of buckets of equal width in time, reused as time advances. A bucket is an unordered collection of
/// [entries][Entry]; adding and removing an entry takes O(1).
///
/// A bucket is a linked list of chunks, the newest first. All chunks are in one array, and the first word of a chunk is
/// the end of the next older one, which is full. So additions write to one cache line per bucket. The chunk freed last
/// is reused first, since it is still cached.
final class BucketRing {

    /// Receives the entries of a bucket.
    interface Consumer {
        /// Receives `entries[from..to)`, whose offsets start at `startNanos`.
        void accept(long startNanos, long[] entries, int from, int to);
    }

    /// The number of words of a chunk, a power of two. On average half a chunk per bucket is unused; in exchange, there
    /// is one cache miss and one mispredicted branch per chunk.
    private static final int CHUNK = 32;

    private final int shift;
    private final int length;
    private final int indexMask;
    private final long offsetMask;

    /// For each bucket, the position of its next entry. A multiple of CHUNK means that its chunk is full; 0 means that
    /// it has none.
    private final int[] ends;

    private final long[] occupied;
    private long[] chunks;
    private int fresh = CHUNK;
    private int freed;

    /// An empty ring.
    ///
    /// @param shift a bucket is 2<sup>shift</sup> ns wide; at most [Entry#OFFSET_BITS]
    /// @param length the number of buckets, a power of two, at least 64
    /// @param capacity the initial capacity in entries
    BucketRing(int shift, int length, int capacity) {
        this.shift = shift;
        this.length = length;
        this.indexMask = length - 1;
        this.offsetMask = (1L << shift) - 1;
        this.ends = new int[length];
        this.occupied = new long[length / Long.SIZE];
        this.chunks = new long[(2 + capacity / CHUNK + Math.min(length, capacity / CHUNK) / 2) * CHUNK];
    }

    int shift() {
        return shift;
    }

    int length() {
        return length;
    }

    void add(long timeNanos, int slot) {
        int index = (int) (timeNanos >>> shift) & indexMask;
        long entry = Entry.of(timeNanos & offsetMask, slot);
        int end = ends[index];
        if ((end & CHUNK - 1) == 0) {
            addToNewChunk(index, entry);
        } else {
            chunks[end] = entry;
            ends[index] = end + 1;
        }
    }

    private void addToNewChunk(int index, long entry) {
        int chunk = freed;
        if (chunk == 0) {
            chunk = fresh;
            fresh += CHUNK;
            if (fresh > chunks.length) {
                chunks = Arrays.copyOf(chunks, fresh + (8 + chunks.length / CHUNK / 8) * CHUNK);
            }
        } else {
            freed = (int) chunks[chunk];
        }
        int olderEnd = ends[index];
        if (olderEnd == 0) {
            occupied[index / Long.SIZE] |= 1L << index;
        }
        chunks[chunk] = olderEnd;
        chunks[chunk + 1] = entry;
        ends[index] = chunk + 2;
    }

    /// The first non-empty bucket of the `length` buckets after `bucket`, or -1.
    long nextAfter(long bucket) {
        int start = (int) (bucket + 1) & indexMask;
        int word = start / Long.SIZE;
        long bits = occupied[word] & -1L << start;
        for (int wordsLeft = occupied.length; bits == 0; wordsLeft--) {
            if (wordsLeft == 0) {
                return -1;
            }
            word = word + 1 & occupied.length - 1;
            bits = occupied[word];
        }
        int found = word * Long.SIZE + Long.numberOfTrailingZeros(bits);
        return bucket + 1 + (found - start & indexMask);
    }

    /// Moves the entries of a bucket to `consumer`, which must not add to this ring.
    void drain(long bucket, Consumer consumer) {
        int index = (int) bucket & indexMask;
        int end = ends[index];
        ends[index] = 0;
        occupied[index / Long.SIZE] &= ~(1L << index);
        while (end != 0) {
            int chunk = end - 1 & -CHUNK;
            consumer.accept(bucket << shift, chunks, chunk + 1, end);
            end = (int) chunks[chunk];
            chunks[chunk] = freed;
            freed = chunk;
        }
    }

    /// Moves the entries of all buckets after `bucket` to `consumer`.
    void drainAfter(long bucket, Consumer consumer) {
        for (long next = nextAfter(bucket); next >= 0; next = nextAfter(next)) {
            drain(next, consumer);
        }
    }
}
