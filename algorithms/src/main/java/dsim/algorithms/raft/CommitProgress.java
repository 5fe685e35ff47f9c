package dsim.algorithms.raft;

import dsim.actor.Address;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.document.WordList;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// How far each node has ever committed its log. The check `logs-agree` says nothing about a node's later entries.
final class CommitProgress {

    private static final int NAMES_MAX = 3;

    private final List<Address> nodes;
    private final Set<Address> running = new HashSet<>();
    private final Map<Address, Integer> highestIndex = new HashMap<>();

    CommitProgress(List<Address> nodes) {
        this.nodes = nodes;
    }

    void on(TraceEvent event) {
        if (event.subject() instanceof Committed entry) {
            highestIndex.merge(event.node(), entry.index(), Math::max);
        } else if (event.kind() == TraceEvent.Kind.START) {
            running.add(event.node());
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            running.remove(event.node());
        }
    }

    /// A clause that names the running nodes which have never committed this index, or an empty string if there are
    /// none.
    String exceptionsAt(int index) {
        List<String> behind = nodes.stream()
                .filter(node -> running.contains(node) && highestIndex.getOrDefault(node, 0) < index)
                .map(Address::host)
                .toList();
        if (behind.isEmpty()) {
            return "";
        }
        return ", but " + WordList.of(behind, NAMES_MAX) + (behind.size() == 1 ? " has" : " have")
                + " not reached entry " + index;
    }
}
