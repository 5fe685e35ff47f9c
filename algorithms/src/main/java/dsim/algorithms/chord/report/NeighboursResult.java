package dsim.algorithms.chord.report;

import dsim.algorithm.local.NodeResult;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.Peer;
import dsim.trace.TraceEvent;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The neighbours of a Chord node's members on the ring.
public final class NeighboursResult implements NodeResult {

    private final Map<Peer, String> members = new LinkedHashMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof ChordObservation.Linked links) {
            members.put(
                    links.self(),
                    "has the id " + links.self() + ", "
                            + neighbour("successor", links.successors().stream().findFirst()) + " and "
                            + neighbour("predecessor", links.predecessor()));
        } else if (event.subject() instanceof ChordObservation.Left left) {
            members.put(left.self(), "has left the ring");
        } else if (event.subject() instanceof ChordObservation.NotJoined failed) {
            members.put(failed.self(), "has not joined the ring");
        }
    }

    private static String neighbour(String role, Optional<Peer> peer) {
        return peer.map(known -> "the " + role + " " + known.address().name()).orElse("no " + role);
    }

    @Override
    public List<String> clauses() {
        return List.copyOf(members.values());
    }
}
