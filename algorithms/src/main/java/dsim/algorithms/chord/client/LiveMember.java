package dsim.algorithms.chord.client;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.LiveObserver;
import dsim.algorithms.chord.metrics.ChordNarration;
import dsim.algorithms.chord.node.ChordConfig;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.Optional;

/** Ends the run of a node that no other node can reach. A node that is to join a ring has failed until it has joined. */
public final class LiveMember implements LiveObserver {

    private final ChordConfig config;
    private Optional<String> failure = Optional.empty();
    private Optional<Linked> latest = Optional.empty();
    private boolean hasJoined;

    public LiveMember(ChordConfig config) {
        this.config = config;
    }

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Linked links) {
            latest = Optional.of(links);
        }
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
    public ImmutableList<Section> sections() {
        return ImmutableList.of(
                Answer.of(latest.map(links -> "At the end, " + ChordNarration.linked("the node", links) + ".")
                        .orElse("")));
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
