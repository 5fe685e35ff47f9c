package dsim.scenarios.replay;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Sets;
import dsim.document.Answer;
import dsim.document.Facts;
import dsim.document.Section;
import dsim.document.Table;
import dsim.document.Value;
import dsim.scenarios.hunt.Repetition;
import dsim.scenarios.live.recording.ReplayedRecording;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.storage.Origin;
import dsim.scenarios.storage.Results;
import java.math.BigDecimal;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// A stored run that this build does not repeat.
///
/// @param digest the stored digest; empty for a truncated recording
/// @param stored the stored results; a recording has none
/// @param again the run of this build
/// @param isOfThisBuild whether the very same code has stored it
public record Divergence(
        Origin origin, String digest, Optional<Results> stored, RunResult again, boolean isOfThisBuild) {

    private static final String CAUSES_IN_ACTORS = "Possible causes are random numbers or clocks that do not come from"
            + " the Context, static fields, threads, the order of a HashSet or Set.of, an edited input file, or a defect of dsim.";

    private static final String CAUSES_IN_PROGRAMS = "Possible causes are a file or package that has changed and has no"
            + " hash, a path or another fact of the real machine that a program uses, native code that draws random numbers, or a defect of dsim.";

    /// The recorded run, if the replay differs from it.
    public static Optional<Divergence> of(ReplayedRecording replay) {
        return replay.isIdentical()
                ? Optional.empty()
                : Optional.of(new Divergence(
                        replay.recording().origin(),
                        replay.digest().orElse(""),
                        Optional.empty(),
                        replay.result().run(),
                        false));
    }

    private boolean isUnexplained() {
        return isOfThisBuild
                && !digest.equals(again.digest())
                && origin.causes(again.scenario()).isEmpty();
    }

    /// Why the runs differ, and what to do about it.
    Answer answer() {
        if (!isUnexplained()) {
            return Answer.of(
                    "This build does not repeat the stored run: " + why() + ".", "It is reproduced by " + origin + ".");
        }
        return Answer.of(
                "The build that wrote this record does not repeat it, and dsim cannot determine why.",
                Repetition.firstDifference(again.scenario()).orElse(""),
                again.scenario().hasPrograms() ? CAUSES_IN_PROGRAMS : CAUSES_IN_ACTORS);
    }

    /// Why the runs differ, as far as that is known.
    public String why() {
        if (isUnexplained()) {
            return "the cause is unknown";
        }
        boolean differsInResultsOnly = stored.isPresent() && digest.equals(again.digest());
        ImmutableList<String> causes =
                differsInResultsOnly ? origin.programChanges(again.scenario()) : origin.causes(again.scenario());
        return causes.isEmpty() ? "no declared correction accounts for the difference" : String.join("; ", causes);
    }

    /// A warning for commands that show the events of [#again] in place of the stored ones.
    public String warning(String name) {
        return "'" + name + "' cannot be repeated bit for bit (" + why() + "): its events are those of a new run"
                + (isUnexplained() ? "" : "; the stored run is reproduced by " + origin);
    }

    /// The reason, and verdict, checks, faults and metrics side by side.
    ImmutableList<Section> sections() {
        return ImmutableList.<Section>builder()
                .add(Facts.topLevel(
                        Facts.fact("why", why()),
                        new Facts.Fact("reproducedBy", isUnexplained() ? "" : "reproduced by", origin)))
                .addAll(tables(stored, Optional.of(Results.of(again))))
                .build();
    }

    Table metrics() {
        return tables(stored, Optional.of(Results.of(again))).getLast();
    }

    /// The tables of the verdict, the checks, the faults and the metrics. Missing results have no visible column.
    static List<Table> tables(Optional<Results> stored, Optional<Results> now) {
        Columns columns = new Columns(stored, now);
        String faults = now.isEmpty() ? "Faults (times in seconds)" : "Faults";
        return List.of(
                columns.table("verdicts", "Verdict", key -> key.field().equals(Results.VERDICT)),
                columns.table("comparedChecks", "Checks", columns::isShownOfCheck),
                columns.table("comparedFaults", faults, key -> columns.isCompared(key, Results.FAULTS)),
                columns.table("comparedMetrics", "Metrics", key -> columns.isCompared(key, Results.METRICS)));
    }

    private record Columns(Optional<Results> stored, Optional<Results> now) {

        private static final Results NONE = new Results(ImmutableMap.of());

        /// Values that releases have added since the record was written are left out.
        boolean isCompared(Results.Key key, String field) {
            return key.field().equals(field)
                    && stored.map(results -> results.values().containsKey(key)).orElse(true);
        }

        /// A vacuous check holds, but must not look as if it had passed.
        boolean isShownOfCheck(Results.Key key) {
            return key.isOutcomeOfCheck()
                    || (key.isVacuityOfCheck() && stored.orElse(NONE).get(key).equals(true));
        }

        private Value shown(Results results, Results.Key key) {
            if (key.isVacuityOfCheck() && results.get(key) instanceof Boolean isVacuous) {
                return Value.of(isVacuous ? "yes" : "no"); // a boolean would print as "passed" or "FAILED"
            }
            // A comparison shows nanoseconds, because rounding could hide a difference.
            if (now.isEmpty() && key.isTimeOfFault() && results.get(key) instanceof BigDecimal nanos) {
                return new Value.Time(nanos.longValue());
            }
            return results.shown(key);
        }

        Table table(String name, String title, Predicate<Results.Key> isShown) {
            Results before = stored.orElse(NONE);
            Results after = now.orElse(NONE);
            List<Results.Key> keys = Sets.union(
                            before.values().keySet(), after.values().keySet())
                    .stream()
                    .filter(isShown)
                    .sorted(Comparator.comparing(Results.Key::name)
                            .thenComparing(key -> !key.part().equals(Results.VALUE)))
                    .toList();
            return Table.of(name, keys.isEmpty() ? "" : title, keys)
                    .words("name", "name", key -> key)
                    .numbers("recorded", stored.isPresent() ? "recorded" : "", key -> shown(before, key))
                    .numbers("now", now.isPresent() ? "now" : "", key -> shown(after, key))
                    .build();
        }
    }
}
