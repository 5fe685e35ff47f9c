package dsim.scenarios.show.diagram;

import dsim.document.SpaceTime;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.report.RunTimeline;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Optional;

/// A finished run with its space-time diagram.
///
/// @param report the report with charts and the diagram
public record DrawnRun(RunResult result, SpaceTime diagram, RunReport report) {

    /// Runs a scenario in the simulator.
    public static DrawnRun of(Scenario scenario, TraceSink... listeners) {
        RunTimeline timeline = new RunTimeline();
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().narrating(scenario);
        SimulatedRun simulation = new SimulatedRun(scenario, timeline, recorder);
        List.of(listeners).forEach(simulation::listener);
        RunResult run = simulation.explain();
        SpaceTime diagram = recorder.diagram(run);
        return new DrawnRun(run, diagram, new RunReport(run).charts(timeline).diagram(Optional.of(diagram)));
    }
}
