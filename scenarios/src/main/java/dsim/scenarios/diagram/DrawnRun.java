package dsim.scenarios.diagram;

import com.google.common.collect.ImmutableList;
import dsim.document.SpaceTime;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunTimeline;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.TraceSink;
import java.util.Optional;

/**
 * A finished run with its space-time diagram.
 *
 * @param report the report with charts and the diagram
 */
public record DrawnRun(RunResult result, SpaceTime diagram, RunReport report) {

    /** Runs a scenario in the simulator. */
    public static DrawnRun of(Scenario scenario, TraceSink... listeners) {
        RunTimeline timeline = new RunTimeline();
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().narrating(scenario);
        RunResult result = ScenarioRun.of(
                scenario,
                ImmutableList.<TraceSink>builder()
                        .add(timeline, recorder)
                        .add(listeners)
                        .build()
                        .toArray(TraceSink[]::new));
        SpaceTime diagram = recorder.diagram(result);
        return new DrawnRun(
                result, diagram, new RunReport(result).charts(timeline).diagram(Optional.of(diagram)));
    }
}
