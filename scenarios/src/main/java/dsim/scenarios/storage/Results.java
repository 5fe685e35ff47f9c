package dsim.scenarios.storage;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.document.Status;
import dsim.document.Value;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.report.RunReport;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/// The verdict, checks, faults and metrics of a record as single values, which compare across releases: a later release
/// may add values and reword explanations.
///
/// @param values as JSON is read: texts, numbers, booleans, and an empty [Optional] for null
public record Results(ImmutableMap<Key, Object> values) {

    public static final String CHECKS = "checks";
    public static final String FAULTS = "faults";
    public static final String METRICS = "metrics";
    public static final String VERDICT = "verdict";

    /// The part of a check that says whether it passed.
    private static final String HOLDS = "holds";

    /// The part of a check that says whether it had nothing to judge.
    private static final String VACUOUS = "vacuous";

    /// The part of a metric that is the metric itself.
    public static final String VALUE = "value";

    private static final int DECIMALS = 6;
    private static final ImmutableSet<String> SINGLE =
            ImmutableSet.of(VERDICT, "seed", "seedText", "events", "virtualNanos");
    private static final ImmutableSet<String> EXPLANATIONS = ImmutableSet.of("says", "effect", "judged");

    /// The place of a value.
    ///
    /// @param field of the record
    /// @param name the name of the check, fault or metric; for a field with a single value, the name of the field
    public record Key(String field, String name, String part) {

        /// A field with a single value.
        public static Key of(String field) {
            return new Key(field, field, VALUE);
        }

        public boolean isOutcomeOfCheck() {
            return field.equals(CHECKS) && part.equals(HOLDS);
        }

        public boolean isVacuityOfCheck() {
            return field.equals(CHECKS) && part.equals(VACUOUS);
        }

        /// Whether the value is the time of a fault, in nanoseconds.
        public boolean isTimeOfFault() {
            return field.equals(FAULTS) && (part.equals("armedAt") || part.equals("firedAt"));
        }

        /// Whether this is a result of that name, or a check on it.
        boolean concerns(String result) {
            return field.equals(result)
                    || Splitter.on(' ')
                            .splitToStream(name)
                            .anyMatch(word -> word.equals(result) || word.startsWith(result + "."));
        }

        @Override
        public String toString() {
            return part.equals(VALUE) || part.equals(HOLDS) ? name : name + "." + part;
        }
    }

    /// The results that the record of a run would have.
    public static Results of(RunResult run) {
        Map<Key, Object> values = of(JsonPrinter.object(new RunReport(run).document())).values;
        return new Results(ImmutableMap.copyOf(Maps.transformValues(
                values, value -> value instanceof Number number ? new BigDecimal(number.toString()) : value)));
    }

    /// The results among the fields of a record.
    public static Results of(Map<?, ?> record) {
        Map<Key, Object> values = new LinkedHashMap<>();
        record.forEach((field, value) -> {
            if (SINGLE.contains(field)) {
                values.put(Key.of(field.toString()), value);
            }
        });
        putRows(values, record, CHECKS, "name");
        putRows(values, record, FAULTS, "fault");
        if (record.get(METRICS) instanceof Map<?, ?> metrics) {
            metrics.forEach((name, metric) -> putParts(
                    values,
                    METRICS,
                    name.toString(),
                    metric instanceof Map<?, ?> parts ? parts : ImmutableMap.of(VALUE, metric)));
        }
        return new Results(ImmutableMap.copyOf(values));
    }

    private static void putRows(Map<Key, Object> values, Map<?, ?> record, String field, String nameColumn) {
        Map<String, Integer> seen = new HashMap<>();
        for (Object each : record.get(field) instanceof List<?> rows ? rows : List.of()) {
            if (each instanceof Map<?, ?> row) {
                String name = String.valueOf(row.get(nameColumn));
                int occurrence = seen.merge(name, 1, Integer::sum);
                putParts(
                        values,
                        field,
                        occurrence == 1 ? name : name + " (" + occurrence + ")",
                        Maps.filterKeys(row, column -> !column.equals(nameColumn) && !EXPLANATIONS.contains(column)));
            }
        }
    }

    private static void putParts(Map<Key, Object> values, String field, String name, Map<?, ?> parts) {
        parts.forEach((part, value) -> values.put(new Key(field, name, part.toString()), value));
    }

