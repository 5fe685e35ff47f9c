package dsim.algorithms.chord.history;

import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordObservation.Progress;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import dsim.check.ClientRequest;
import dsim.check.RequestTracker;
import dsim.check.Requests;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;

/// The query or the table of a client is one request, which is done when all its keys are.
public final class ClientTasks implements RequestTracker {
    private final Map<Address, ClientRequest> latest = new HashMap<>();

    @Override
    public void on(TraceEvent event, Requests requests) {
        ClientRequest request = latest.get(event.node());
        if (event.kind() == TraceEvent.Kind.START) {
            latest.put(event.node(), requests.begin(event, "its query or table"));
        } else if (request != null && event.subject() instanceof Progress progress) {
            int done = progress.answered() - progress.failed();
            if (done == progress.keys()) {
                requests.complete(request);
            } else {
                requests.leaveUnanswered(request, done + " of " + progress.keys() + " keys are confirmed");
            }
        } else if (request != null && event.subject() instanceof Unreachable node) {
            requests.leaveUnanswered(request, node.reason());
        }
    }
}
