package dsim.algorithms.gossip.lab;

import dsim.algorithm.LiveObserver;
import dsim.algorithm.Param;
import dsim.algorithms.gossip.protocol.GossipObservation.Joined;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** Follows {@code live gossip-peer}: the run fails if no peer joins. */
final class LivePeers implements LiveObserver {

    private boolean hasJoined;
    private String cause = "";

    record Options(
            @Param(value = "number of peers", byDefault = "1", min = "1", max = "1000")
            int count) {

        String scenario() {
            return count == 1
                    ? "nodes: {peer: {run: gossip-lab-peer}}"
                    : "nodes: {peer: {run: gossip-lab-peer, count: " + count + ", start: {every: 100ms}}}";
        }
    }

    @Override
    public void on(TraceEvent event) {
        hasJoined |= event.subject() instanceof Joined;
        if (event.kind() == TraceEvent.Kind.DELIVER && event.subject() instanceof LabMessage.Unknown) {
            cause = " with a list. " + event.peer().host() + " answers in another dialect: try another --dialect";
        }
    }

    @Override
    public Optional<String> failure() {
        return hasJoined ? Optional.empty() : Optional.of("too few seeds answered" + cause);
    }
}
