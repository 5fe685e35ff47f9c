package dsim.scenarios.study;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import java.io.Serializable;
import java.util.function.Function;

/** Executes many runs, in this process or on other machines. The results do not depend on where. */
public interface RunExecutor extends AutoCloseable {

    /** Extracts from the result of a run what a study needs. Other processes receive it by serialization. */
    interface Extract<R extends Serializable> extends Function<RunResult, R>, Serializable {}

    /** The number of batches to execute at a time. It changes as machines come and go. */
    int jobs();

    /** The maximum number of runs in a batch. */
    int batchMax();

    /**
     * The number of runs in the next batch. It shrinks towards the end, so that all batches end at about the same time (guided
     * self-scheduling).
     *
     * @param left the number of runs that are not in a batch yet
     */
    default long batchSize(long left) {
        return Math.max(1, Math.min(batchMax(), left / (2L * jobs())));
    }

    /**
     * Runs a scenario with some seeds. Called from several threads.
     *
     * @param definition the resolved scenario as YAML
     * @return the extracts, in the order of the seeds; the last ones are missing if the batch was interrupted
     */
    <R extends Serializable> ImmutableList<R> run(
            Scenario scenario, String definition, ImmutableList<Seed> seeds, Extract<R> extract);

    @Override
    default void close() {}
}
