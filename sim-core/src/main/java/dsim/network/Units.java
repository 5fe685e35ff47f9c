package dsim.network;

import java.math.BigDecimal;

/// Formats durations in the notation of scenarios, without rounding.
public final class Units {

    private static final long SECOND = 1_000_000_000L;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private Units() {}

    /// Formats a duration, such as `250ms`, `-1.5s` or `2min`.
    public static String duration(long nanos) {
        long size = Math.abs(nanos);
        if (nanos == 0) {
            return "0s";
        } else if (nanos % HOUR == 0) {
            return nanos / HOUR + "h";
        } else if (nanos % MINUTE == 0) {
            return nanos / MINUTE + "min";
        } else if (size >= SECOND) {
            return scaled(nanos, 9) + "s";
        } else if (size >= 1_000_000) {
            return scaled(nanos, 6) + "ms";
        }
        return size >= 1_000 ? scaled(nanos, 3) + "us" : nanos + "ns";
    }

    private static String scaled(long number, int digits) {
        return BigDecimal.valueOf(number, digits).stripTrailingZeros().toPlainString();
    }
}
