package dsim.scenarios.run.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.check.Condition;
import dsim.check.Eventually;
import dsim.fault.FaultSchedule;
import dsim.scenarios.model.Check;
import dsim.scenarios.program.CheckKind;
import dsim.sim.Simulation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.function.Function;

/// A fault with `when` during a run. As a sink, it passes the events to its condition.
///
/// @param position of the fault in the schedule, from 0
/// @param fromNanos the time from which the condition receives events
record WaitingFault(int position, long lastingNanos, Condition condition, long fromNanos) implements TraceSink {

    /// The waiting faults of a schedule. A fault that waits for a line ignores the lines before its earliest time.
    static ImmutableList<WaitingFault> in(FaultSchedule schedule, Function<Check<?>, Condition> conditions) {
        ImmutableList.Builder<WaitingFault> waiting = ImmutableList.builder();
        for (int i = 0; i < schedule.entries().size(); i++) {
            FaultSchedule.Entry fault = schedule.entries().get(i);
            if (fault.when().isPresent() && fault.when().get() instanceof Check<?> check) {
                waiting.add(new WaitingFault(
                        i,
                        fault.lasting().orElse(Duration.ZERO).toNanos(),
                        conditions.apply(check),
                        CheckKind.of(check).readsLines() ? fault.at().toNanos() : 0));
            }
        }
        return waiting.build();
    }

    /// Adds the condition to a plan. When the fault begins, the given checks learn that the calm comes later.
    void addTo(Simulation.Builder plan, Iterable<Eventually> checks) {
        plan.sink(this)
                .when(position, condition, nanos -> checks.forEach(check -> check.postponeCalm(nanos + lastingNanos)));
    }

    @Override
    public void on(TraceEvent event) {
        if (event.timeNanos() >= fromNanos) {
            condition.on(event);
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return condition.kinds();
    }
}
