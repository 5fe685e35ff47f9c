package dsim.scenarios.hunt.explore;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterators;
import com.google.common.collect.Sets;
import dsim.check.Verdict;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.seeds.WorkerPool;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/// Tries the runs with 0, 1, 2, ... deviations until one fails: iterative deepening, which stores neither runs nor
/// states. The calling thread walks the tree, and workers run its leaves. Results count in the order of the walk,
/// whatever the number of workers.
public final class Search {

    private static final int BATCH = 32;

    /// The runs with the same number of deviations.
    ///
    /// @param undecided how many of them passed although a check was never decided
    /// @param vacuous how many of the others had a fault without an effect
    public record Level(int deviations, long runs, long undecided, long vacuous) {

        private Level plus(Run run) {
            return new Level(
                    deviations,
                    runs + 1,
                    undecided + (run.isUndecided() ? 1 : 0),
                    vacuous + (run.outcome() == Status.VACUOUS && !run.isUndecided() ? 1 : 0));
        }
    }

    /// A scenario that fails with a seed.
    public record Found(ScenarioDraft draft, Seed seed) {}

    /// The result of a search.
    ///
    /// @param levels by their number of deviations; the last has no runs if the tree ends above it
    /// @param isComplete whether all runs of the last level have passed; the runs of earlier levels always have
    public record Result(
            ImmutableList<Seed> seeds, ImmutableList<Level> levels, boolean isComplete, Optional<Found> found) {}

    private record Run(Branch branch, Status outcome, boolean isUndecided) {}

    private record Batch(long index, List<Branch> branches) {}

    private final Exploration exploration;
    private final ImmutableList<Seed> seeds;
    private final BooleanSupplier isOver;
    private volatile boolean isStopped;
    private Level level = new Level(0, 0, 0, 0);
    private Optional<Found> found = Optional.empty();
    private long batchesBegun;
    private long batchesCounted;

    /// Prepares a single search.
    ///
    /// @param seeds each has its own base run
    /// @param isOver whether to end early; called from several threads
    public Search(Exploration exploration, ImmutableList<Seed> seeds, BooleanSupplier isOver) {
        this.exploration = exploration;
        this.seeds = seeds;
        this.isOver = isOver;
    }

    /// Searches.
    ///
    /// @param bound the most deviations of a run
    /// @param progress receives the current level as it grows
    /// @throws UnexplorableException if the base run offers no deviation or too many, or does not repeat
    public Result run(int bound, int jobs, Consumer<Level> progress) {
        requireRepeatable();
        List<Level> levels = new ArrayList<>();
        do {
            level = new Level(levels.size(), 0, 0, 0);
            searchLevel(jobs, progress);
            levels.add(level);
        } while (goesOn() && level.runs() > 0 && level.deviations() < bound);
        if (goesOn() && level.deviations() == 1 && level.runs() == 0) {
            throw exploration.wrongWindow("the window offers no deviation of the kinds "
                    + exploration.bounds().kinds() + ". Change this line, --window or --faults.");
        }
        return new Result(seeds, ImmutableList.copyOf(levels), goesOn(), found);
    }

    /// A deviation is placed in the run of its parent, so that run has to be the same each time.
    private void requireRepeatable() {
        Branch base = exploration.root(seeds.getFirst());
        Optional<String> first = evaluate(base, new StopCheck()).map(RunResult::digest);
        Optional<String> second = evaluate(base, new StopCheck()).map(RunResult::digest);
        if (second.isPresent() && !second.equals(first)) {
            throw exploration.wrongNodes("two runs with the same seed differ. Remove static state, real clocks and"
                    + " unseeded random numbers from the code of these nodes.");
        }
    }

    private boolean goesOn() {
        return !isStopped && found.isEmpty();
    }

    private void searchLevel(int jobs, Consumer<Level> progress) {
        Iterator<List<Branch>> batches = Iterators.partition(
                branches(level.deviations()), exploration.written().hasPrograms() ? 1 : BATCH);
        Map<Long, List<Run>> finished = new TreeMap<>();
        WorkerPool.<Batch, List<Run>>work(
                jobs,
                () -> goesOn() && batches.hasNext()
                        ? Optional.of(new Batch(batchesBegun++, batches.next()))
                        : Optional.empty(),
                this::check,
                (batch, runs) -> {
                    finished.put(batch.index(), runs);
                    while (finished.containsKey(batchesCounted)) {
                        Objects.requireNonNull(finished.remove(batchesCounted++))
                                .forEach(this::count);
                    }
                    progress.accept(level);
                });
    }

    /// The runs with a number of deviations, depth first. Their ancestors run again as they are needed.
    Iterator<Branch> branches(int deviations) {
        return deviations == 0
                ? Iterators.transform(seeds.iterator(), exploration::root)
                : Iterators.concat(Iterators.transform(branches(deviations - 1), this::children));
    }

    private Iterator<Branch> children(Branch parent) {
        Choices choices = new Choices(exploration, parent);
        return evaluate(parent, choices, new StopCheck()).isPresent()
                ? choices.children()
                : Collections.emptyIterator();
    }

    /// Runs a batch up to its first failure.
    private List<Run> check(Batch batch) {
        List<Run> runs = new ArrayList<>();
        for (Branch branch : batch.branches()) {
            Optional<RunResult> result = evaluate(branch, new StopCheck());
            result.ifPresent(ended -> runs.add(new Run(branch, ended.outcome(), isUndecided(ended))));
            if (result.isEmpty() || result.get().outcome() == Status.FAIL) {
                break;
            }
        }
        return runs;
    }

    private static boolean isUndecided(RunResult result) {
        return result.outcome() != Status.FAIL && result.verdicts().stream().anyMatch(Verdict::isVacuous);
    }

    private void count(Run run) {
        if (found.isEmpty()) {
            level = level.plus(run);
            if (run.outcome() == Status.FAIL) {
                found = Optional.of(new Found(
                        exploration.draftOf(run.branch()), run.branch().base().seed()));
            }
        }
    }

    /// The result of a run; empty if the search is stopped.
    private Optional<RunResult> evaluate(Branch branch, TraceSink... sinks) {
        if (stops()) {
            return Optional.empty();
        }
        RunResult result = ScenarioRun.evaluate(branch.scenario(), sinks);
        return isStopped ? Optional.empty() : Optional.of(result);
    }

    private boolean stops() {
        if (isOver.getAsBoolean()) {
            isStopped = true;
        }
        return isStopped;
    }

    /// Ends a long run when the search is over.
    private final class StopCheck implements TraceSink {

        private static final int EVERY = 128;
        private static final ImmutableSet<TraceEvent.Kind> KINDS =
                Sets.immutableEnumSet(TraceEvent.Kind.DELIVER, TraceEvent.Kind.TIMER);

        private int inputs;

        @Override
        public void on(TraceEvent event) {
            if (KINDS.contains(event.kind()) && ++inputs % EVERY == 0 && stops()) {
                throw new RunStoppedException("the search is over");
            }
        }

        @Override
        public ImmutableSet<TraceEvent.Kind> kinds() {
            return KINDS;
        }
    }
}
