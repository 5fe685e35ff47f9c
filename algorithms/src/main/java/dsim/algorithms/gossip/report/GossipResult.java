package dsim.algorithms.gossip.report;

import dsim.algorithm.local.NodeResult;
import dsim.algorithms.gossip.protocol.GossipObservation;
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
        Object subject = event.subject();
        if (subject instanceof GossipObservation.Registered registered) {
            isSeed = true;
            peers.add(registered.peer().name());
        } else if (subject instanceof GossipObservation.Removed removed) {
            peers.remove(removed.peer().name());
        } else if (subject instanceof GossipObservation.Joined) {
            isPeer = true;
        } else if (subject instanceof GossipObservation.NeighboursAdded added) {
            added.neighbours().forEach(peer -> peers.add(peer.name()));
        } else if (subject instanceof GossipObservation.DeclaredDead dead) {
            peers.remove(dead.neighbour().name());
        } else if (subject instanceof GossipObservation.Originated) {
            originated++;
        } else if (subject instanceof Receipt) {
            received++;
        }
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
