package dsim.scenarios.grade;

import com.google.common.base.Stopwatch;
import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.scenarios.program.StepListener;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.schema.Quantity;
import dsim.sim.socket.ProgramException;
import dsim.trace.TraceEvent;
import java.time.Duration;

/** Stops a run that takes too much real time, so that one student does not hold up the class. */
final class TimeLimit implements StepListener {

    private final Stopwatch watch;
    private final Duration limit;
    private boolean isExceeded;

    TimeLimit(Ticker clock, Duration limit) {
        this.watch = Stopwatch.createStarted(clock);
        this.limit = limit;
    }

    @Override
    public void onStep(Address node, boolean hasDeadline) {
        if (watch.elapsed().compareTo(limit) > 0) {
            isExceeded = true;
            throw new RunStoppedException("out of time");
        }
    }

    @Override
    public void on(TraceEvent event) {}

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of();
    }

    /**
     * Reports a stopped run.
     *
     * @throws ProgramException if the limit was exceeded
     */
    void check(RunResult result) {
        if (isExceeded) {
            throw new ProgramException("seed " + result.scenario().seed() + " had reached only "
                    + RunReport.time(result.virtualNanos()) + " after " + Quantity.DURATION.text(limit.toNanos())
                    + " of real time; --for allows more");
        }
    }
}
