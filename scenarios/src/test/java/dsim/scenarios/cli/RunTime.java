package dsim.scenarios.cli;

import java.time.Duration;

/**
 * The time for a live command whose result shows only when {@code --for} is over. A test that can wait for a line uses {@link
 * Program} instead.
 */
final class RunTime {

    private static final Duration LONGEST = Duration.ofMinutes(1);

    /** Runs the command with a value for {@code --for}, and asserts its result. */
    interface Attempt {
        void within(String time) throws Exception;
    }

    private RunTime() {}

    /** Begins with a time that is enough on a quiet machine, and gives a slower one four times as much, up to a minute. */
    static void growingFrom(Duration time, Attempt attempt) throws Exception {
        try {
            attempt.within(time.toMillis() + "ms");
        } catch (AssertionError tooShort) {
            Duration longer = time.multipliedBy(4);
            if (longer.compareTo(LONGEST) > 0) {
                throw tooShort;
            }
            growingFrom(longer, attempt);
        }
    }
}
