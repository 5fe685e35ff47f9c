package dsim.algorithms.raft;

import dsim.actor.Address;
import dsim.algorithms.raft.RaftMessage.AppendEntries;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Adds to a narration whom a node follows, if the leader runs in another process and so cannot tell of its election. */
final class RemoteLeaders implements Function<TraceEvent, Optional<String>> {

    private final Function<TraceEvent, Optional<String>> narration;

    /** For each node of this process, the lowest term whose leader would be news. */
    private final Map<Address, Long> nextTerms = new HashMap<>();

    RemoteLeaders(Function<TraceEvent, Optional<String>> narration) {
        this.narration = narration;
    }

    @Override
    public Optional<String> apply(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.START) {
            nextTerms.putIfAbsent(event.node(), 0L);
        } else if (event.subject() instanceof RaftNode.Saved saved) {
            nextTerms.merge(event.node(), saved.term(), Math::max);
        } else if (event.kind() == TraceEvent.Kind.DELIVER
                && event.subject() instanceof AppendEntries heartbeat
                && !nextTerms.containsKey(event.peer())
                && heartbeat.term() >= nextTerms.getOrDefault(event.node(), 0L)) {
            nextTerms.put(event.node(), heartbeat.term() + 1);
            return Optional.of(
                    event.node().host() + " learns that " + event.peer().host() + " leads term " + heartbeat.term());
        }
        return narration.apply(event);
    }
}
