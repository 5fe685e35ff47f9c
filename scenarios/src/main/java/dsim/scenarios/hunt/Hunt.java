package dsim.scenarios.hunt;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.Maps;
import com.google.common.primitives.ImmutableLongArray;
import dsim.check.ClientRequest;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.study.RunExecutor;
import dsim.scenarios.study.RunWarnings;
import dsim.scenarios.study.WorkerPool;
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
 */
public record Hunt(Scenario scenario, String definition, Seed firstSeed, long seeds, boolean isSearch) {

    private static final int SAMPLES_MAX = 20;

    /**
     * What was found.
     *
     * @param runs how many seeds were run, from the first on
     * @param vacuous how many runs passed, but a fault had no effect
     * @param failures by the index of the seed, from 0
     * @param requests the client requests of all runs, by their outcomes
     * @param untested how many vacuous runs had a check that saw nothing to judge
     * @param warnings the most frequent ones of the runs
     * @param samples the digests of a few seeds, the first failing one among them
     */
    public record Result(
            Hunt hunt,
            long runs,
            long vacuous,
            ImmutableSortedMap<Long, Failure> failures,
            ImmutableMap<ClientRequest.Outcome, Long> requests,
            long untested,
            ImmutableList<String> warnings,
            ImmutableMap<Seed, String> samples) {

        public Optional<Seed> firstFailing() {
            return failures.isEmpty() ? Optional.empty() : Optional.of(hunt.seed(failures.firstKey()));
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
            boolean isUntested,
            ImmutableList<String> warnings,
            String digest)
            implements Serializable {

        static Run of(RunResult result) {
            return new Run(
                    result.outcome(),
                    Failure.of(result).stream().collect(ImmutableList.toImmutableList()),
                    ImmutableLongArray.copyOf(
                            Stream.of(ClientRequest.Outcome.values()).mapToLong(result::requests)),
                    result.outcome() == Status.VACUOUS
                            && result.verdicts().stream().anyMatch(verdict -> verdict.evaluated() == 0),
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
                batch -> executor.run(
                        scenario,
                        definition,
                        batch.stream().map(this::seed).collect(ImmutableList.toImmutableList()),
                        Run::of),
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
                        .filter(run -> run.outcome() == Status.VACUOUS)
                        .count(),
                ImmutableSortedMap.copyOf(failures.headMap(end)),
                Maps.toMap(
                        List.of(ClientRequest.Outcome.values()),
                        outcome -> runs.headMap(end).values().stream()
                                .mapToLong(run -> run.requests().get(outcome.ordinal()))
                                .sum()),
                runs.headMap(end).values().stream().filter(Run::isUntested).count(),
                RunWarnings.of(runs.headMap(end).values().stream().map(Run::warnings)),
                samples(runs.headMap(end), failures));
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