    /// These results without the metrics that have measured nothing. A record does not contain the number of samples,
    /// so a metric counts as idle if it has no value, or if it has several parts that are all zero.
    public Results withoutIdleMetrics() {
        return new Results(ImmutableMap.copyOf(
                Maps.filterKeys(values, key -> !(key.field().equals(METRICS) && isIdle(key.name())))));
    }

    private boolean isIdle(String metric) {
        List<Key> parts = values.keySet().stream()
                .filter(key -> key.field().equals(METRICS) && key.name().equals(metric))
                .toList();
        return parts.size() == 1
                ? number(parts.getFirst()).isEmpty()
                : parts.stream().allMatch(part -> number(part).orElse(0) == 0);
    }

    /// The value at a place; an empty [Optional] if there is none.
    public Object get(Key key) {
        return Objects.requireNonNullElse(values.get(key), Optional.empty());
    }

    /// The value at a place, if it is a number.
    public OptionalDouble number(Key key) {
        return get(key) instanceof BigDecimal number ? OptionalDouble.of(number.doubleValue()) : OptionalDouble.empty();
    }

    /// The value at a place, for a report.
    public Value shown(Key key) {
        if (get(key) instanceof BigDecimal number) {
            return Value.of(number.doubleValue(), number.doubleValue() % 1 == 0 ? 0 : DECIMALS);
        }
        return Value.of(get(key));
    }

    /// The result of a check as a word, or no value if the run lacks the check. A check that has tested nothing has not
    /// passed.
    public Value resultOf(Key check) {
        if (!(get(check) instanceof Boolean holds)) {
            return Value.NONE;
        }
        boolean isVacuous = get(new Key(CHECKS, check.name(), VACUOUS)).equals(true);
        if (isVacuous) {
            return Value.of("vacuous");
        }
        return Value.of(holds ? "passed" : "failed");
    }

    /// The values of these results that a later run lacks, or has otherwise.
    public ImmutableList<Key> changedIn(Results later) {
        return values.keySet().stream()
                .filter(key -> !isEqual(get(key), later.get(key)))
                .collect(ImmutableList.toImmutableList());
    }

    /// The changed values that a correction accounts for. A corrected check may turn a pass into vacuous, or the
    /// reverse.
    public ImmutableList<Key> explainedIn(Results later, Correction correction) {
        Key verdict = Key.of(VERDICT);
        boolean hasOtherEvidence = ImmutableSet.of(get(verdict), later.get(verdict))
                        .equals(ImmutableSet.of(Status.PASS.toString(), Status.VACUOUS.toString()))
                && (correction.explains(Key.of(CHECKS))
                        || values.keySet().stream()
                                .filter(Key::isOutcomeOfCheck)
                                .anyMatch(correction::explains));
        // A correction of an early end concerns all checks of a run that has ended in this way.
        boolean hasOtherEnd = Stream.of(ScenarioRun.WITHIN_LIMITS, ScenarioRun.NO_ACTOR_THROWS)
                .map(check -> new Key(CHECKS, check, HOLDS))
                .anyMatch(end -> values.containsKey(end) && correction.explains(end));
        return changedIn(later).stream()
                .filter(key -> correction.explains(key)
                        || (hasOtherEnd && key.field().equals(CHECKS))
                        || (hasOtherEvidence && key.equals(verdict)))
                .collect(ImmutableList.toImmutableList());
    }

    /// The changed values that no correction accounts for. A corrected check accounts for the verdict, too.
    public ImmutableList<Key> unexplainedIn(Results later, List<Correction> corrections) {
        ImmutableList<Key> changed = changedIn(later);
        boolean hasCheckChanged = changed.stream().anyMatch(Key::isOutcomeOfCheck);
        return changed.stream()
                .filter(key -> !(hasCheckChanged && key.field().equals(VERDICT)))
                .filter(key -> corrections.stream()
                        .noneMatch(correction -> explainedIn(later, correction).contains(key)))
                .collect(ImmutableList.toImmutableList());
    }

    private static boolean isEqual(Object a, Object b) {
        if (a instanceof BigDecimal x && b instanceof BigDecimal y) {
            return x.compareTo(y) == 0;
        }
        return a.equals(b);
    }
}
