package dsim.algorithms.chord.history;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordMessage;
import dsim.algorithms.chord.protocol.ChordMessage.Body.Performed;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.chord.protocol.ChordObservation.Left;
import dsim.check.ClientRequest;
import dsim.check.RequestTracker;
import dsim.check.Requests;
import dsim.trace.TraceEvent;
import java.util.List;
import java.util.Optional;

/// A request to a node is done when the owner of its key has answered.
public final class NodeRequests implements RequestTracker {

    /// The parts of a request that its answer repeats, so that the two can be matched.
    private record Question(Address node, String request, String key) {}

    private static final Performed NO_ANSWER =
            new Performed(false, Optional.empty(), Optional.empty(), ImmutableList.of(), 0);

    private final ListMultimap<Question, ClientRequest> waiting = LinkedListMultimap.create();

    @Override
    public void onRequest(ClientRequest request, Requests requests) {
        if (request.message() instanceof ChordMessage.Request asked) {
            waiting.put(question(request.node(), Answered.of(asked.action(), NO_ANSWER)), request);
        }
    }

    private static Question question(Address node, Answered answered) {
        return new Question(node, answered.request(), answered.key());
    }

    @Override
    public void on(TraceEvent event, Requests requests) {
        if (event.subject() instanceof Answered answered) {
            answer(waiting.get(question(event.node(), answered)), answered.answer(), requests);
        } else if (event.subject() instanceof Left || event.kind() == TraceEvent.Kind.CRASH) {
            waiting.keySet().removeIf(question -> question.node().equals(event.node()));
            requests.causeOf(event)
                    .filter(request -> request.message() instanceof ChordMessage.Leave)
                    .ifPresent(requests::complete);
        }
    }

    /// Marks the latest of several equal requests as answered, because the earlier requests may have met a node that
    /// was away.
    private static void answer(List<ClientRequest> equal, Performed answer, Requests requests) {
        if (equal.isEmpty()) {
            return;
        }
        ClientRequest request = equal.removeLast();
        if (answer.isOk()) {
            requests.complete(request);
        } else if (answer.owner().isEmpty()) {
            requests.refuse(request, "no owner was found");
        } else {
            requests.leaveUnanswered(request, "the owner does not answer");
        }
    }
}
