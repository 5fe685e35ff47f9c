package dsim.algorithms.election.history;

import com.google.common.graph.GraphBuilder;
import com.google.common.graph.Graphs;
import com.google.common.graph.MutableGraph;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Tells Bully from a ring by the routes of their ELECTIONs. In Bully, a node asks further peers although a peer
/// answers. A ring passes over a peer only if no acknowledgement arrives, and its ELECTIONs return to their starter.
/// Nodes are given by their names.
final class ElectionRoutes {

    private final MutableGraph<String> routes =
            GraphBuilder.directed().allowsSelfLoops(true).build();
    private final Map<String, String> lastAsked = new HashMap<>();

    /// The nodes whose last ELECTION has been answered, and which have had no reason to begin anew since then.
    private final Set<String> answered = new HashSet<>();

    /// How often a node has asked a further peer although a peer answered, less the answers that were lost.
    private long furtherPeers;

    private boolean mayHavePassedOver;

    void onElection(String from, String to) {
        routes.putEdge(from, to);
        boolean isOtherPeer = !to.equals(lastAsked.put(from, to));
        if (answered.remove(from) && isOtherPeer) {
            furtherPeers++;
        }
        answered.remove(to);
    }

    void onAnswer(String from, String to) {
        if (from.equals(lastAsked.get(to))) {
            answered.add(to);
        } else {
            furtherPeers++;
        }
    }

    void onLostAnswer() {
        furtherPeers--;
        mayHavePassedOver = true;
    }

    /// After an announcement, a ring may have a reason to choose another successor.
    void onAnnouncement() {
        answered.clear();
    }

    void onCrashOrStart() {
        answered.clear();
        mayHavePassedOver |= !lastAsked.isEmpty();
    }

    /// Whether a ring would have had a reason to pass over a peer that it had already asked.
    boolean mayHavePassedOver() {
        return mayHavePassedOver;
    }

    boolean goToSeveralPeers() {
        return furtherPeers > 0;
    }

    boolean formCircle() {
        return Graphs.hasCycle(routes);
    }
}
