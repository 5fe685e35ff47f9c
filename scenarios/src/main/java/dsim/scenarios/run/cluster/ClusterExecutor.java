package dsim.scenarios.run.cluster;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.process.Directories;
import dsim.scenarios.program.process.RunState;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.seeds.RunExecutor;
import dsim.sim.socket.ProgramException;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.io.Serializable;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/// Executes runs on a cluster. Batches wait there from the beginning, since a cluster may start machines only on
/// demand.
public final class ClusterExecutor implements RunExecutor {

    /// More than one, so that the next batch already waits when a processor becomes free.
    private static final int BATCHES_PER_PROCESSOR = 3;

    private static final int BATCHES_MAX = 1024;

    /// The largest batch. It keeps both the overhead of a batch and the work that is lost with a machine small.
    private static final int RUNS_MAX = 1000;

    /// A run of programs takes up to many seconds.
    private static final int PROGRAM_RUNS_MAX = 4;

    private final Cluster cluster;
    private final Path directory;
    private final BooleanSupplier isOver;
    private final AtomicLong finished = new AtomicLong();
    private final Confirmation confirmation = new Confirmation(this::stopIfOver);

    /// The archives that were sent, by the definitions of their scenarios.
    private final Map<String, ProgramArchive> archives = new HashMap<>();

    /// Has their files, once there are any.
    private volatile Optional<Path> folder = Optional.empty();

    /// Creates an executor.
    ///
    /// @param directory the one from which the paths of scenarios start
    /// @param isOver whether the cluster was closed before the runs had finished
    public ClusterExecutor(Cluster cluster, Path directory, BooleanSupplier isOver) {
        this.directory = directory;
        this.cluster = cluster;
        this.isOver = isOver;
    }

    /// Whether the cluster has not given this program a processor yet.
    public boolean isWaiting() {
        return finished.get() == 0 && cluster.processors() == 0;
    }

    @Override
    public int jobs() {
        return Math.min(BATCHES_MAX, BATCHES_PER_PROCESSOR * Math.max(1, cluster.processors()));
    }

    /// Batches grow with the runs done, so that the first machine leaves work for those that join later.
    @Override
    public int batchMax() {
        return (int) Math.min(folder.isPresent() ? PROGRAM_RUNS_MAX : RUNS_MAX, 1 + finished.get() / jobs());
    }

    @Override
    public <R extends Serializable> ImmutableList<R> run(
            Scenario scenario, String definition, ImmutableList<Seed> seeds, Trial<R> trial) {
        try {
            Optional<ProgramArchive> programs =
                    scenario.hasPrograms() ? Optional.of(sent(scenario, definition)) : Optional.empty();
            RunBatch<R> batch = RunBatch.of(scenario, definition, programs, seeds, trial);
            ImmutableList<R> extracts = batch.extracts(cluster.execute(batch));
            finished.addAndGet(extracts.size());
            for (int i = 0; i < extracts.size(); i++) {
                if (extracts.get(i) instanceof JudgedRun run
                        && !confirmation.accepts(scenario.withSeed(seeds.get(i)), trial, run)) {
                    return extracts.subList(0, i);
                }
            }
            return extracts;
        } catch (ClusterException e) {
            if (isOver.getAsBoolean()) {
                return ImmutableList.of();
            }
            throw e;
        }
    }

    private void stopIfOver(TraceEvent event) {
        if (isOver.getAsBoolean()) {
            throw new RunStoppedException("interrupted");
        }
    }

    /// Sends the files of a scenario's programs, unless the cluster has them.
    private synchronized ProgramArchive sent(Scenario scenario, String definition) {
        ProgramArchive archive = archives.get(definition);
        if (archive == null) {
            try {
                if (folder.isEmpty()) {
                    folder = Optional.of(Files.createTempDirectory("dsim-cluster-"));
                }
                archive = ProgramArchive.pack(scenario, directory, folder.get());
            } catch (IOException e) {
                throw new ProgramException("the files of the programs cannot be sent: " + e.getMessage(), e);
            }
            if (archives.values().stream().map(ProgramArchive::name).noneMatch(archive.name()::equals)) {
                requireHashedFiles(scenario);
                cluster.send(folder.get().resolve(archive.name()));
            }
            archives.put(definition, archive);
        }
        return archive;
    }

    /// On a worker, a program would just miss a file that was not sent, and give another result. So one run is made
    /// here.
    private void requireHashedFiles(Scenario scenario) {
        RunResult result = ScenarioRun.evaluate(scenario, this::stopIfOver);
        if (result.metrics().containsKey(RunState.UNHASHED)) {
            throw new ProgramException("--on sends only the files that a record hashes, and the programs read others,"
                    + " which 'run' names in a warning. Name them in the command line of their group");
        }
    }

    @Override
    public void close() {
        cluster.close();
        folder.ifPresent(Directories::remove);
    }
}
