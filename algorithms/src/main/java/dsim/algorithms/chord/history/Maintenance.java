package dsim.algorithms.chord.history;

import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.check.Measurement;
import dsim.check.Metric;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;

/// `chord.maintenance`: messages that repair the ring, for each live node and second.
public final class Maintenance implements Metric {

    private long messages;
    private long live;
    private long sinceNanos;
    private double nodeSeconds;

    @Override
    public void on(TraceEvent event) {
        nodeSeconds += Numbers.inSeconds(live * (event.timeNanos() - sinceNanos));
        sinceNanos = event.timeNanos();
        switch (event.kind()) {
            case START -> live++;
            case CRASH -> live--;
            case SEND -> messages += event.subject() instanceof Envelope envelope && isRepair(envelope.body()) ? 1 : 0;
            default -> {}
        }
    }

    private static boolean isRepair(Body body) {
        return body instanceof Body.GetNeighbours || body instanceof Body.Neighbours || body instanceof Body.Notify;
    }

    @Override
    public Measurement measurement() {
        return nodeSeconds == 0 ? Measurement.NONE : Measurement.of(messages, messages / nodeSeconds);
    }
}
