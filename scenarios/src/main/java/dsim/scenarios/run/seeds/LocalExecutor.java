package dsim.scenarios.run.seeds;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.trace.TraceSink;
import java.io.Serializable;
import java.util.Optional;

/// Executes runs in this process.
///
/// @param jobs the number of parallel runs
/// @param events receives all events of all runs, from several threads; it may stop a run by throwing a
///     [dsim.scenarios.run.RunStoppedException]
public record LocalExecutor(int jobs, TraceSink events) implements RunExecutor {

    /// Each run is available as soon as it has finished.
    @Override
    public int batchMax() {
        return 1;
    }

    @Override
    public <R extends Serializable> ImmutableList<R> run(
            Scenario scenario, String definition, ImmutableList<Seed> seeds, Trial<R> trial) {
        ImmutableList.Builder<R> extracts = ImmutableList.builder();
        for (Seed seed : seeds) {
            Optional<R> extract = trial.run(scenario.withSeed(seed), events);
            if (extract.isEmpty()) {
                break;
            }
            extracts.add(extract.get());
        }
        return extracts.build();
    }
}
