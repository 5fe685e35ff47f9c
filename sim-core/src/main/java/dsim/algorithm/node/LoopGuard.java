package dsim.algorithm.node;

import dsim.document.Numbers;
import java.lang.management.ManagementFactory;
import java.time.Duration;

/// Ends a user's handler or check that does not end by itself. When dsim loads a file, it inserts a call of [#round]
/// into each loop, and into each method that calls another method.
///
/// The limit is a count, so a run fails at the same event on every machine. Only a loop whose rounds are slow reaches
/// the limit on processor time first.
public final class LoopGuard {

    private static final long ROUNDS_MAX = 100_000_000;
    private static final Duration PROCESSOR_TIME_MAX = Duration.ofSeconds(10);

    /// A message or a timer stays in memory, so it counts as this many rounds.
    private static final int ROUNDS_PER_EVENT = 50;

    /// The first looks at the time come early, because the rounds may be slow. Their distance then doubles.
    private static final int ROUNDS_BEFORE_FIRST_LOOK = 1 << 7;

    private static final int ROUNDS_BETWEEN_LOOKS = 1 << 14;
    private static final long UNKNOWN = -1;

    /// A sweep runs the same classes in several threads.
    private static final ThreadLocal<LoopGuard> OF_THREAD = ThreadLocal.withInitial(LoopGuard::new);

    private long rounds;
    private long roundsMax = ROUNDS_MAX;
    private long nextLook = ROUNDS_BEFORE_FIRST_LOOK;
    private long firstLookNanos = UNKNOWN;

    private LoopGuard() {}

    /// Begins to count from zero, before a handler.
    static void beginHandler() {
        OF_THREAD.get().begin(ROUNDS_MAX);
    }

    /// Begins a check or a metric. It may compute the expected result for all nodes, so only its time is limited.
    static void beginCheck() {
        OF_THREAD.get().begin(Long.MAX_VALUE);
    }

    /// Ends a handler or a check. Its count must not burden later code, such as the initializer of another run's enum.
    static void end() {
        OF_THREAD.get().begin(ROUNDS_MAX);
    }

    private void begin(long limit) {
        rounds = 0;
        roundsMax = limit;
        nextLook = ROUNDS_BEFORE_FIRST_LOOK;
        firstLookNanos = UNKNOWN;
    }

    /// Counts one round of a loop, or one call.
    ///
    /// @throws AssertionError if the code has reached a limit. A `catch (Exception e)` does not hide this error
    public static void round() {
        LoopGuard guard = OF_THREAD.get();
        if (++guard.rounds >= guard.nextLook) {
            guard.look();
        }
    }

    /// Counts a message or a timer. The next round of the loop notices if that was too much.
    static void countEvent() {
        OF_THREAD.get().rounds += ROUNDS_PER_EVENT;
    }

    private void look() {
        if (rounds > roundsMax) {
            throw endless(Numbers.grouped(roundsMax)
                    + " rounds (a handler cannot wait: return, and go on in onMessage or onTimer)");
        }
        long nanos = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
        if (firstLookNanos == UNKNOWN) {
            firstLookNanos = nanos;
        } else if (nanos - firstLookNanos > PROCESSOR_TIME_MAX.toNanos()) {
            throw endless(PROCESSOR_TIME_MAX.toSeconds() + " s of processor time");
        }
        nextLook = rounds + Math.min(rounds, ROUNDS_BETWEEN_LOOKS);
    }

    /// Whether an error has ended code that would not have ended by itself.
    public static boolean hasEnded(Throwable error) {
        StackTraceElement[] stack = error.getStackTrace();
        return stack.length > 0 && stack[0].getClassName().equals(LoopGuard.class.getName());
    }

    private static AssertionError endless(String limit) {
        return new AssertionError("a loop or a recursion has not ended after " + limit);
    }
}
