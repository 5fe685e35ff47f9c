package dsim.algorithms.chord.client;

import dsim.algorithm.LiveObserver;
import dsim.algorithms.chord.node.ChordConfig;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** Ends the run of a node that no other one can reach. A node that is to join a ring has failed until it has joined. */
public final class LiveMember implements LiveObserver {

    private final ChordConfig config;
    private Optional<String> failure = Optional.empty();
    private boolean hasJoined;

    public LiveMember(ChordConfig config) {
        this.config = config;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Unreachable unreachable) {
            failure = Optional.of(unreachable.reason());
        } else if (event.subject() instanceof ChordObservation.Joined) {
            hasJoined = true;
        } else if (event.subject() instanceof Linked links && !config.isClassroom()) {
            hasJoined |= links.successors().stream()
                    .anyMatch(next -> !next.address().equals(links.self().address()));
        }
    }

    @Override
    public boolean isDone() {
        return failure.isPresent();
    }

    @Override
    public Optional<String> failure() {
        return failure.isPresent() || hasJoined
                ? failure
                : config.join().map(contact -> "the node has not joined the ring at " + contact);
    }
}
