package dsim.scenarios.program.process;

import com.google.common.base.Ticker;
import com.google.common.collect.Comparators;
import dsim.scenarios.program.StalledException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A limit of processor time. Unlike a timeout, it allows a program the same work on a busy machine as on an idle one.
///
/// A process that gets no processor would never reach the limit. So it is _stalled_ if it neither answers nor computes
/// for as long as the limit, and for at least 30 s.
///
/// Ask as often as you like, and at least once per [#INTERVAL]. The time is read only once in each interval, and counts
/// from the first reading, so short work costs no reading at all. Thread safe.
public final class ProcessorLimit {

    public static final Duration INTERVAL = Duration.ofSeconds(1);

    private static final Duration PATIENCE_MIN = Duration.ofSeconds(30);

    /// Less time than this is no sign of work, since an idle JVM uses a little too.
    private static final Duration PROGRESS_MIN = Duration.ofMillis(200);

    private final Duration limit;
    private final Duration patience;
    private final Supplier<Duration> time;
    private final Ticker clock;

    private long readAtNanos;
    private @Nullable Duration firstReading;
    private Duration used = Duration.ZERO;
    private Duration usedAtProgress = Duration.ZERO;

    /// Grows by one interval with each reading, so the time in which dsim itself is suspended does not count.
    private Duration quiet = Duration.ZERO;

    /// Starts to count.
    ///
    /// @param time reads the processor time, such as [ProcessorTime#used]
    public ProcessorLimit(Duration limit, Supplier<Duration> time) {
        this(limit, time, Ticker.systemTicker());
    }

    ProcessorLimit(Duration limit, Supplier<Duration> time, Ticker clock) {
        this.limit = limit;
        this.patience = Comparators.max(limit, PATIENCE_MIN);
        this.time = time;
        this.clock = clock;
        this.readAtNanos = clock.read();
    }

    /// Waits for the end of a process. Returns false if it has exceeded the limit before.
    ///
    /// @throws StalledException if it is stalled; the message calls it by the given name
    public static boolean awaitExit(Process process, Duration limit, String name) throws InterruptedException {
        ProcessorTime time = new ProcessorTime();
        time.add(process.toHandle());
        ProcessorLimit allowed = new ProcessorLimit(limit, time::used);
        while (!process.waitFor(INTERVAL.toNanos(), TimeUnit.NANOSECONDS)) {
            if (allowed.isOver()) {
                allowed.requireNotStalled(name);
                return false;
            }
        }
        return true;
    }

    /// Allows the whole time again.
    synchronized void restart() {
        readAtNanos = clock.read();
        firstReading = null;
        used = Duration.ZERO;
        onProgress();
    }

    /// Notes that the process has answered or computed.
    synchronized void onProgress() {
        usedAtProgress = used;
        quiet = Duration.ZERO;
    }

    public synchronized boolean isExceeded() {
        long nowNanos = clock.read();
        if (nowNanos - readAtNanos >= INTERVAL.toNanos()) {
            readAtNanos = nowNanos;
            read();
        }
        return used.compareTo(limit) > 0;
    }

    private void read() {
        Duration reading = time.get();
        if (firstReading == null) {
            firstReading = reading;
        }
        used = reading.minus(firstReading);
        quiet = quiet.plus(INTERVAL);
        if (used.minus(usedAtProgress).compareTo(PROGRESS_MIN) >= 0) {
            onProgress();
        }
    }

    /// Whether to stop waiting, because the limit is exceeded or the process is stalled.
    public synchronized boolean isOver() {
        return isExceeded() || isStalled();
    }

    private boolean isStalled() {
        return quiet.compareTo(patience) >= 0;
    }

    /// Throws a [StalledException] that calls the process by this name, if it was stalled at the latest reading.
    synchronized void requireNotStalled(String name) {
        if (isStalled()) {
            throw new StalledException(name, patience);
        }
    }
}
