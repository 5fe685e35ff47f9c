package dsim.network;

/// The line on which a node receives. Messages reach it in another order than they are sent, but the arrival time of
/// each must be known when it is sent. So a message sent earlier has priority, and messages sent later use the
/// remaining time.
///
/// This is a queue with preemptive priority by the order of sending. Messages from one sender in order are served first
/// come, first served.
///
/// With fair queueing, a short message that overtakes large messages uses none of the receiver's download bandwidth.
final class Downlink {

    private final Bandwidth bandwidth;

    /// The times at which the line is occupied: beginning and end of each interval, in ascending order.
    private long[] intervals = new long[8];

    private int length;

    Downlink(Bandwidth bandwidth) {
        this.bandwidth = bandwidth;
    }

    /// When a message has been received, or [Bandwidth#FULL].
    ///
    /// @param at when its first bit reaches the line
    /// @param now the present time; no later message reaches the line before
    long receivedAt(long at, long now, int bytes, boolean isBulk) {
        if (!bandwidth.isLimited()) {
            return at;
        } else if (bandwidth.passes(bytes, isBulk)) {
            return at + bandwidth.nanos(bytes);
        }
        int first = length;
        while (first > 0 && intervals[first - 1] >= at) {
            first -= 2;
        }
        int next = first;
        long takes = bandwidth.nanos(bytes);
        long end = at + takes;
        while (next < length && intervals[next] < end) {
            end += intervals[next + 1] - Math.max(intervals[next], at);
            next += 2;
        }
        if (end - at - takes > bandwidth.waitNanosMax()) {
            return Bandwidth.FULL;
        }
        long begin = first < next ? Math.min(intervals[first], at) : at;
        replace(first, next, begin, end);
        if (length == intervals.length) {
            removePast(now);
        }
        return end;
    }

    /// Replaces the intervals from `first` to before `next` by one. There is capacity for one more.
    private void replace(int first, int next, long begin, long end) {
        System.arraycopy(intervals, next, intervals, first + 2, length - next);
        length += first + 2 - next;
        intervals[first] = begin;
        intervals[first + 1] = end;
    }

    /// Removes the past intervals, and increases the capacity if fewer than half are.
    private void removePast(long now) {
        int past = 0;
        while (past < length && intervals[past + 1] <= now) {
            past += 2;
        }
        int kept = length - past;
        long[] target = 2 * kept > intervals.length ? new long[2 * intervals.length] : intervals;
        System.arraycopy(intervals, past, target, 0, kept);
        intervals = target;
        length = kept;
    }
}
