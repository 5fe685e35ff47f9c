package dsim.algorithms.gossip.report;

import dsim.algorithm.local.NodeResult;
import dsim.algorithms.gossip.protocol.GossipObservation;
import dsim.algorithms.gossip.protocol.GossipObservation.DeclaredDead;
import dsim.algorithms.gossip.protocol.GossipObservation.Delivered;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.algorithms.gossip.protocol.GossipObservation.ListReported;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.GossipObservation.Originated;
import dsim.algorithms.gossip.protocol.GossipObservation.Registered;
import dsim.algorithms.gossip.protocol.GossipObservation.Removed;
import dsim.algorithms.gossip.protocol.GossipObservation.SeedsUnresponsive;
import dsim.algorithms.gossip.protocol.Receipt;
import dsim.document.Numbers;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/// The neighbours and messages of a gossip peer, or the list of a seed.
public final class GossipResult implements NodeResult {

    private static final int NAMES_MAX = 10;

    private final Set<String> peers = new TreeSet<>();
    private boolean isSeed;
    private boolean isPeer;
    private long originated;
    private long received;

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Receipt) {
            received++;
        }
        if (!(event.subject() instanceof GossipObservation observation)) {
            return;
        }
        switch (observation) {
            case Registered registered -> onRegistered(registered);
            case Removed removed -> peers.remove(removed.peer().name());
            case Joined _ -> isPeer = true;
            case NeighboursAdded added -> added.neighbours().forEach(peer -> peers.add(peer.name()));
            case DeclaredDead dead -> peers.remove(dead.neighbour().name());
            case Originated _ -> originated++;
            case Delivered _ -> {} // counted above, like the receipts of the lab's protocol
            case ListReported _, SeedsUnresponsive _ -> {} // these change no list of peers
        }
    }

    private void onRegistered(Registered registered) {
        isSeed = true;
        peers.add(registered.peer().name());
    }

    @Override
    public List<String> clauses() {
        if (isPeer) {
            return List.of(
                    "has " + listed("neighbour"),
                    "has heard " + Numbers.counted(received, "gossip message") + ", and has originated "
                            + Numbers.grouped(originated));
        }
        return isSeed ? List.of("lists " + listed("peer")) : List.of();
    }

    private String listed(String noun) {
        return Numbers.counted(peers.size(), noun)
                + (peers.isEmpty() || peers.size() > NAMES_MAX ? "" : ": " + String.join(", ", peers));
    }
}
