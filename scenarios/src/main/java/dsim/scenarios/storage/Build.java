package dsim.scenarios.storage;

import java.util.Arrays;
import java.util.regex.Pattern;

/// A build of dsim with its algorithms.
///
/// @param release such as `0.2.0`
/// @param fingerprint a hash of the code; empty if a file does not name it
public record Build(String release, String fingerprint) {

    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    /// Whether this release has a higher major, minor or patch number.
    boolean isLaterThan(Build other) {
        return Arrays.compare(numbers(), other.numbers()) > 0;
    }

    private long[] numbers() {
        return NUMBER.matcher(release)
                .results()
                .limit(3)
                .mapToLong(number -> Long.parseLong(number.group()))
                .toArray();
    }

    @Override
    public String toString() {
        return "dsim " + release + (fingerprint.isEmpty() ? "" : ", build " + fingerprint);
    }
}
