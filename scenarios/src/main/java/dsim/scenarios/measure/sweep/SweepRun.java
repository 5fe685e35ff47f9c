package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.random.Seed;
import dsim.reports.stats.StopRule;
import dsim.reports.stats.Summary;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.run.seeds.PinnedFiles;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.seeds.RunExecutor;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.run.seeds.WorkerPool;
import dsim.scenarios.storage.Journal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/// Executes a sweep.
public final class SweepRun {

    private final SweepPlan plan;
    private final RunExecutor executor;
    private final Journal journal;
    private final Watch watch;
    private final List<PointProgress> points = new ArrayList<>();
    private long begun;

    private SweepRun(SweepPlan plan, RunExecutor executor, Journal journal, Watch watch) {
        this.plan = plan;
        this.executor = executor;
        this.journal = journal;
        this.watch = watch;
        plan.points().forEach(point -> points.add(new PointProgress(point)));
    }

    /// Observes and interrupts a sweep.
    ///
    /// @param isOver whether to start no more runs
    /// @param run called after each run, including those found in the journal
    public record Watch(BooleanSupplier isOver, Runnable run) {}

    /// Executes the runs that the journal does not hold yet.
    ///
    /// @param executor does not affect the result
    /// @throws UncheckedIOException if the journal cannot be written
    public static SweepResult of(SweepPlan plan, RunExecutor executor, Journal journal, Watch watch) {
        SweepRun sweep = new SweepRun(plan, executor, journal, watch);
        WorkerPool.work(executor::jobs, sweep::next, sweep::run, sweep::onFinished);
        return sweep.result();
    }

    private final class PointProgress {

        private final SweepPoint point;
        private final PinnedFiles files;
        private final String key;

        /// Finished runs by the index of their seed; there may be gaps.
        private final SortedMap<Long, RunSummary> runs = new TreeMap<>();

        private long begun;
        private long wanted = plan.seeds().size();

        /// The number of finished runs before the first gap.
        private long ready;

        private final List<Double> values = new ArrayList<>();

        /// The number of values at the next check of the stopping rule. It grows, so that the checks take linear time.
        private long nextCheck = 2;

        PointProgress(SweepPoint point) {
            this.point = point;
            this.files = PinnedFiles.of(point.scenario());
            this.key = point.keyIn(journal);
        }

        void put(long index, RunSummary note) {
            runs.put(index, note);
            RunSummary next = runs.get(ready);
            while (next != null && ready < wanted) {
                ready++;
                if (plan.target().isPresent()) {
                    checkTarget(plan.target().get(), next);
                }
                next = runs.get(ready);
            }
        }

        /// Checks the stopping rule in the order of the seeds, so that parallel runs do not change where it stops.
        private void checkTarget(SweepPlan.Target target, RunSummary note) {
            point.value(note, target.metric()).ifPresent(values::add);
            if (values.size() >= nextCheck) {
                nextCheck = values.size() + 1L + values.size() / 20;
                double[] all = values.stream().mapToDouble(Double::doubleValue).toArray();
                if (target.rule().stopsAfter(all.length, point.mean(target.metric(), Summary.of(all)))) {
                    wanted = ready;
                }
            }
        }

        ImmutableList<RunSummary> wanted() {
            return ImmutableList.copyOf(runs.headMap(wanted).values());
        }
    }

    /// Pending runs of one point, by the indexes of their seeds.
    private record Batch(PointProgress progress, ImmutableList<Long> indexes) {}

    private Optional<Batch> next() {
        for (int i = 0; i < points.size() && !watch.isOver().getAsBoolean(); i++) {
            PointProgress progress = points.get(i);
            ImmutableList<Long> indexes = next(progress);
            if (!indexes.isEmpty()) {
                return Optional.of(new Batch(progress, indexes));
            }
        }
        return Optional.empty();
    }

    private ImmutableList<Long> next(PointProgress progress) {
        List<Long> indexes = new ArrayList<>();
        long size = batchSize(progress);
        while (progress.begun < progress.wanted && indexes.size() < size) {
            long index = progress.begun++;
            begun++;
            Optional<RunSummary> kept = journal.find(progress.key, plan.seeds().get(index));
            if (kept.isPresent()) {
                progress.put(index, kept.get());
                watch.run().run();
            } else {
                indexes.add(index);
            }
        }
        return ImmutableList.copyOf(indexes);
    }

    /// With a stopping rule, a point may need few of its runs.
    private long batchSize(PointProgress progress) {
        long useful = plan.target().isPresent() ? Math.max(StopRule.RUNS_MIN, progress.ready) : Long.MAX_VALUE;
        return Math.min(useful, executor.batchSize(plan.runs() - begun));
    }

    private ImmutableList<RunSummary> run(Batch batch) {
        SweepPoint point = batch.progress().point;
        ImmutableList<Seed> seeds =
                batch.indexes().stream().map(plan.seeds()::get).collect(ImmutableList.toImmutableList());
        PlannedFaultsOnly alone = point.alone();
        PinnedFiles files = batch.progress().files;
        RunExecutor.Trial<RunSummary> summary = (scenario, events) -> Judgement.of(
                        scenario,
                        files,
                        new SimulatedRun(scenario, events).evaluate(),
                        alone,
                        planned -> new SimulatedRun(planned, events).evaluate())
                .map(RunSummary::of);
        return executor.run(point.scenario(), point.definition(), seeds, summary);
    }

    private void onFinished(Batch batch, ImmutableList<RunSummary> finished) {
        if (watch.isOver().getAsBoolean() && batch.progress().point.scenario().hasPrograms()) {
            return; // Ctrl-C also reaches the programs and checkers, and may have changed these results
        }
        for (int i = 0; i < finished.size(); i++) {
            try {
                journal.keep(batch.progress().key, finished.get(i), ImmutableMap.of());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
            batch.progress().put(batch.indexes().get(i), finished.get(i));
            watch.run().run();
        }
    }

    private SweepResult result() {
        return new SweepResult(
                plan,
                points.stream().map(PointProgress::wanted).collect(ImmutableList.toImmutableList()),
                points.stream().allMatch(progress -> progress.ready >= progress.wanted));
    }
}
