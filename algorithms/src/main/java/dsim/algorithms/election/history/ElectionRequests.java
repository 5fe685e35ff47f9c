package dsim.algorithms.election.history;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithms.election.protocol.ElectionObservation.AcceptedLeader;
import dsim.algorithms.election.protocol.ElectionObservation.BecameLeader;
import dsim.check.ClientRequest;
import dsim.check.RequestTracker;
import dsim.check.Requests;
import dsim.trace.TraceEvent;

/// A request to elect is done when its node knows the result of an election.
public final class ElectionRequests implements RequestTracker {
    private final ListMultimap<Address, ClientRequest> waiting = LinkedListMultimap.create();

    @Override
    public void onRequest(ClientRequest request, Requests requests) {
        waiting.put(request.node(), request);
        requests.leaveUnanswered(request, "the node has learnt of no leader since");
    }

    @Override
    public void on(TraceEvent event, Requests requests) {
        if (event.subject() instanceof BecameLeader || event.subject() instanceof AcceptedLeader) {
            waiting.removeAll(event.node()).forEach(requests::complete);
        } else if (event.kind() == TraceEvent.Kind.CRASH) {
            waiting.removeAll(event.node()).forEach(request -> requests.leaveUnanswered(request, "the node crashed"));
        }
    }
}
