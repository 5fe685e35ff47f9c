package dsim.scenarios.live.report;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.RunTimeline;
import dsim.scenarios.show.diagram.LiveMessages;
import dsim.scenarios.show.diagram.SpaceTimeRecorder;
import dsim.trace.TraceSink;
import java.util.List;

/// Gives a live run or its replay the figures of a simulated run. Only `--svg` shows them.
public final class LiveFigures {

    private final RunTimeline timeline = new RunTimeline();

    /// Learns the names of other programs, as the diagram of a page does.
    private final SpaceTimeRecorder diagram = SpaceTimeRecorder.live();

    public List<TraceSink> listeners(Scenario scenario) {
        return List.of(LiveMessages.feeding(scenario, timeline), diagram.narrating(scenario));
    }

    /// Gives a report the observations of the finished run.
    public void addTo(Circumstances.Builder report, RunResult run) {
        report.charts(timeline, diagram.namesOfOthers(run));
    }
}
