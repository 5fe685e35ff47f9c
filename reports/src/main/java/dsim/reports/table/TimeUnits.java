package dsim.reports.table;

import com.google.common.collect.ImmutableMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The units of times in tables.
public final class TimeUnits {

    private static final ImmutableMap<String, String> SPELLINGS = ImmutableMap.of(
            "ns", "ns|nanos|nanoseconds?",
            "us", "[u\u00b5\u03bc]s(ec)?|micros|microseconds?",
            "ms", "ms|msecs?|millis|milliseconds?",
            "s", "s|secs?|seconds?",
            "min", "minutes?",
            "h", "h|hours?");

    private TimeUnits() {}

    /// The unit at the end of a column name such as `rtt (ms)`, `rtt_ms` or `rttMillis`.
    public static Optional<String> ofColumn(String name) {
        String words = name.replaceAll("([a-z])([A-Z])", "$1 $2")
                .toLowerCase(Locale.ROOT)
                .replaceAll("[(\\[]min[)\\]]", " minutes") // without brackets it may mean minimum
                .replaceAll("[-_./()\\[\\]]", " ")
                .strip();
        String last = words.substring(words.lastIndexOf(' ') + 1);
        return SPELLINGS.entrySet().stream()
                .filter(unit -> last.matches(unit.getValue()))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
