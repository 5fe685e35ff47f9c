package dsim.algorithms.arbitrage.history;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.arbitrage.protocol.ArbitrageObservation.QuotesReceived;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;

/// Number of received quotes that took effect; its parts count the others by reason.
public final class QuoteCount implements Metric, MessageSink {

    /// The reason of hosts for dropping bytes that are no message.
    private static final String MALFORMED = "malformed";

    private long datagrams;
    private long inForce;
    private long stale;
    private long outOfOrder;
    private long malformed;
    private long malformedDatagrams;

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.OBSERVATION && event.subject() instanceof QuotesReceived heard) {
            datagrams++;
            inForce += heard.inForce();
            stale += heard.stale();
            outOfOrder += heard.outOfOrder();
            malformed += heard.malformed() + heard.tooMany();
        } else if (event.kind() == TraceEvent.Kind.DROP && event.reason().equals(MALFORMED)) {
            malformedDatagrams++;
        }
    }

    /// Whether quotes have arrived, but none in time.
    public boolean areAllStale() {
        return stale > 0 && inForce == 0;
    }

    @Override
    public Measurement measurement() {
        return Measurement.of(
                datagrams,
                (double) inForce,
                ImmutableMap.of(
                        "datagrams", (double) datagrams,
                        "in-force", (double) inForce,
                        "stale", (double) stale,
                        "out-of-order", (double) outOfOrder,
                        "malformed", (double) malformed,
                        "malformed-datagrams", (double) malformedDatagrams));
    }
}
