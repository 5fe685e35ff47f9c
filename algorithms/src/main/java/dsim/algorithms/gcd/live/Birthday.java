package dsim.algorithms.gcd.live;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.MonthDay;
import java.time.temporal.ChronoUnit;

/// A birthday, written `05-15`.
public record Birthday(MonthDay day) {

    public static Birthday parse(String text) {
        try {
            return new Birthday(MonthDay.parse("--" + text));
        } catch (DateTimeException e) {
            throw new IllegalArgumentException("expected MM-DD, such as 05-15", e);
        }
    }

    /// The days to the next birthday, 1 to 365: a GCD does not accept 0.
    public long daysFrom(LocalDate today) {
        LocalDate next = day.atYear(today.getYear());
        return Math.min(
                Identity.MOST_DAYS,
                ChronoUnit.DAYS.between(today, next.isAfter(today) ? next : day.atYear(today.getYear() + 1)));
    }
}
