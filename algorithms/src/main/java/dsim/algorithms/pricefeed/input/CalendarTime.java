package dsim.algorithms.pricefeed.input;

import com.google.common.base.Ascii;
import com.google.common.base.Strings;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Dates with an optional time of day and offset: `2031-03-04T09:00:00.1+01:00`, `20310304 09:00`, `4 March 2031`,
/// `04.03.2031`. Without an offset the time is UTC. [SlashDates] decides what `03/04/2031` means.
final class CalendarTime {

    private static final Pattern YEAR_FIRST = Pattern.compile(
            "([0-9]{4})(?:[-./]|(?=[0-9]{4}[T ]))([0-9]{2}|[0-9](?=[-/]))[-./]?([0-9]{2}|(?<=[-/])[0-9])");
    private static final Pattern DAY_FIRST =
            Pattern.compile("([0-9]{1,2})(?:\\.([0-9]{1,2})\\.|[- ]([A-Za-z]{3})[a-z]{0,6}[- ])([0-9]{4})");
    private static final Pattern TIME_OF_DAY =
            Pattern.compile("(?:[T ]([01]?[0-9]|2[0-3]):([0-5][0-9])(?::([0-5][0-9])(?:[.,]([0-9]{1,9}))?)?)?"
                    + "(?:[ \u202f]?([AaPp])[Mm])? ?(?:Z|UTC|GMT)?(?:([+-])([01][0-9]):?([0-5][0-9])?)?");
    private static final String MONTHS = "jan feb mar apr may jun jul aug sep oct nov dec";

    private CalendarTime() {}

    static boolean matches(String cell) {
        return micros(cell).isPresent();
    }

    /// The microseconds since 1970; empty if the cell is no such time.
    static Optional<Long> micros(String cell) {
        Matcher yearFirst = YEAR_FIRST.matcher(cell);
        Matcher dayFirst = DAY_FIRST.matcher(cell);
        try {
            if (yearFirst.lookingAt()) {
                return micros(
                        LocalDate.of(number(yearFirst, 1), number(yearFirst, 2), number(yearFirst, 3)),
                        cell.substring(yearFirst.end()));
            } else if (dayFirst.lookingAt()) {
                String name = dayFirst.group(3);
                int month = name == null ? number(dayFirst, 2) : (MONTHS.indexOf(Ascii.toLowerCase(name)) + 4) / 4;
                return micros(
                        LocalDate.of(number(dayFirst, 4), month, number(dayFirst, 1)), cell.substring(dayFirst.end()));
            }
            return Optional.empty();
        } catch (DateTimeException _) {
            return Optional.empty();
        }
    }

    private static Optional<Long> micros(LocalDate date, String rest) {
        Matcher time = TIME_OF_DAY.matcher(rest);
        if (!time.matches()) {
            return Optional.empty();
        }
        String half = time.group(5);
        int hour = number(time, 1);
        if (half != null) {
            hour = hour % 12 + (Ascii.equalsIgnoreCase(half, "p") ? 12 : 0);
        }
        int offsetMinutes = ("-".equals(time.group(6)) ? -1 : 1) * (number(time, 7) * 60 + number(time, 8));
        long minutes = (date.toEpochDay() * 24 + hour) * 60 + number(time, 2) - offsetMinutes;
        String fraction = Strings.padEnd(Strings.nullToEmpty(time.group(4)), 6, '0');
        return Optional.of((minutes * 60 + number(time, 3)) * 1_000_000 + Long.parseLong(fraction.substring(0, 6)));
    }

    static int number(Matcher matcher, int group) {
        String digits = matcher.group(group);
        return digits == null ? 0 : Integer.parseInt(digits);
    }
}
