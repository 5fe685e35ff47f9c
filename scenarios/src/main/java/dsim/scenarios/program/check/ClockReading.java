package dsim.scenarios.program.check;

import dsim.algorithms.clocks.history.ClockText;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A time that a node has printed, or that its clock has shown. Times are compared on a dial of twelve hours, so that
/// dates, AM and PM need not be read.
///
/// @param aheadNanos how far the time is ahead of the true time of the event, at most six hours in either direction
/// @param unitNanos the value of the last printed digit
record ClockReading(TraceEvent event, long aheadNanos, long unitNanos) {

    private static final long SECOND = 1_000_000_000;
    private static final long DIAL_SECONDS = 12 * 3600;
    private static final long DIAL_NANOS = DIAL_SECONDS * SECOND;

    private static final Pattern TIME_OF_DAY = Pattern.compile("(\\d\\d?):([0-5]\\d):([0-5]\\d(?!\\d)(?:[.,:]\\d+)?)");

    /// Seconds, milliseconds, microseconds or nanoseconds since 1970. Java prints a `double` as 9.4668E8.
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?([eE]\\+?\\d\\d?)?");

    /// Since 1973, the seconds since 1970 have had nine or ten digits. Each smaller unit adds three.
    private static final int DIGITS_OF_SECONDS = 9;

    /// Reads a printed time; empty if the text is no time.
    static Optional<ClockReading> parse(TraceEvent event, String text) {
        return seconds(text.strip())
                .map(seconds -> new ClockReading(
                        event.copy(),
                        onDial(nanos(seconds.remainder(BigDecimal.valueOf(DIAL_SECONDS))) - event.timeNanos()),
                        Math.min(SECOND, nanos(seconds.ulp()))));
    }

    static ClockReading of(TraceEvent event, Instant clock) {
        long nanos = clock.getEpochSecond() % DIAL_SECONDS * SECOND + clock.getNano();
        return new ClockReading(event.copy(), onDial(nanos - event.timeNanos()), 0);
    }

    private static Optional<BigDecimal> seconds(String text) {
        Matcher time = TIME_OF_DAY.matcher(text);
        if (time.find()) {
            long minutes = Long.parseLong(time.group(1)) * 60 + Long.parseLong(time.group(2));
            return Optional.of(
                    new BigDecimal(time.group(3).replaceFirst("[,:]", ".")).add(BigDecimal.valueOf(60 * minutes)));
        } else if (!NUMBER.matcher(text).matches()) {
            return Optional.empty();
        }
        BigDecimal number = new BigDecimal(text);
        int moreDigits = number.precision() - number.scale() - DIGITS_OF_SECONDS;
        return moreDigits >= 0 && moreDigits <= 10 && moreDigits % 3 < 2
                ? Optional.of(number.movePointLeft(moreDigits / 3 * 3))
                : Optional.empty();
    }

    private static long nanos(BigDecimal seconds) {
        return seconds.movePointRight(9).longValue();
    }

    /// The shorter way round the dial.
    static long onDial(long nanos) {
        return Math.floorMod(nanos + DIAL_NANOS / 2, DIAL_NANOS) - DIAL_NANOS / 2;
    }

    long aheadOf(ClockReading other) {
        return onDial(aheadNanos - other.aheadNanos);
    }

    String node() {
        return event.node().host();
    }

    /// Words such as `the time of c1 (0:00:12)`.
    String quotation() {
        return "the time of " + node()
                + (event.subject() instanceof ProgramObservation.TellsTime tells ? " (" + tells.text() + ")" : "");
    }

    /// Words such as `3 s ahead of` or `20 ms behind`.
    static String relation(long aheadNanos) {
        return ClockText.span(Math.abs(aheadNanos)) + (aheadNanos < 0 ? " behind" : " ahead of");
    }
}
