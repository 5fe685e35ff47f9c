package dsim.scenarios.show.diagram;

import dsim.document.Command;
import dsim.document.SpaceTime;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.report.RunTimeline;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Optional;

/// A finished run with its space-time diagram.
///
/// @param timeline the observations behind its charts
public record DrawnRun(RunResult result, SpaceTime diagram, RunTimeline timeline) {

    /// Runs a scenario in the simulator. The listeners learn of the [end][TraceSink#onEndOfRun] before the diagram is
    /// drawn, which can take long.
    public static DrawnRun of(Scenario scenario, TraceSink... listeners) {
        RunTimeline timeline = new RunTimeline();
        SpaceTimeRecorder recorder = SpaceTimeRecorder.simulated().narrating(scenario);
        SimulatedRun simulation = new SimulatedRun(scenario, timeline, recorder);
        List.of(listeners).forEach(simulation::listener);
        RunResult run = simulation.explain();
        List.of(listeners).forEach(listener -> listener.onEndOfRun(run.virtualNanos()));
        return new DrawnRun(run, recorder.diagram(run), timeline);
    }

    /// The circumstances of a report with the charts and the diagram.
    public Circumstances.Builder circumstances() {
        return Circumstances.simulated().charts(timeline).diagram(Optional.of(diagram));
    }

    /// The report with the charts and the diagram, and with some commands to run next.
    public RunReport report(Command... next) {
        Circumstances.Builder all = circumstances();
        List.of(next).forEach(all::next);
        return new RunReport(result, all.build());
    }
}
