package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleEnded;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.CycleFound;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.TraceEvent;

/** Number of reported cycles; its parts say how many of them ended, and why. */
public final class OpportunityCount implements Metric {

    private long found;
    private long stale;
    private long past;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            if (event.subject() instanceof CycleFound) {
                found++;
            } else if (event.subject() instanceof CycleEnded over) {
                stale += over.isStale() ? 1 : 0;
                past += over.isStale() ? 0 : 1;
            }
        }
    }

    @Override
    public Measurement measurement() {
        return Measurement.of(
                1, (double) found, ImmutableMap.of("found", (double) found, "stale", (double) stale, "past", (double)
                        past));
    }
}
