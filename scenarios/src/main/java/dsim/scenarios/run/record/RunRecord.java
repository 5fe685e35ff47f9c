package dsim.scenarios.run.record;

import com.google.common.base.CharMatcher;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.hash.Hashing;
import com.google.common.primitives.ImmutableLongArray;
import dsim.reports.print.JsonPrinter;
import dsim.reports.table.SavedText;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.RunReport;
import dsim.trace.Digest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The record of a run, stored as `run.json`. It allows to replay and verify the run.
///
/// @param digest the digest of all events
/// @param marks the checkpoints of the digest
public record RunRecord(RunPlan plan, String digest, Digest.Checkpoints marks) {

    /// The fields that are copied from the report.
    private static final ImmutableSet<String> REPORTED = ImmutableSet.of(
            "scenario",
            "seed",
            "seedText",
            "digest",
            "verdict",
            "events",
            "virtualNanos",
            "wallMillis",
            "checks",
            "faults",
            "metrics");

    /// The last field: the SHA-256 of the file with this field empty.
    private static final String SEAL = "sha256";

    /// This field comes after the results, because it is long.
    private static final String HISTORY = "history";

    /// The fields that do not follow from the run.
    private static final ImmutableSet<String> INCIDENTAL = ImmutableSet.of(
            "format",
            "build",
            "revisions",
            "programs",
            "overrides",
            "setAside",
            "shipped",
            HISTORY,
            "wallMillis",
            SEAL);

    private static final Pattern SEALED = Pattern.compile("(\n  \"" + SEAL + "\": \")[0-9a-f]*(\"\n}\n?)$");

    private static final HexFormat HEX = HexFormat.of();
    private static final CharMatcher HEX_DIGITS = CharMatcher.inRange('0', '9').or(CharMatcher.inRange('a', 'f'));
    private static final int MARK_DIGITS = 16;

    public static RunRecord of(RunPlan plan, RunResult result) {
        return new RunRecord(plan, result.digest(), result.marks());
    }

    /// The content of the file: the data of the report, and the data needed for a replay.
    ///
    /// @param result the result of the recorded run
    /// @param wallMillis the wall-clock duration of the run in milliseconds
    public String text(RunResult result, long wallMillis) {
        return text(result, wallMillis, ImmutableMap.of("dsim", plan.version()));
    }

    /// Returns the text of a record, with further fields that identify the build of dsim.
    ///
    /// @param origin the further fields: `dsim`, and any of `format`, `build`, `revisions`, `programs`, `overrides`,
    ///     `setAside`, `shipped` and `history`
    public String text(RunResult result, long wallMillis, Map<String, Object> origin) {
        return sealed(JsonPrinter.print(ImmutableMap.<String, Object>builder()
                .putAll(Maps.filterKeys(origin, field -> !field.equals(HISTORY)))
                .putAll(Maps.filterKeys(
                        JsonPrinter.object(new RunReport(
                                        result,
                                        Circumstances.simulated()
                                                .wallMillis(wallMillis)
                                                .build())
                                .document()),
                        REPORTED::contains))
                .put("definition", plan.definition())
                .put("untilNanos", plan.until().map(Duration::toNanos))
                .put("marks", ImmutableMap.of("interval", marks.interval(), "states", states()))
                .putAll(Maps.filterKeys(origin, HISTORY::equals))
                .put(SEAL, "")
                .buildOrThrow()));
    }

    /// The text with a hash of all its other bytes.
    private static String sealed(String unsealed) {
        String hash =
                Hashing.sha256().hashString(unsealed, StandardCharsets.UTF_8).toString();
        return SEALED.matcher(unsealed).replaceFirst("$1" + hash + "$2");
    }

    /// The text of a record without the hash.
    private static String unsealed(String text) {
        return SEALED.matcher(text).replaceFirst("$1$2");
    }

