package dsim.algorithms.raft;

import dsim.actor.Address;
import dsim.algorithms.raft.RaftMessage.AppendEntries;
import dsim.algorithms.raft.RaftMessage.Appended;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Adds to a narration whom a node follows in another process, and that the node cannot catch up with this leader.
final class RemoteLeaders implements Function<TraceEvent, Optional<String>> {

    /// A follower that has kept its log needs only a few refusals to catch up.
    private static final int REFUSALS_WHEN_STUCK = 50;

    private final Function<TraceEvent, Optional<String>> narration;
    private final Map<Address, Integer> refusalsInARow = new HashMap<>();

    /// For each node of this process, the lowest term whose leader would be news.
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
        } else if (event.kind() == TraceEvent.Kind.SEND
                && event.subject() instanceof Appended answer
                && !nextTerms.containsKey(event.peer())) {
            if (answer.isAccepted()) {
                refusalsInARow.remove(event.node());
            } else if (refusalsInARow.merge(event.node(), 1, Integer::sum) == REFUSALS_WHEN_STUCK) {
                return Optional.of(
                        event.node().host() + " keeps refusing the entries of "
                                + event.peer().host()
                                + ". If its process was restarted, it has lost its log, and only the next leader will send it again");
            }
        }
        return narration.apply(event);
    }
}
