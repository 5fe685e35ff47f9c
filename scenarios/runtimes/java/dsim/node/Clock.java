package dsim.node;

import static dsim.node.Hook.Place.BODY;
import static dsim.node.Hook.Place.CALL;

/** Virtual time. Deadlines are nanoseconds since the process began. */
public final class Clock {

    private static final long MILLISECOND = 1_000_000;
    private static final long SECOND = 1_000_000_000;
    private static final long LONGEST_WAIT = 1L << 60;

    /** A reading takes a little time, so that two of them differ. */
    private static final long READING_NANOS = 1000;

    /** The uptime at which dsim has last let the process run. */
    static long stepTime;

    static long steps;

    private static long now;
    private static long epochOffset;
    private static long monotonicOffset;

    private Clock() {}

    /**
     * Sets the origin of {@code nanoTime}. As on one machine, all processes have nearly the same, but two that read it at one
     * instant get different seeds from it.
     */
    public static void start(long startedAtNanos) {
        now = 0;
        monotonicOffset = 3600 * SECOND + startedAtNanos + Entropy.choice((int) MILLISECOND / 10);
    }

    public static void beginStep(long uptime, long epochSecond, long nanos) {
        steps++;
        stepTime = uptime;
        now = Math.max(now, uptime);
        epochOffset = epochSecond * SECOND + nanos - uptime;
    }

    static long nanos(long millis) {
        return Math.max(0, Math.min(millis, LONGEST_WAIT / MILLISECOND)) * MILLISECOND;
    }

    static long after(long nanos) {
        return now + Math.max(1, Math.min(nanos, LONGEST_WAIT));
    }

    public static long afterMillis(long millis) {
        return after(nanos(millis));
    }

    /** The date, without the time that a reading takes. */
    public static long peekMillis() {
        return Math.floorDiv(epochOffset + now, MILLISECOND);
    }

    private static long read() {
        BusyLoops.onReading();
        now += READING_NANOS;
        return now;
    }

    @Hook(at = CALL, of = "java/lang/System.nanoTime")
    public static long nanoTime() {
        return monotonicOffset + read();
    }

    /** The JDK measures how long it takes to open jars and to load classes. */
    @Hook(
            at = CALL,
            of = "java/lang/System.nanoTime",
            in = {
                "java/lang/ClassLoader",
                "java/net/URLClassLoader",
                "java/util/zip/ZipFile",
                "jdk/internal/module/ModulePath",
                "jdk/internal/perf/PerfCounter"
            },
            firstEdition = 4)
    public static long timeOfLoading() {
        return 0;
    }

    @Hook(at = CALL, of = "java/lang/System.currentTimeMillis")
    public static long currentTimeMillis() {
        return Math.floorDiv(epochOffset + read(), MILLISECOND);
    }

    /** Behind {@code Instant.now()}. The JDK asks again from a nearer second if the answer is -1. */
    @Hook(at = CALL, of = "jdk/internal/misc/VM.getNanoTimeAdjustment")
    public static long nanosSince(long epochSecond) {
        long nanos = epochOffset + read();
        return Math.abs(nanos / SECOND - epochSecond) >= 1L << 32 ? -1 : nanos - epochSecond * SECOND;
    }

    @Hook(at = BODY, of = "sun/management/VMManagementImpl.getStartupTime")
    public static long startMillis() {
        return Math.floorDiv(epochOffset, MILLISECOND);
    }

    @Hook(at = BODY, of = "sun/management/VMManagementImpl.getUptime0")
    public static long uptimeMillis() {
        return read() / MILLISECOND;
    }

    /** Processor time is the time since the process began, waiting included. */
    @Hook(
            at = BODY,
            of = {"sun/management/ThreadImpl.getThreadTotalCpuTime0", "sun/management/ThreadImpl.getThreadUserCpuTime0"
            })
    public static long processorNanos() {
        return read();
    }
}
