package dsim.sim.queue;

import java.util.Arrays;

/// Sorts entries as numbers: in O(n) if they are distributed evenly, as the events of a day usually are, else in O(n
/// log n). A pass of counting sort by the leading bits leaves little work for an insertion sort. It has no mispredicted
/// branches, while insertion or merging alone has at least one per entry.
final class EntrySort {
    private static final int FEW = 24;
    private static final int DIGIT_BITS_MAX = 17;

    /// For each digit, first the number of entries, then the position of the next entry. All 0 between sorts.
    private int[] positions = new int[2 * FEW];

    /// Sorts `source[0..n)` into `target[at..at+n)`.
    ///
    /// @return whether two entries may have the same offset: never false if any have
    boolean sort(long[] source, int n, long[] target, int at) {
        if (n > FEW) {
            spread(source, n, target, at);
        } else {
            System.arraycopy(source, 0, target, at, n);
        }
        return finish(target, at, at + n);
    }

    private void spread(long[] source, int n, long[] target, int at) {
        long least = source[0];
        long greatest = least;
        for (int i = 1; i < n; i++) {
            least = Math.min(least, source[i]);
            greatest = Math.max(greatest, source[i]);
        }
        int digitBits = Math.min(Integer.SIZE - Integer.numberOfLeadingZeros(n), DIGIT_BITS_MAX);
        int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(greatest - least) - digitBits);
        int digits = 1 << digitBits;
        if (positions.length < digits) {
            positions = new int[digits];
        }
        int[] next = positions;
        for (int i = 0; i < n; i++) {
            next[(int) ((source[i] - least) >>> shift)]++;
        }
        int position = at;
        for (int digit = 0; digit < digits; digit++) {
            int count = next[digit];
            next[digit] = position;
            position += count;
        }
        for (int i = 0; i < n; i++) {
            long entry = source[i];
            target[next[(int) ((entry - least) >>> shift)]++] = entry;
        }
        Arrays.fill(next, 0, digits, 0);
    }

    /// Insertion sort, replaced by a general sort if it takes too long. It also finds equal offsets, since they look
    /// like entries in the wrong order.
    private static boolean finish(long[] entries, int from, int to) {
        boolean ties = false;
        int movesLeft = FEW / 2 * (to - from);
        for (int i = from + 1; i < to; i++) {
            long entry = entries[i];
            if (entries[i - 1] >= Entry.floor(entry)) {
                int position = i;
                while (position > from && entries[position - 1] > entry) {
                    entries[position] = entries[position - 1];
                    position--;
                }
                entries[position] = entry;
                ties |= (position > from && Entry.sameOffset(entries[position - 1], entry))
                        || (position < i && Entry.sameOffset(entries[position + 1], entry));
                movesLeft -= i - position;
                if (movesLeft < 0) {
                    Arrays.sort(entries, from, to);
                    return true;
                }
            }
        }
        return ties;
    }
}
