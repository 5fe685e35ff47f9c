package dsim.scenarios.cli.live;

import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithm.advice.QuotedRequest;
import dsim.codec.Schema;
import dsim.live.control.Conversation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/// Keeps the text of the first [QuotedRequest] to each program.
final class FirstRequests implements TraceSink {

    private final ImmutableMap<String, Address> nodes;
    private final Map<String, String> textsByPeer = new HashMap<>();

    /// Follows a run whose nodes have these names and real addresses.
    FirstRequests(ImmutableMap<String, Address> nodes) {
        this.nodes = nodes;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.SEND && event.subject() instanceof QuotedRequest request) {
            textsByPeer.computeIfAbsent(
                    event.peer().host(), _ -> asSent(request).sentText());
        }
    }

    /// In an event, a message contains the names of the run's nodes instead of their addresses.
    private QuotedRequest asSent(QuotedRequest traced) {
        return (QuotedRequest)
                Schema.of(traced.getClass()).replaceAddresses(traced, named -> nodes.getOrDefault(named.host(), named));
    }

    /// The request, if the program has accepted the connection on which it was sent.
    Optional<String> in(Conversation conversation) {
        return conversation.stage() == Conversation.Stage.CONNECTING
                ? Optional.empty()
                : Optional.ofNullable(textsByPeer.get(conversation.peer().toString()));
    }
}
