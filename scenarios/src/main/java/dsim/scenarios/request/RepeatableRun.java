package dsim.scenarios.request;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Divergence;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.trace.TraceSink;
import java.util.Optional;

/// A run that gives the same events each time: a simulated scenario, or the replay of a saved run.
public interface RepeatableRun {

    /// The result of one execution.
    ///
    /// @param divergence the stored run, if the execution differs from it
    record Execution(RunResult result, Optional<Divergence> divergence) {}

    /// A scenario that is simulated anew.
    record Simulated(Scenario scenario, String definition) implements RepeatableRun {}

    Scenario scenario();

    /// The scenario as YAML, with all defaults.
    String definition();

    /// Whether the events are the recorded events of a live run.
    default boolean isLive() {
        return false;
    }

    /// Executes the run. Throws a `UsageException` if its record is invalid.
    default Execution execute(TraceSink... sinks) {
        return new Execution(new SimulatedRun(scenario(), sinks).explain(), Optional.empty());
    }
}
