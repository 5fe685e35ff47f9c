package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Lists;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.text.RunText;
import java.io.Serializable;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The summary of one run of a sweep.
///
/// @param outcome passed, failed or vacuous
/// @param digest the digest of all events
/// @param events the number of events
/// @param virtualNanos the virtual time at the end
/// @param failed the failed expectations, beginning with any exception
/// @param vacuous the expectations that had too little to judge
/// @param metrics the metrics by name, and their parts by `name.part`; metrics without samples are absent
/// @param withheld the doubt, with its advice, in place of each metric that rests on one
/// @param warnings the warnings about programs and about checks that saw no fact
/// @param ignored the settings of programs that dsim has not simulated; empty if the run has passed
/// @param faults the effects of the faults
/// @param withoutRandomFaults the checks through which the [plan alone][Judgement] has decided the outcome, if it has
public record RunSummary(
        Seed seed,
        Status outcome,
        String digest,
        long events,
        long virtualNanos,
        ImmutableList<Failure> failed,
        ImmutableList<Failure> vacuous,
        ImmutableSortedMap<String, Double> metrics,
        ImmutableMap<String, String> withheld,
        ImmutableList<String> warnings,
        ImmutableList<String> ignored,
        FaultEffects faults,
        ImmutableList<Failure> withoutRandomFaults)
        implements RunExecutor.JudgedRun {

    /// An expectation that has not passed.
    ///
    /// @param check the name of the expectation
    /// @param says the reason
    public record Failure(String check, String says) implements Serializable {}

    public static RunSummary of(Judgement judgement) {
        RunResult result = judgement.result();
        Map<String, Double> metrics = new HashMap<>();
        result.metrics().forEach((name, measured) -> put(metrics, name, measured));
        ImmutableMap.Builder<String, String> withheld = ImmutableMap.builder();
        result.metrics()
                .forEach((name, measured) ->
                        measured.doubt().ifPresent(doubt -> withheld.put(name, doubt.withAdvice())));
        return new RunSummary(
                result.scenario().seed(),
                result.outcome(),
                result.digest(),
                result.events(),
                result.virtualNanos(),
                summarized(FailureStory.exceptionFirst(result).stream()),
                select(result, Verdict::isVacuous),
                ImmutableSortedMap.copyOf(metrics),
                withheld.buildOrThrow(),
                result.warnings(),
                result.hints().ignored(),
                judgement.faults(),
                judgement.withoutRandomFaults());
    }

    /// The settings that dsim has not simulated in some runs, each named once.
    public static ImmutableList<String> ignoredIn(Stream<RunSummary> runs) {
        return runs.flatMap(run -> run.ignored.stream()).distinct().collect(ImmutableList.toImmutableList());
    }

    @Override
    public RunOutcome countsAs() {
        return RunOutcome.of(outcome, isBadLuck());
    }

    /// Whether the random faults are to blame if a check is vacuous. They are not if the plan alone is vacuous too.
    public boolean isBadLuck() {
        return faults.isBadLuck() && !(isDecidedByPlan() && outcome == Status.VACUOUS);
    }

    /// Whether it takes a run without the random faults to see the outcome.
    public boolean isDecidedByPlan() {
        return !withoutRandomFaults.isEmpty();
    }

    static ImmutableList<Failure> select(RunResult result, Predicate<Verdict> which) {
        return summarized(result.verdicts().stream().filter(which));
    }

    private static ImmutableList<Failure> summarized(Stream<Verdict> verdicts) {
        return verdicts.map(verdict -> new Failure(verdict.name(), RunText.explanation(verdict)))
                .collect(ImmutableList.toImmutableList());
    }

    /// Why the first vacuous check has no verdict, if there is one.
    public Optional<String> untested() {
        return vacuous.stream().findFirst().map(each -> "'" + each.check() + "' was not tested: " + each.says());
    }

    private static void put(Map<String, Double> metrics, String name, Measured measured) {
        if (measured.value().isPresent() && measured.samples() > 0) {
            metrics.putIfAbsent(name, measured.value().getAsDouble()); // a measured part comes after its metric
        }
        if (!measured.isCurve()) { // runs have different points
            // A sweep keeps all its summaries, so they share their names.
            measured.parts().forEach((part, value) -> metrics.put((name + "." + part).intern(), value));
        }
    }

    /// The value of a metric, if it is finite. A type of message or a reason that did not occur counts 0.
    public OptionalDouble value(String metric) {
        Double value = metrics.get(metric);
        if (value == null && isTally(metric)) {
            return OptionalDouble.of(0);
        }
        return value != null && Double.isFinite(value) ? OptionalDouble.of(value) : OptionalDouble.empty();
    }

    /// The doubt in place of a metric, or of the metric whose part it is.
    public Optional<String> doubtAbout(String metric) {
        return withheld.entrySet().stream()
                .filter(each -> metric.equals(each.getKey()) || metric.startsWith(each.getKey() + "."))
                .map(Map.Entry::getValue)
                .findFirst();
    }

    /// Whether a metric lists only the parts that have occurred.
    public static boolean isTally(String metric) {
        return metric.startsWith("messages.by-type") || metric.startsWith("dropped.by-reason");
    }

    /// The summary as a JSON object. [#parse] restores it.
    public ImmutableMap<String, Object> json() {
        return ImmutableMap.<String, Object>builder()
                .put("seed", seed)
                .put("verdict", outcome.toString())
                .put("digest", digest)
                .put("events", events)
                .put("virtualNanos", virtualNanos)
                .put("failed", json(failed))
                .putAll(vacuous.isEmpty() ? ImmutableMap.of() : ImmutableMap.of("vacuous", json(vacuous)))
                .putAll(
                        isDecidedByPlan()
                                ? ImmutableMap.of("withoutRandomFaults", json(withoutRandomFaults))
                                : ImmutableMap.of())
                .put("metrics", metrics)
                .putAll(withheld.isEmpty() ? ImmutableMap.of() : ImmutableMap.of("withheld", withheld))
                .putAll(warnings.isEmpty() ? ImmutableMap.of() : ImmutableMap.of("warnings", warnings))
                .putAll(faults.isStalled() ? ImmutableMap.of("withoutProgress", true) : ImmutableMap.of())
                .putAll(faults.mayHideFailure() ? ImmutableMap.of("mayHideFailure", true) : ImmutableMap.of())
                .putAll(ignored.isEmpty() ? ImmutableMap.of() : ImmutableMap.of("notSimulated", ignored))
                .putAll(
                        faults.idlePlanned().isEmpty()
                                ? ImmutableMap.of()
                                : ImmutableMap.of("idleFaults", faults.idlePlanned()))
                .putAll(
                        faults.haveRandomFaultsMissed()
                                ? ImmutableMap.of("randomFaultsMissed", true)
                                : ImmutableMap.of())
                .buildOrThrow();
    }

    private static List<ImmutableMap<String, String>> json(List<Failure> checks) {
        return Lists.transform(checks, each -> ImmutableMap.of("check", each.check(), "says", each.says()));
    }

    /// Parses the output of [#json].
    ///
    /// @throws BrokenRecordException if the object is not a valid summary
    public static RunSummary parse(Map<?, ?> json) throws BrokenRecordException {
        try {
            ImmutableSortedMap.Builder<String, Double> metrics = ImmutableSortedMap.naturalOrder();
            ((Map<?, ?>) field(json, "metrics"))
                    .forEach((name, value) -> metrics.put((String) name, ((BigDecimal) value).doubleValue()));
            ImmutableMap.Builder<String, String> withheld = ImmutableMap.builder();
            if (json.get("withheld") instanceof Map<?, ?> doubts) {
                doubts.forEach((name, doubt) -> withheld.put((String) name, (String) doubt));
            }
            String verdict = (String) field(json, "verdict");
            return new RunSummary(
                    Seed.parse(((BigDecimal) field(json, "seed")).toPlainString()),
                    Arrays.stream(Status.values())
                            .filter(outcome -> outcome.toString().equals(verdict))
                            .findFirst()
                            .orElseThrow(() -> new BrokenRecordException("unknown verdict '" + verdict + "'")),
                    (String) field(json, "digest"),
                    ((BigDecimal) field(json, "events")).longValueExact(),
                    ((BigDecimal) field(json, "virtualNanos")).longValueExact(),
                    checks((List<?>) field(json, "failed")),
                    checks(json.get("vacuous") instanceof List<?> vacuous ? vacuous : List.of()),
                    metrics.buildOrThrow(),
                    withheld.buildOrThrow(),
                    strings(json, "warnings"),
                    strings(json, "notSimulated"),
                    new FaultEffects(
                            json.get("randomFaultsMissed") instanceof Boolean missed && missed,
                            json.get("withoutProgress") instanceof Boolean stalled && stalled,
                            json.get("mayHideFailure") instanceof Boolean hides && hides,
                            strings(json, "idleFaults")),
                    checks(json.get("withoutRandomFaults") instanceof List<?> ofPlan ? ofPlan : List.of()));
        } catch (ClassCastException | ArithmeticException | IllegalArgumentException e) {
            throw new BrokenRecordException("invalid summary of a run: " + e.getMessage());
        }
    }

    private static ImmutableList<Failure> checks(List<?> json) throws BrokenRecordException {
        ImmutableList.Builder<Failure> checks = ImmutableList.builder();
        for (Object each : json) {
            Map<?, ?> check = (Map<?, ?>) each;
            checks.add(new Failure((String) field(check, "check"), (String) field(check, "says")));
        }
        return checks.build();
    }

    private static ImmutableList<String> strings(Map<?, ?> json, String name) {
        return json.get(name) instanceof List<?> list
                ? list.stream().map(String.class::cast).collect(ImmutableList.toImmutableList())
                : ImmutableList.of();
    }

    private static Object field(Map<?, ?> json, String name) throws BrokenRecordException {
        Object value = json.get(name);
        if (value == null) {
            throw new BrokenRecordException("'" + name + "' is missing");
        }
        return value;
    }
}
