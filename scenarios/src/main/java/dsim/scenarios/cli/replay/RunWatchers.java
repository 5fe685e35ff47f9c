package dsim.scenarios.cli.replay;

import com.google.common.collect.Lists;
import dsim.document.SpaceTime;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.EventCountLine;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.option.DebugOption;
import dsim.scenarios.cli.option.NarrationOptions;
import dsim.scenarios.cli.option.ReportOptions;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.hunt.cause.Investigation;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.Debugger;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.record.RunPlan;
import dsim.scenarios.run.report.RunTimeline;
import dsim.scenarios.show.diagram.SpaceTimeRecorder;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The listeners that `run` and `replay` attach to a run: the handler of Ctrl-C, the line of progress, and the
/// recorders for the requested charts and page. After Ctrl-C, closing the watchers lets the process exit.
public final class RunWatchers implements AutoCloseable {

    private final Console console;
    private final NarrationOptions story;
    private final Scenario scenario;
    private final Interruption interruption;
    private final EventCountLine progress;
    private final RunTimeline timeline = new RunTimeline();
    private final Optional<SpaceTimeRecorder> page;
    private final List<TraceSink> listeners = new ArrayList<>();
    private Optional<Debugger> debugger = Optional.empty();

    /// Creates the watchers that the options ask for.
    ///
    /// @param isLive whether the events are the recorded events of a live run
    public RunWatchers(
            Console console, ReportOptions files, NarrationOptions story, Scenario scenario, boolean isLive) {
        this.console = console;
        this.story = story;
        this.scenario = scenario;
        this.page = files.pageRecorder(scenario, isLive);
        this.progress = new EventCountLine(console);
        this.interruption = new Interruption(console);
        page.ifPresent(listeners::add);
        if (files.isAsked() || files.isJson()) {
            listeners.add(timeline);
        }
    }

    /// Adds a listener, such as a narration or a log.
    public void add(TraceSink listener) {
        listeners.add(listener);
    }

    /// Lets a debugger attach to a program of the run, if the option is given.
    public void debug(DebugOption option) {
        debugger = option.open(console, scenario, interruption);
    }

    /// Returns all listeners. The handler of Ctrl-C comes after the logs, so that they contain the last event.
    List<TraceSink> listeners() {
        List<TraceSink> all = Lists.newArrayList(listeners);
        all.add(interruption);
        all.add(progress);
        return all;
    }

    /// Prepares a simulation of the scenario with all watchers. It blames no fault for a failure.
    public SimulatedRun newRun() {
        SimulatedRun run = new SimulatedRun(scenario, listeners().toArray(TraceSink[]::new));
        debugger.ifPresent(run::debugWith);
        return run.findCausesWith((_, _) -> Optional.empty());
    }

    /// Like [#newRun], for a run that also searches for the causes of a failure.
    ///
    /// @param reading the whole scenario, which `plan` may cut short
    public SimulatedRun newInvestigatedRun(RunPlan plan, ParseResult reading) {
        Optional<Scenario> whole = plan.until().map(_ -> reading.orThrow());
        return newRun().findCausesWith(new Investigation(console.algorithms(), whole));
    }

    /// Clears the line of progress. Call this before you print.
    public void endProgress() {
        progress.close();
    }

    public Interruption interruption() {
        return interruption;
    }

    public RunTimeline timeline() {
        return timeline;
    }

    boolean hasPage() {
        return page.isPresent();
    }

    /// Returns the player of the page, with the messages that were recorded; empty if no page is requested.
    Optional<SpaceTime> player(RunResult run) {
        return page.map(recorded -> story.selectIn(recorded.diagram(run), scenario));
    }

    /// Like [#player], but repeats a very long simulation, to record the time around its failure in full.
    public Optional<SpaceTime> detailedPlayer(RunResult run) {
        return page.map(recorded -> story.selectIn(recorded.diagram(run, this::repeat), scenario));
    }

    private void repeat(TraceSink recorder) {
        try (EventCountLine ofRepetition = new EventCountLine(console)) {
            ofRepetition.onRepetition();
            ScenarioRun.evaluate(scenario, recorder, interruption, ofRepetition);
        }
    }

    @Override
    public void close() {
        try (interruption) {
            progress.close();
        }
    }
}
