package dsim.scenarios.browser;

import dsim.scenarios.model.Stop;
import dsim.scenarios.run.trail.TrailRecorder;
import dsim.trace.TraceEvent;
import java.time.Duration;

/// Tells the page what the simulator is doing, and which virtual time it has reached.
final class PageProgress implements TrailRecorder.Follower {

    /// The stages of the work. `live.js` has a sentence for each stage, in this order.
    private enum Stage {
        SIMULATING,
        REPEATING,
        COMPARING,
        REPORTING
    }

    /// The number of events between two reports of the progress.
    private static final int EVENTS = 1 << 13;

    private Stage stage;

    /// The end of the present simulation, or 0 if it is not known in advance.
    private long plannedNanos;

    private PageProgress(Stage stage, long plannedNanos) {
        this.stage = stage;
        this.plannedNanos = plannedNanos;
    }

    /// Follows the reader's run. If it goes on until its task is done, nobody knows its end.
    static PageProgress ofRun(Stop stop) {
        return new PageProgress(
                Stage.SIMULATING,
                stop.at()
                        .filter(end -> !stop.mayOutlast(end))
                        .map(Duration::toNanos)
                        .orElse(0L));
    }

    /// Follows the runs of the unchanged scenario.
    static PageProgress ofComparison() {
        return new PageProgress(Stage.COMPARING, 0);
    }

    @Override
    public void on(TraceEvent event) {
        if (event.index() % EVENTS == 0) {
            Exports.progress(stage.ordinal(), (double) event.timeNanos(), (double) plannedNanos);
        }
    }

    @Override
    public void onRepetition() {
        stage = Stage.REPEATING;
        plannedNanos = 0;
    }

    @Override
    public void onEndOfRun(long endNanos) {
        Exports.progress(Stage.REPORTING.ordinal(), 0, 0);
    }
}
