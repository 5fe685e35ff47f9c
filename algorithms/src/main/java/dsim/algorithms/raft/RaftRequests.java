package dsim.algorithms.raft;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.algorithms.raft.RaftMessage.Append;
import dsim.algorithms.raft.RaftObservation.Committed;
import dsim.algorithms.raft.RaftObservation.Refused;
import dsim.check.ClientRequest;
import dsim.check.RequestTracker;
import dsim.check.Requests;
import dsim.trace.TraceEvent;
import java.util.List;

/// An `append` is done when its command is committed, a `put` or `get` when its node has answered.
final class RaftRequests implements RequestTracker {
    private final RequestTracker operations = RequestTracker.ofOperations();
    private final ListMultimap<String, ClientRequest> uncommitted = LinkedListMultimap.create();
    private int committed;

    @Override
    public void onRequest(ClientRequest request, Requests requests) {
        if (request.message() instanceof Append append) {
            uncommitted.put(append.command(), request);
            requests.leaveUnanswered(request, "not committed");
        }
    }

    @Override
    public void on(TraceEvent event, Requests requests) {
        operations.on(event, requests);
        if (event.subject() instanceof Refused) {
            requests.causeOf(event).ifPresent(request -> requests.refuse(request, "the node knows no leader"));
        } else if (event.subject() instanceof Committed entry && entry.index() > committed) {
            committed = entry.index();
            List<ClientRequest> equal = uncommitted.get(entry.command());
            if (!equal.isEmpty()) {
                requests.complete(equal.removeLast());
            }
        }
    }
}
