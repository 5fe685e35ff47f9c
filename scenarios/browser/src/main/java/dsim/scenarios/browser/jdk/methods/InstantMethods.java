package dsim.scenarios.browser.jdk.methods;

import com.google.common.base.Strings;
import java.time.Instant;

/// Replaces methods of [Instant].
public final class InstantMethods {

    private static final int SECONDS_PER_DAY = 86_400;
    private static final int SECONDS_PER_HOUR = 3600;
    private static final int SECONDS_PER_MINUTE = 60;

    private InstantMethods() {}

    /// A text such as `2000-01-01T00:00:00Z`, in the years 0 to 9999. That of the compiler's library has all calendars
    /// and time zones with it.
    ///
    /// Source of the date: H. Hinnant, _chrono-Compatible Low-Level Date Algorithms_, `civil_from_days`.
    public static String toString(Instant instant) {
        long day = Math.floorDiv(instant.getEpochSecond(), SECONDS_PER_DAY) + 719_468; // since March 1st of the year 0
        int second = (int) Math.floorMod(instant.getEpochSecond(), (long) SECONDS_PER_DAY);
        long era = Math.floorDiv(day, 146_097);
        long dayOfEra = day - era * 146_097;
        long yearOfEra = (dayOfEra - dayOfEra / 1460 + dayOfEra / 36_524 - dayOfEra / 146_096) / 365;
        long dayOfYear = dayOfEra - (365 * yearOfEra + yearOfEra / 4 - yearOfEra / 100);
        long monthFromMarch = (5 * dayOfYear + 2) / 153;
        long month = monthFromMarch < 10 ? monthFromMarch + 3 : monthFromMarch - 9;
        return padded(yearOfEra + era * 400 + (month <= 2 ? 1 : 0), 4)
                + "-"
                + padded(month, 2)
                + "-"
                + padded(dayOfYear - (153 * monthFromMarch + 2) / 5 + 1, 2)
                + "T"
                + padded(second / SECONDS_PER_HOUR, 2)
                + ":"
                + padded(second / SECONDS_PER_MINUTE % SECONDS_PER_MINUTE, 2)
                + ":"
                + padded(second % SECONDS_PER_MINUTE, 2)
                + fraction(instant.getNano())
                + "Z";
    }

    /// Nothing, or three, six or nine digits.
    private static String fraction(int nanos) {
        if (nanos == 0) {
            return "";
        }
        String digits = padded(nanos, 9);
        while (digits.endsWith("000")) {
            digits = digits.substring(0, digits.length() - 3);
        }
        return "." + digits;
    }

    private static String padded(long number, int digits) {
        return Strings.padStart(String.valueOf(number), digits, '0');
    }
}
