package dsim.scenarios.live.report;

import com.google.common.collect.Iterables;
import dsim.document.Document;
import dsim.reports.figure.Figures;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.report.Circumstances;
import dsim.scenarios.run.report.RunReport;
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

    /// Adds the figures after the report's own.
    public Document addTo(Document report, RunResult run) {
        Document drawn = new RunReport(
                        run,
                        Circumstances.in(Circumstances.World.LIVE)
                                .charts(timeline, diagram.nodeNames(run))
                                .build())
                .document();
        return report.presented(
                plain -> plain.withMainFigures(Iterables.concat(Figures.of(report), Figures.of(drawn))));
    }
}