    /// Whether a record has a hash that matches its text. Line ends, indentation and a byte order mark do not count.
    public static boolean isIntact(String text) {
        if (!text.contains('"' + SEAL + '"')) {
            return false;
        }
        try {
            return hasRightSeal(asWritten(text)) || hasRightSeal(JsonPrinter.print(JsonReader.object(asWritten(text))));
        } catch (BrokenRecordException _) {
            return false;
        }
    }

    private static boolean hasRightSeal(String text) {
        return SEALED.matcher(text).find() && sealed(unsealed(text)).equals(text);
    }

    /// Undoes what Git and editors do to a text: a byte order mark, other line ends, and white space at the ends of
    /// lines.
    static String asWritten(String text) {
        return SavedText.unmarked(text)
                .strip()
                .lines()
                .map(String::stripTrailing)
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private String states() {
        StringBuilder states = new StringBuilder();
        marks.states().forEach(state -> states.append(HEX.toHexDigits(state)));
        return states.toString();
    }

    /// Parses the content of the file.
    ///
    /// @throws BrokenRecordException if it is incomplete or inconsistent
    public static RunRecord parse(String text) throws BrokenRecordException {
        Map<?, ?> root = JsonReader.object(SavedText.unmarked(text));
        String digest = JsonReader.text(root, "digest");
        if (!digest.matches("[0-9a-f]{32}")) {
            throw new BrokenRecordException("a digest must have 32 hexadecimal digits, not '" + digest + "'");
        }
        RunPlan plan = new RunPlan(
                JsonReader.text(root, "scenario"),
                JsonReader.text(root, "dsim"),
                JsonReader.text(root, "definition"),
                until(root));
        return new RunRecord(plan, digest, marks(root));
    }

    /// The first field in which two records differ, apart from their builds and the duration of the runs.
    ///
    /// @throws BrokenRecordException if a record is invalid
    static Optional<String> differingField(String text, String other) throws BrokenRecordException {
        Map<?, ?> fields = JsonReader.object(text);
        Map<?, ?> others = JsonReader.object(other);
        return Stream.concat(fields.keySet().stream(), others.keySet().stream())
                .map(Object::toString)
                .filter(field -> !INCIDENTAL.contains(field))
                .filter(field -> !Objects.equals(fields.get(field), others.get(field)))
                .findFirst();
    }

    private static Optional<Duration> until(Map<?, ?> root) throws BrokenRecordException {
        return Optional.empty().equals(root.get("untilNanos"))
                ? Optional.empty()
                : Optional.of(Duration.ofNanos(JsonReader.number(root, "untilNanos", Long.MAX_VALUE)));
    }

    private static Digest.Checkpoints marks(Map<?, ?> root) throws BrokenRecordException {
        if (!(root.get("marks") instanceof Map<?, ?> marks)) {
            throw new BrokenRecordException("the object 'marks' is missing");
        }
        long events = JsonReader.number(root, "events", Long.MAX_VALUE);
        long interval = JsonReader.number(marks, "interval", Long.MAX_VALUE);
        String states = JsonReader.text(marks, "states");
        if (interval < 1 || Long.bitCount(interval) != 1) {
            throw new BrokenRecordException(
                    "invalid interval of checkpoints: " + interval + " of " + events + " events");
        }
        long many = events / interval;
        if (states.length() % MARK_DIGITS != 0
                || states.length() / MARK_DIGITS != many
                || !HEX_DIGITS.matchesAllOf(states)) {
            throw new BrokenRecordException("invalid checkpoints: " + events + " events with a checkpoint every "
                    + interval + " need " + many + " checkpoints of " + MARK_DIGITS + " hexadecimal digits");
        }
        ImmutableLongArray.Builder all = ImmutableLongArray.builder((int) many);
        for (int from = 0; from < states.length(); from += MARK_DIGITS) {
            all.add(HexFormat.fromHexDigitsToLong(states, from, from + MARK_DIGITS));
        }
        return new Digest.Checkpoints(events, interval, all.build());
    }
}
