package dsim.scenarios.hunt.cause;

import dsim.document.Status;
import dsim.network.Latency;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.trail.Causes;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Optional;

/// Lets a run [search for its causes][CauseSearch].
///
/// @param planned the whole scenario, if the user has chosen an earlier end. That end is then a suspect too.
public record Investigation(AlgorithmRegistry registry, Optional<Scenario> planned)
        implements SimulatedRun.CauseFinder {

    @Override
    public Optional<Causes> causesOf(RunResult run, List<? extends TraceSink> listeners) {
        return Symptom.of(run)
                .map(symptom -> new CauseSearch(run, symptom, listeners)
                        .causes(shippedLatency(run.scenario().name()), planned));
    }

    private Optional<Latency> shippedLatency(String name) {
        if (!registry.scenarios().has(name)) {
            return Optional.empty();
        }
        ParseResult shipped = new ScenarioReader(registry).read(name + ".yaml", registry.scenarios(), Overrides.none());
        return shipped.scenario().map(scenario -> scenario.network().base().latency());
    }

    /// Whether the run has failed, and has suspects that only `hunt` can sort out.
    public static boolean needsHunt(RunResult run) {
        return run.outcome() == Status.FAIL
                && run.causes()
                        .filter(found ->
                                found.enough().isEmpty() && !found.others().isEmpty())
                        .isPresent();
    }
}
