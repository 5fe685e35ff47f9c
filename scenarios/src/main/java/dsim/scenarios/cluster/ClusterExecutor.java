package dsim.scenarios.cluster;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.study.RunExecutor;
import java.io.Serializable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Executes runs on a cluster. Batches wait there from the beginning, since a cluster may start machines only on demand. */
public final class ClusterExecutor implements RunExecutor {

    /** More than one, so that the next batch already waits when a processor becomes free. */
    private static final int BATCHES_PER_PROCESSOR = 3;

    private static final int BATCHES_MAX = 1024;

    /** What is lost with a machine, and what the cluster spends on a batch, are both small compared to this. */
    private static final int RUNS_MAX = 1000;

    private final Cluster cluster;
    private final BooleanSupplier isOver;
    private final AtomicLong finished = new AtomicLong();

    /**
     * Creates an executor.
     *
     * @param isOver whether the cluster was closed before the runs had finished
     */
    public ClusterExecutor(Cluster cluster, BooleanSupplier isOver) {
        this.cluster = cluster;
        this.isOver = isOver;
    }

    /** Whether the cluster has not given this program a processor yet. */
    public boolean isWaiting() {
        return finished.get() == 0 && cluster.processors() == 0;
    }

    @Override
    public int jobs() {
        return Math.min(BATCHES_MAX, BATCHES_PER_PROCESSOR * Math.max(1, cluster.processors()));
    }

    /** Batches grow with the runs done, so that the first machine leaves work for those that join later. */
    @Override
    public int batchMax() {
        return (int) Math.min(RUNS_MAX, 1 + finished.get() / jobs());
    }

    @Override
    public <R extends Serializable> ImmutableList<R> run(
            Scenario scenario, String definition, ImmutableList<Seed> seeds, Trial<R> trial) {
        RunBatch<R> batch = RunBatch.of(scenario, definition, seeds, trial);
        try {
            ImmutableList<R> extracts = batch.extracts(cluster.execute(batch));
            finished.addAndGet(extracts.size());
            return extracts;
        } catch (ClusterException e) {
            if (isOver.getAsBoolean()) {
                return ImmutableList.of();
            }
            throw e;
        }
    }

    @Override
    public void close() {
        cluster.close();
    }
}
