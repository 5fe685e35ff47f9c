package dsim.check;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;

/// See [RequestTracker#ofOperations].
final class OperationRequests implements RequestTracker {

    private record Caller(Address node, long id) {}

    private final Map<Caller, ClientRequest> byOperation = new HashMap<>();
    private final Multiset<ClientRequest> unfinished = HashMultiset.create();

    @Override
    public void onRequest(ClientRequest request, Requests requests) {
        requests.complete(request);
    }

    @Override
    public void on(TraceEvent event, Requests requests) {
        if (event.subject() instanceof Operation.Done done) {
            ClientRequest request = byOperation.remove(new Caller(event.node(), done.id()));
            if (request != null && unfinished.remove(request, 1) == 1) {
                requests.complete(request);
            }
        } else if (event.subject() instanceof Operation.Failed failed) {
            ClientRequest request = byOperation.remove(new Caller(event.node(), failed.id()));
            if (request != null) {
                requests.refuse(request, "the operation failed");
            }
        } else if (event.subject() instanceof Operation begun) {
            requests.causeOf(event).ifPresent(request -> {
                byOperation.put(new Caller(event.node(), begun.id()), request);
                unfinished.add(request);
                requests.leaveUnanswered(request, Requests.NO_ANSWER);
            });
        }
    }
}
