package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.ImmutableLongArray;
import dsim.check.ClientRequest;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.IgnoredSettings;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.trial.FaultEffects;
import dsim.scenarios.trial.Outcomes;
import dsim.scenarios.trial.RunExecutor;
import dsim.scenarios.trial.RunOutcome;
import dsim.scenarios.trial.RunWarnings;
import dsim.scenarios.trial.WorkerPool;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Runs the seeds of a hunt. Other threads may ask at any time what it has found. */
public final class SeedSearch {

    private static final int SAMPLES_MAX = 20;

    /**
     * A finished run.
     *
     * @param failed the first check that failed, if any
     * @param requests the numbers of client requests, in the order of their outcomes
     * @param aim the {@linkplain Aim#times times} of its random faults
     */
    private record Run(
            Status verdict,
            FaultEffects faults,
            Activity activity,
            ImmutableList<Failure> failed,
            ImmutableLongArray requests,
            Evidence evidence,
            ImmutableList<String> warnings,
            ImmutableList<String> ignored,
            String digest,
            ImmutableLongArray aim)
            implements RunExecutor.JudgedRun {

        @Override
        public RunOutcome countsAs() {
            return RunOutcome.of(verdict, faults.isBadLuck());
        }
    }

    /** The work for one seed, which may be done on another machine. */
    private record SeedTrial(boolean isAimed) implements RunExecutor.Trial<Run> {

        @Override
        public Optional<Run> run(Scenario scenario, TraceSink events) {
            ImmutableLongArray aim = isAimed ? Aim.times(scenario, events) : ImmutableLongArray.of();
            Evidence.Endings endings = new Evidence.Endings();
            Activity.Counter activity = new Activity.Counter();
            int planned = scenario.faults().entries().size();
            RunResult ended = scenario.hasPrograms()
                    ? ScenarioRun.evaluate(Aim.at(scenario, aim), planned, events, endings, activity)
                    : ScenarioRun.evaluate(scenario, events, activity);
            return RunExecutor.complete(ended)
                    .map(result -> new Run(
                            result.outcome(),
                            FaultEffects.of(result, scenario),
                            activity.of(result),
                            Failure.of(result).stream().collect(ImmutableList.toImmutableList()),
                            ImmutableLongArray.copyOf(
                                    Stream.of(ClientRequest.Outcome.values()).mapToLong(result::requests)),
                            Evidence.of(result, scenario, endings),
                            result.warnings(),
                            IgnoredSettings.in(result.sections()),
                            result.digest(),
                            aim));
        }
    }

    private final Hunt hunt;

    /** The runs, by the index of the seed, from 0. */
    private final SortedMap<Long, Run> runs = new TreeMap<>();

    private final SortedMap<Long, Failure> failures = new TreeMap<>();
    private long begun;

    public SeedSearch(Hunt hunt) {
        this.hunt = hunt;
    }

    /**
     * Runs the seeds.
     *
     * @param executor does not affect the result
     * @param isOver whether to begin no more runs
     * @param progress called after each run
     */
    public void run(RunExecutor executor, BooleanSupplier isOver, Runnable progress) {
        WorkerPool.work(
                executor::jobs,
                () -> begun < hunt.seeds() && !isOver.getAsBoolean() && !isFound()
                        ? Optional.of(batch(executor))
                        : Optional.empty(),
                batch -> executor.run(
                        hunt.scenario(),
                        hunt.definition(),
                        batch.stream().map(hunt::seed).collect(ImmutableList.toImmutableList()),
                        new SeedTrial(hunt.isAimed())),
                (batch, finished) -> {
                    for (int i = 0; i < finished.size(); i++) {
                        add(batch.get(i), finished.get(i));
                        progress.run();
                    }
                });
    }

    /** The next indexes. Batches grow at first, since the search may end soon. */
    private ImmutableList<Long> batch(RunExecutor executor) {
        long first = begun;
        begun += Math.min(1 + first / executor.jobs(), executor.batchSize(hunt.seeds() - first));
        return LongStream.range(first, begun).boxed().collect(ImmutableList.toImmutableList());
    }

    private synchronized void add(long index, Run run) {
        runs.put(index, run);
        run.failed().forEach(failure -> failures.put(index, failure));
    }

    private synchronized boolean isFound() {
        return hunt.isSearch() && !failures.isEmpty();
    }

    /** The progress of the search, such as {@code 12 of 300 seeds, 1 failed}. */
    public synchronized String status() {
        return runs.size() + " of " + hunt.seeds() + " seeds, " + failures.size() + " failed";
    }

    /** The scenario that a finished seed has run. */
    public synchronized Scenario scenarioOf(Seed seed) {
        Run run =
                Objects.requireNonNull(runs.get(seed.value() - hunt.firstSeed().value()));
        return Aim.at(hunt.scenario().withSeed(seed), run.aim());
    }

    /** The result of the seeds that have run so far. */
    public synchronized Hunt.Result result() {
        long end = isFound() ? failures.firstKey() + 1 : hunt.seeds();
        SortedMap<Long, Run> counted = runs.headMap(end);
        ImmutableSetMultimap<String, Evidence.Ending> ending =
                Evidence.ending(counted.values().stream().map(Run::evidence));
        Outcomes outcomes =
                Outcomes.of(counted.values(), run -> run.evidence().unlessHung(run.countsAs(), ending), Run::faults);
        return new Hunt.Result(
                hunt,
                counted.size(),
                outcomes,
                Activity.Typical.of(counted.values().stream().map(Run::activity).toList()),
                ImmutableSortedMap.copyOf(failures.headMap(end)),
                Maps.toMap(
                        List.of(ClientRequest.Outcome.values()),
                        outcome -> counted.values().stream()
                                .mapToLong(run -> run.requests().get(outcome.ordinal()))
                                .sum()),
                open(counted, ending, outcomes.isMostlyStalled()),
                RunWarnings.of(counted.values().stream().map(Run::warnings)),
                counted.values().stream()
                        .flatMap(run -> run.ignored().stream())
                        .distinct()
                        .collect(ImmutableList.toImmutableList()),
                samples(counted));
    }

    private static ImmutableSortedMap<Long, String> open(
            SortedMap<Long, Run> counted,
            ImmutableSetMultimap<String, Evidence.Ending> ending,
            boolean includesStalled) {
        ImmutableSortedMap.Builder<Long, String> open = ImmutableSortedMap.naturalOrder();
        counted.forEach((index, run) -> run.evidence()
                .doubt(ending)
                .or(() -> Optional.of(run.evidence().lack())
                        .filter(any -> includesStalled && run.faults().isStalled()))
                .filter(any -> run.failed().isEmpty())
                .ifPresent(doubt -> open.put(index, doubt)));
        return open.buildOrThrow();
    }

    /** Repeating them adds a twentieth to a hunt at most, apart from the first. */
    private ImmutableMap<Seed, String> samples(SortedMap<Long, Run> counted) {
        return Stream.concat(failures.keySet().stream().limit(1), counted.keySet().stream())
                .distinct()
                .limit(Math.min(SAMPLES_MAX, 1 + counted.size() / SAMPLES_MAX))
                .collect(ImmutableMap.toImmutableMap(
                        hunt::seed,
                        index -> Objects.requireNonNull(runs.get(index)).digest()));
    }
}
