package dsim.algorithms.clocks.wire;

import dsim.codec.MalformedMessageException;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/// Times as Python prints them. They have no end mark, so their length follows from their form.
public final class PythonTime {

    private static final int WHOLE_SECONDS = 19;
    private static final int MICROSECONDS = 26;
    private static final int LONGEST_NUMBER = 32;
    private static final int MICRO_DIGITS = 6;
    private static final long NANOS_PER_MICRO = 1000;

    /// Up to the year 2262, where nanoseconds end.
    private static final Pattern SECONDS = Pattern.compile("[0-9]{1,10}(\\.[0-9]{1,20})?");

    private static final DateTimeFormatter FORMAT = new DateTimeFormatterBuilder()
            .appendPattern("uuuu-MM-dd HH:mm:ss")
            .optionalStart()
            .appendFraction(ChronoField.NANO_OF_SECOND, MICRO_DIGITS, MICRO_DIGITS, true)
            .toFormatter(Locale.ROOT);

    private PythonTime() {}

    /// The time that a receiver reads: both formats have whole microseconds.
    public static Instant asSent(Instant time) {
        return Instant.ofEpochSecond(time.getEpochSecond(), time.getNano() / NANOS_PER_MICRO * NANOS_PER_MICRO);
    }

    /// `str(datetime)`: 26 characters, or 19 if the microseconds are 0.
    public static String text(Instant time, ZoneId zone) {
        LocalDateTime local = LocalDateTime.ofInstant(time, zone).truncatedTo(ChronoUnit.MICROS);
        String text = FORMAT.format(local);
        return local.equals(local.truncatedTo(ChronoUnit.SECONDS)) ? text.substring(0, WHOLE_SECONDS) : text;
    }

    /// `str(time.time())`, such as `1797521549.3421903`.
    static String seconds(Instant time) {
        return BigDecimal.valueOf(time.getEpochSecond())
                .add(BigDecimal.valueOf(time.getNano() / NANOS_PER_MICRO, MICRO_DIGITS))
                .stripTrailingZeros()
                .toPlainString();
    }

    /// Reads `str(datetime)`. Two texts may follow each other without anything between them.
    ///
    /// @return empty if more bytes are needed
    static Optional<Instant> readText(ByteBuffer in, ZoneId zone) throws MalformedMessageException {
        if (in.remaining() < WHOLE_SECONDS) {
            return Optional.empty();
        }
        boolean hasFraction = in.remaining() > WHOLE_SECONDS && in.get(in.position() + WHOLE_SECONDS) == '.';
        if (hasFraction && in.remaining() < MICROSECONDS) {
            return Optional.empty();
        }
        String text = take(in, hasFraction ? MICROSECONDS : WHOLE_SECONDS);
        try {
            return Optional.of(LocalDateTime.parse(text, FORMAT).atZone(zone).toInstant());
        } catch (DateTimeException e) {
            throw new MalformedMessageException("not a time such as 2026-12-17 15:32:21.594311: " + text, e);
        }
    }

    /// Reads `str(time.time())`: all that has arrived.
    static Optional<Instant> readSeconds(ByteBuffer in) throws MalformedMessageException {
        if (!in.hasRemaining()) {
            return Optional.empty();
        }
        String text = take(in, Math.min(in.remaining(), LONGEST_NUMBER));
        if (!SECONDS.matcher(text).matches()) {
            throw new MalformedMessageException("not a number of seconds since 1970: " + text);
        }
        return Optional.of(
                Instant.EPOCH.plusNanos(new BigDecimal(text).movePointRight(9).longValue()));
    }

    static String take(ByteBuffer in, int length) {
        byte[] bytes = new byte[length];
        in.get(bytes);
        return new String(bytes, StandardCharsets.US_ASCII);
    }
}
