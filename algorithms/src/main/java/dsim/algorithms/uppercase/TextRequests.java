package dsim.algorithms.uppercase;

import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.algorithms.uppercase.UppercaseObservation.Answered;
import dsim.algorithms.uppercase.UppercaseObservation.Asked;
import dsim.algorithms.uppercase.UppercaseObservation.Cut;
import dsim.algorithms.uppercase.UppercaseObservation.Failed;
import dsim.check.ClientRequest;
import dsim.check.RequestTracker;
import dsim.check.Requests;
import dsim.trace.TraceEvent;
import java.util.HashMap;
import java.util.Map;

/// Each text of a client is a request.
final class TextRequests implements RequestTracker {
    private final Map<Address, ClientRequest> latest = new HashMap<>();

    @Override
    public void on(TraceEvent event, Requests requests) {
        if (!(event.subject() instanceof UppercaseObservation observation)) {
            return;
        }
        ClientRequest request = latest.get(event.node());
        switch (observation) {
            case Asked asked ->
                latest.put(
                        event.node(),
                        requests.begin(event, "a text for " + asked.server().name()));
            case Answered _ when request != null -> requests.complete(request);
            case Failed failed when request != null -> onFailed(request, failed, requests);
            case Answered _, Failed _, Cut _ -> {} // they end no request
        }
    }

    private static void onFailed(ClientRequest request, Failed failed, Requests requests) {
        if (failed.reason().contains(DisconnectReason.REFUSED.description())) {
            requests.refuse(request, failed.explanation());
        } else {
            requests.leaveUnanswered(request, failed.explanation());
        }
    }
}
