package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.ImmutableLongArray;
import dsim.check.ClientRequest;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.study.LocalExecutor;
import dsim.scenarios.study.RunExecutor;
import dsim.scenarios.study.RunWarnings;
import dsim.scenarios.study.WorkerPool;
import dsim.trace.TraceSink;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/**
 * Runs of a scenario with consecutive seeds.
 *
 * @param definition the resolved scenario as YAML
 * @param firstSeed the first one
 * @param seeds how many at most
 * @param isSearch whether to stop at the first seed that fails; otherwise the failure rate is measured
 * @param isAimed whether random faults {@linkplain Aim aim} at messages; only for programs
 */
public record Hunt(
        Scenario scenario, String definition, Seed firstSeed, long seeds, boolean isSearch, boolean isAimed) {

    private static final int SAMPLES_MAX = 20;

    /**
     * What was found.
     *
     * @param runs how many seeds were run, from the first on
     * @param vacuous how many runs had no failure, but a fault without an effect or a check with nothing to judge
     * @param failures by the index of the seed, from 0
     * @param requests the client requests of all runs, by their outcomes
     * @param open why runs without a failure have not passed, by the index of the seed
     * @param warnings the most frequent ones of the runs
     * @param samples the digests of a few seeds, the first failing one among them
     */
    public record Result(
            Hunt hunt,
            long runs,
            long vacuous,
            ImmutableSortedMap<Long, Failure> failures,
            ImmutableMap<ClientRequest.Outcome, Long> requests,
            ImmutableSortedMap<Long, String> open,
            ImmutableList<String> warnings,
            ImmutableMap<Seed, String> samples) {

        public Optional<Seed> firstFailing() {
            return failures.isEmpty() ? Optional.empty() : Optional.of(hunt.seed(failures.firstKey()));
        }

        public Optional<Seed> firstOpen() {
            return open.keySet().stream().findFirst().map(hunt::seed);
        }
    }

    /**
     * A finished run.
     *
     * @param failed the first check that failed, if any
     * @param requests the numbers of client requests, in the order of their outcomes
     */
    private record Run(
            Status outcome,
            ImmutableList<Failure> failed,
            ImmutableLongArray requests,
            Evidence evidence,
            ImmutableList<String> warnings,
            String digest)
            implements Serializable {

        static Run of(RunResult result, int planned, Evidence.Endings endings) {
            return new Run(
                    result.outcome(),
                    Failure.of(result).stream().collect(ImmutableList.toImmutableList()),
                    ImmutableLongArray.copyOf(
                            Stream.of(ClientRequest.Outcome.values()).mapToLong(result::requests)),
                    Evidence.of(result, planned, endings),
                    result.warnings(),
                    result.digest());
        }
    }

    Seed seed(long index) {
        return Seed.of(firstSeed.value() + index);
    }

    /**
     * Runs the seeds.
     *
     * @param executor does not affect the result
     * @param isOver whether to begin no more runs
     * @param progress called after each run
     */
    public Result run(RunExecutor executor, BooleanSupplier isOver, Runnable progress) {
        SortedMap<Long, Run> runs = new TreeMap<>();
        SortedMap<Long, Failure> failures = new TreeMap<>();
        AtomicLong next = new AtomicLong();
        WorkerPool.work(
                executor::jobs,
                () -> next.get() < seeds && !isOver.getAsBoolean() && !(isSearch && !failures.isEmpty())
                        ? Optional.of(batch(next, executor))
                        : Optional.empty(),
                batch -> run(executor, batch.stream().map(this::seed).collect(ImmutableList.toImmutableList())),
                (batch, finished) -> {
                    for (int i = 0; i < finished.size(); i++) {
                        long index = batch.get(i);
                        runs.put(index, finished.get(i));
                        finished.get(i).failed().forEach(failure -> failures.put(index, failure));
                        progress.run();
                    }
                });
        long end = isSearch && !failures.isEmpty() ? failures.firstKey() + 1 : seeds;
        return new Result(
                this,
                runs.headMap(end).size(),
                runs.headMap(end).values().stream()
                        .filter(run -> run.outcome() == Status.VACUOUS
                                || run.outcome() == Status.PASS
                                        && run.evidence().isCalm())
                        .count(),
                ImmutableSortedMap.copyOf(failures.headMap(end)),
                Maps.toMap(
                        List.of(ClientRequest.Outcome.values()),
                        outcome -> runs.headMap(end).values().stream()
                                .mapToLong(run -> run.requests().get(outcome.ordinal()))
                                .sum()),
                open(runs.headMap(end)),
                RunWarnings.of(runs.headMap(end).values().stream().map(Run::warnings)),
                samples(runs.headMap(end), failures));
    }

    /** The scenario that a seed runs. The listeners may stop a run that is needed for that. */
    public Scenario scenarioOf(Seed seed, TraceSink... listeners) {
        return isAimed ? Aim.of(scenario.withSeed(seed), listeners) : scenario.withSeed(seed);
    }

    /** Programs run only in this process, where their endings can be followed. */
    private ImmutableList<Run> run(RunExecutor executor, ImmutableList<Seed> batch) {
        int planned = scenario.faults().entries().size();
        if (!(scenario.hasPrograms() && executor instanceof LocalExecutor local)) {
            return executor.run(scenario, definition, batch, result -> Run.of(result, planned, new Evidence.Endings()));
        }
        ImmutableList.Builder<Run> runs = ImmutableList.builder();
        for (Seed seed : batch) {
            Evidence.Endings endings = new Evidence.Endings();
            RunResult result = ScenarioRun.evaluate(scenarioOf(seed, local.events()), local.events(), endings);
            if (result.verdicts().stream().map(Verdict::name).anyMatch(ScenarioRun.NOT_STOPPED::equals)) {
                break;
            }
            runs.add(Run.of(result, planned, endings));
        }
        return runs.build();
    }

    private static ImmutableSortedMap<Long, String> open(SortedMap<Long, Run> runs) {
        ImmutableSetMultimap<String, Evidence.Ending> ending =
                Evidence.ending(runs.values().stream().map(Run::evidence));
        ImmutableSortedMap.Builder<Long, String> open = ImmutableSortedMap.naturalOrder();
        runs.forEach((index, run) -> run.evidence()
                .doubt(ending)
                .filter(any -> run.failed().isEmpty())
                .ifPresent(doubt -> open.put(index, doubt)));
        return open.buildOrThrow();
    }

    /** Repeating them adds a twentieth to a hunt at most, apart from the first. */
    private ImmutableMap<Seed, String> samples(SortedMap<Long, Run> runs, SortedMap<Long, Failure> failures) {
        return Stream.concat(failures.keySet().stream().limit(1), runs.keySet().stream())
                .distinct()
                .limit(Math.min(SAMPLES_MAX, 1 + runs.size() / SAMPLES_MAX))
                .collect(ImmutableMap.toImmutableMap(
                        this::seed,
                        index -> Objects.requireNonNull(runs.get(index)).digest()));
    }

    /** The next indexes. Batches grow at first, since the search may end soon. */
    private ImmutableList<Long> batch(AtomicLong next, RunExecutor executor) {
        long begun = next.get();
        long end = next.addAndGet(Math.min(1 + begun / executor.jobs(), executor.batchSize(seeds - begun)));
        return LongStream.range(begun, end).boxed().collect(ImmutableList.toImmutableList());
    }
}
