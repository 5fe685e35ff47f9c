package dsim.algorithms.gossip.history;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.HashMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.SetMultimap;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.GossipObservation.Originated;
import dsim.algorithms.gossip.protocol.Receipt;
import dsim.algorithms.gossip.protocol.RumourId;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.List;

/// The links that a message has not crossed because only their other end knew them. In a dialect without requests for
/// links, a peer learns that it has been chosen only when its chooser sends it something.
public final class OneWayLinks implements StateSink {

    /// A peer had a message, but did not yet know a peer that had chosen it.
    record Stop(Address holder, Address chooser) {}

    private final boolean areLinksUnrequested;

    /// The neighbours of each peer. A peer's name, unlike its address, is the same on all its connections.
    private final SetMultimap<String, String> known = HashMultimap.create();

    /// By the name of each peer, the choosers that it does not know yet.
    private final SetMultimap<String, Address> unknownChoosers = LinkedHashMultimap.create();

    private final ListMultimap<RumourId, Stop> stops = ArrayListMultimap.create();

    /// Creates an empty history, which stays empty unless peers take their neighbours without asking them.
    public OneWayLinks(boolean areLinksUnrequested) {
        this.areLinksUnrequested = areLinksUnrequested;
    }

    @Override
    public void on(TraceEvent event) {
        if (areLinksUnrequested && event.kind() == TraceEvent.Kind.OBSERVATION) {
            if (event.subject() instanceof NeighboursAdded added) {
                added.neighbours()
                        .forEach(neighbour ->
                                add(event.node(), neighbour.address().name()));
            } else if (event.subject() instanceof Originated originated) {
                onForwarding(event.node(), originated.rumour());
            } else if (event.subject() instanceof Receipt receipt) {
                onForwarding(event.node(), receipt.rumour());
            }
        }
    }

    private void add(Address peer, String neighbour) {
        known.put(peer.name(), neighbour);
        unknownChoosers.get(peer.name()).removeIf(chooser -> chooser.name().equals(neighbour));
        if (!known.containsEntry(neighbour, peer.name())) {
            unknownChoosers.put(neighbour, peer);
        }
    }

    private void onForwarding(Address holder, RumourId message) {
        unknownChoosers.get(holder.name()).forEach(chooser -> stops.put(message, new Stop(holder, chooser)));
    }

    /// The links that a message has not crossed, the earliest first.
    List<Stop> stopsOf(RumourId message) {
        return stops.get(message);
    }
}
