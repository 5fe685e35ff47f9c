package dsim.algorithms.gossip.history;

import com.google.common.collect.HashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.Liveness;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Finds the liveness requests that a peer has not answered because it was down. They justify a report even after its
/// restart.
final class RequestsLostInCrashes implements MessageSink {

    /// The lab's dialects use a new port for each message, so peers are known by their hosts.
    private record Watch(String asker, String neighbour) {}

    private final Map<String, Long> downSinceNanos = new HashMap<>();

    /// The peers that wait for a reply of each peer.
    private final SetMultimap<String, String> askers = HashMultimap.create();

    /// The time of the first crash that has cost a request since the last reply.
    private final Map<Watch, Long> causes = new HashMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof Liveness.Request) {
            askers.put(event.peer().host(), event.node().host());
            noteIfDown(event.node().host(), event.peer().host());
        } else if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof Liveness.Reply reply) {
            endWait(event.node(), event.peer());
            reply.author().ifPresent(author -> endWait(event.node(), author));
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            String node = event.node().host();
            downSinceNanos.put(node, event.timeNanos());
            askers.get(node).forEach(asker -> noteIfDown(asker, node));
            causes.keySet().removeIf(watch -> watch.asker.equals(node));
        } else if (event.kind() == TraceEvent.Kind.START) {
            downSinceNanos.remove(event.node().host());
        }
    }

    private void noteIfDown(String asker, String neighbour) {
        Long since = downSinceNanos.get(neighbour);
        if (since != null) {
            causes.putIfAbsent(new Watch(asker, neighbour), since);
        }
    }

    /// Forgets a peer's open requests to a neighbour. Returns the time of the crash in which one of them was lost.
    Optional<Long> endWait(Address asker, Address neighbour) {
        askers.remove(neighbour.host(), asker.host());
        return Optional.ofNullable(causes.remove(new Watch(asker.host(), neighbour.host())));
    }
}
