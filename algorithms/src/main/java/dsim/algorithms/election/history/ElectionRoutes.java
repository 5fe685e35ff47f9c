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
    }

    /// After an announcement, a crash or a start, a ring may have a reason to choose another successor.
    void onChange() {
        answered.clear();
    }

    boolean goToSeveralPeers() {
        return furtherPeers > 0;
    }

    boolean formCircle() {
        return Graphs.hasCycle(routes);
    }
}
