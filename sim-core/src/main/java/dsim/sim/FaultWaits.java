package dsim.sim;

import com.google.common.collect.ImmutableSet;
import dsim.fault.FaultSchedule;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Wakes the faults that wait for a sent message or for the holder of a role. It has to receive each event after the
/// roles.
final class FaultWaits implements TraceSink {

    private record Wait(int fault, Predicate<TraceEvent> isOver, Runnable retry) {}

    private final List<Wait> waits = new ArrayList<>();
    private final ImmutableSet<TraceEvent.Kind> kinds;

    FaultWaits(FaultSchedule schedule) {
        if (schedule.entries().stream().anyMatch(FaultSchedule.Entry::isRandom)) {
            kinds = ImmutableSet.copyOf(TraceEvent.Kind.values()); // any event may change a role
        } else if (schedule.entries().stream()
                .anyMatch(fault -> !fault.waitForSend().isZero())) {
            kinds = ImmutableSet.of(TraceEvent.Kind.SEND);
        } else {
            kinds = ImmutableSet.of();
        }
    }

    /// Calls `retry` once, during the step whose event ends the wait of the fault at this position in the schedule.
    void add(int fault, Predicate<TraceEvent> isOver, Runnable retry) {
        waits.add(new Wait(fault, isOver, retry));
    }

    void remove(int fault) {
        waits.removeIf(wait -> wait.fault() == fault);
    }

    @Override
    public void on(TraceEvent event) {
        for (int i = waits.size() - 1; i >= 0; i--) {
            if (waits.get(i).isOver().test(event)) {
                waits.remove(i).retry().run();
            }
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return kinds;
    }

    @Override
    public boolean readsSizes() {
        return false;
    }
}
