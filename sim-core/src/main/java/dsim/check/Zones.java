package dsim.check;

import dsim.check.HistorySearch.Result;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;

/// Tests the history of one value without a search, in n log n steps: P. Gibbons, E. Korach, _Testing Shared Memories_,
/// SIAM J. Computing 26(4), 1997.
///
/// A write and the reads that have seen it form a cluster, and any valid order keeps each cluster together. Such an
/// order exists unless each of two clusters has a call that ends before a call of the other cluster begins.
///
/// The test decides every history with distinct written values and no compare-and-set. In other histories, it leaves
/// out the reads that may have seen several writes, and treats a compare-and-set as a read and a separate write. A
/// contradiction is then still certain.
final class Zones {

    /// A write with its reads. Its zone lies between the first end and the last begin of these calls.
    private static final class Cluster {
        final long endOfWrite;
        long firstEnd;
        long lastBegin;

        Cluster(long begin, long end) {
            endOfWrite = end;
            firstEnd = end;
            lastBegin = begin;
        }

        void add(Call read) {
            firstEnd = Math.min(firstEnd, read.end());
            lastBegin = Math.max(lastBegin, read.begin());
        }
    }

    /// The writes of one value that have begun.
    ///
    /// @param latest the write that ends last
    /// @param endOfOthers when all other writes have ended; -1 if there are none
    private record Writes(Cluster latest, long endOfOthers) {

        Writes and(Cluster write) {
            return write.endOfWrite > latest.endOfWrite
                    ? new Writes(write, latest.endOfWrite)
                    : new Writes(latest, Math.max(endOfOthers, write.endOfWrite));
        }
    }

    /// A call that has not ended yet. It cannot see the writes that ended before the position `overwritten`.
    private record Open(Call call, long overwritten) {}

    private final List<Cluster> clusters = new ArrayList<>();
    private final Map<Optional<String>, Writes> writesByValue;
    private final PriorityQueue<Open> open =
            new PriorityQueue<>(Comparator.comparingLong((Open each) -> each.call.end()));

    /// The latest begin of a write that has ended.
    private long overwritten;

    private boolean isExact = true;
    private boolean hasUnwrittenValue;

    private Zones(int calls) {
        writesByValue = new HashMap<>(calls);
        add(Optional.empty(), new Cluster(0, 0)); // at first, there is no value
    }

    /// Tests a history whose calls are in the order of their begins.
    static Result of(List<Call> calls) {
        Zones zones = new Zones(calls.size());
        calls.forEach(zones::begin);
        zones.endCallsBefore(Long.MAX_VALUE);
        if (zones.hasUnwrittenValue || zones.hasConflict()) {
            return Result.CONTRADICTORY;
        }
        return zones.isExact ? Result.EXPLAINED : Result.UNDECIDED;
    }

    private void begin(Call call) {
        endCallsBefore(call.begin());
        isExact &= call.isRead() || !call.dependsOnValue();
        if (call.mayWrite()) {
            add(call.written(), new Cluster(call.begin(), call.end()));
        }
        if (call.isFinished()) {
            open.add(new Open(call, overwritten));
        }
    }

    private void add(Optional<String> value, Cluster write) {
        clusters.add(write);
        Writes earlier = writesByValue.get(value);
        writesByValue.put(value, earlier == null ? new Writes(write, -1) : earlier.and(write));
    }

    private void endCallsBefore(long position) {
        while (!open.isEmpty() && open.element().call.end() < position) {
            Open ended = open.remove();
            if (ended.call.hasSeenValue()) {
                addToItsWrite(ended);
            }
            if (ended.call.hasWritten()) {
                overwritten = Math.max(overwritten, ended.call.begin());
            }
        }
    }

    private void addToItsWrite(Open read) {
        Writes writes = writesByValue.get(read.call.sought());
        if (writes == null) {
            hasUnwrittenValue = true;
        } else if (writes.endOfOthers < read.overwritten) {
            writes.latest.add(read.call);
        } else {
            isExact = false;
        }
    }

    /// Whether two clusters each have to come before the other.
    private boolean hasConflict() {
        clusters.sort(Comparator.comparingLong(cluster -> cluster.firstEnd));
        long[] firstEnds = new long[clusters.size()];
        long[] latestBegins = new long[clusters.size() + 1]; // at i, the latest begin in the first i clusters
        for (int i = 0; i < firstEnds.length; i++) {
            Cluster cluster = clusters.get(i);
            int found =
                    Arrays.binarySearch(firstEnds, 0, i, cluster.lastBegin); // negative, since no end is also a begin
            if (latestBegins[-found - 1] > cluster.firstEnd) {
                return true;
            }
            firstEnds[i] = cluster.firstEnd;
            latestBegins[i + 1] = Math.max(latestBegins[i], cluster.lastBegin);
        }
        return false;
    }
}
