package dsim.algorithms.gcd.live;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The identity of a student, written `20,1234567`, or `20/1234567` as dsim prints it.
///
/// @param givenDays the days to the birthday as the student has given them, 0 to 365
public record Identity(long givenDays, long suId) {

    private static final Pattern SYNTAX = Pattern.compile("([0-9]{1,3})[,/]([1-9][0-9]{6})");
    static final int MOST_DAYS = 365;
    private static final int FIRST_SU_ID = 1_000_000;
    private static final int SU_IDS = 9_000_000;

    /// Days between the members of one command, so that some are above and some below the first.
    private static final int STRIDE = 53;

    public static Identity parse(String text) {
        Matcher parts = SYNTAX.matcher(text);
        if (!parts.matches() || Integer.parseInt(parts.group(1)) > MOST_DAYS) {
            throw new IllegalArgumentException(
                    "expected DAYS,SU-ID with 1 to 365 days and seven digits, such as 20,1234567");
        }
        return new Identity(Long.parseLong(parts.group(1)), Long.parseLong(parts.group(2)));
    }

    /// The days that count, 1 to 365. A GCD does not accept 0, so on a birthday, the next birthday counts.
    public long days() {
        return givenDays == 0 ? MOST_DAYS : givenDays;
    }

    /// Tells the student if the days that count are not the given days.
    public Optional<String> note() {
        return days() == givenDays
                ? Optional.empty()
                : Optional.of("0 days count as 365, because a GCD accepts only 1 to 365 days. For the fewest days, use"
                        + " --identity 1," + suId);
    }

    Identity next(int position) {
        return new Identity(
                (days() - 1 + (long) STRIDE * position) % MOST_DAYS + 1,
                (suId - FIRST_SU_ID + position) % SU_IDS + FIRST_SU_ID);
    }
}
