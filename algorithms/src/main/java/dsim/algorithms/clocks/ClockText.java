package dsim.algorithms.clocks;

import dsim.document.Numbers;
import java.time.Instant;
import java.time.ZoneOffset;

/** Writes times to the microsecond, however large they are. The lab's protocols send times with that resolution. */
final class ClockText {
    private static final int DATE_LENGTH = "2000-01-01 ".length();

    private static final int HALF_MICRO_NANOS = 500;

    private ClockText() {}

    /** A length of time, such as {@code 26805.01 s} or {@code 2.146 ms}. */
    static String span(long nanos) {
        long micros = Math.round(nanos / 1e3);
        return micros != 0 && Math.abs(micros) < 1_000_000
                ? Numbers.exact(micros / 1e3) + "\u00a0ms"
                : Numbers.exact(micros / 1e6) + "\u00a0s";
    }

    static String signed(long nanos) {
        return (nanos > 0 ? "+" : "") + span(nanos);
    }

    static String timeOfDay(Instant time) {
        return PythonTime.text(time.plusNanos(HALF_MICRO_NANOS), ZoneOffset.UTC).substring(DATE_LENGTH);
    }
}
