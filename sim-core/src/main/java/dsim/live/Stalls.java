package dsim.live;

import com.google.common.collect.ImmutableList;
import dsim.check.Basis.Period;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// Notices the periods in which the host stood still, as on a laptop that sleeps. A pulse does that, because the nodes
/// may have no timer that could be late.
final class Stalls {

    static final Duration PULSE = Duration.ofMillis(100);

    private static final long STALL_NANOS = Duration.ofSeconds(1).plus(PULSE).toNanos();

    /// Beyond this number, the last period grows.
    private static final int PERIODS_MAX = 100;

    private final List<Period> periods = new ArrayList<>();
    private long lastPulseNanos;

    synchronized void onPulse(long nanos) {
        if (nanos - lastPulseNanos >= STALL_NANOS) {
            long from = periods.size() < PERIODS_MAX
                    ? lastPulseNanos
                    : periods.removeLast().fromNanos();
            periods.add(new Period(from, nanos));
        }
        lastPulseNanos = nanos;
    }

    /// The stalls of a run that has ended, including a stall that has lasted until the end.
    synchronized ImmutableList<Period> until(long endNanos) {
        onPulse(endNanos);
        return ImmutableList.copyOf(periods);
    }
}
