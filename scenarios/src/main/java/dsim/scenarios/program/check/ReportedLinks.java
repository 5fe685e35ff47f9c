package dsim.scenarios.program.check;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import java.util.Set;

/// The neighbours that each peer has reported since its last start. An `unlink` withdraws the peer's own report. If the
/// peer has never reported that link, the `unlink` withdraws the report of the other end.
final class ReportedLinks {

    private final SetMultimap<String, String> current = LinkedHashMultimap.create();
    private final SetMultimap<String, String> everReported = LinkedHashMultimap.create();

    void on(TraceEvent event) {
        String peer = event.node().host();
        if (event.kind() == TraceEvent.Kind.START) {
            forget(peer);
        } else if (event.subject() instanceof ProgramObservation.Linked link) {
            current.put(peer, link.node());
            everReported.put(peer, link.node());
        } else if (event.subject() instanceof ProgramObservation.Unlinked link) {
            withdraw(peer, link.node());
            if (!everReported.containsEntry(peer, link.node())) {
                withdraw(link.node(), peer);
            }
        }
    }

    void withdraw(String peer, String neighbour) {
        current.remove(peer, neighbour);
    }

    void forget(String peer) {
        current.removeAll(peer);
        everReported.removeAll(peer);
    }

    Set<String> neighboursOf(String peer) {
        return current.get(peer);
    }

    boolean areLinked(String one, String other) {
        return current.containsEntry(one, other) || current.containsEntry(other, one);
    }
}
