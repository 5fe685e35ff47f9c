package dsim.algorithms.clocks.report;

import dsim.algorithm.local.NodeResult;
import dsim.algorithms.clocks.protocol.ClockObservation;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.List;

/// How a node has corrected its clock.
public final class ClockResult implements NodeResult {

    private boolean hasClock;
    private long corrections;
    private Duration total = Duration.ZERO;

    @Override
    public void on(TraceEvent event) {
        hasClock |= event.subject() instanceof ClockObservation;
        if (event.subject() instanceof ClockObservation.Corrected corrected) {
            corrections++;
            total = total.plus(corrected.by());
        }
    }

    @Override
    public List<String> clauses() {
        if (corrections == 0) {
            return hasClock ? List.of("has not changed its clock") : List.of();
        }
        double seconds = total.getSeconds() + total.getNano() / 1e9;
        return List.of("has corrected its clock by " + (total.isNegative() ? "" : "+") + Numbers.fixed(seconds, 3)
                + " s" + (corrections == 1 ? "" : " in total, in " + Numbers.counted(corrections, "step")));
    }
}
