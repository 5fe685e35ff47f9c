package dsim.algorithms.gossip.history;

import dsim.algorithms.gossip.protocol.GossipMessage;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.check.MessageCounts;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.ArrayList;
import java.util.List;

/** What a test wants to know of a run: its observations, with their times, and how many messages of each type were sent. */
final class RecordedEvents implements TraceSink {

    private final MessageCounts counts = new MessageCounts();
    private final List<TraceEvent> observations = new ArrayList<>();

    @Override
    public void on(TraceEvent event) {
        counts.on(event);
        if (event.kind() == TraceEvent.Kind.OBSERVATION) {
            observations.add(event.copy());
        }
    }

    /** The events with observations of a type, in order. */
    List<TraceEvent> observations(Class<? extends GossipObservation> kind) {
        return observations.stream()
                .filter(event -> kind.isInstance(event.subject()))
                .toList();
    }

    /** How many messages of a type were sent. */
    long sent(Class<? extends GossipMessage> type) {
        return Math.round(counts.sentByType().parts().getOrDefault(type.getSimpleName(), 0.0));
    }
}
