package dsim.algorithms.chord.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.advice.AdvisingObserver;
import dsim.algorithms.chord.history.LookupStatistics;
import dsim.algorithms.chord.history.RingView;
import dsim.algorithms.chord.protocol.ChordConfig;
import dsim.algorithms.chord.protocol.ChordObservation;
import dsim.algorithms.chord.protocol.ChordObservation.Fingers;
import dsim.algorithms.chord.protocol.ChordObservation.Linked;
import dsim.algorithms.chord.protocol.ChordObservation.Unreachable;
import dsim.algorithms.chord.protocol.Peer;
import dsim.algorithms.chord.report.RingReport;
import dsim.document.Answer;
import dsim.document.Section;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Ends the run of a node that no other node can reach. A node that is to join a ring has failed until it has joined.
public final class LiveMember implements AdvisingObserver {

    private final ChordConfig config;
    private final RingView ring = new RingView();
    private final LookupStatistics lookups = new LookupStatistics(ring);
    private final RingReport report;
    private Optional<String> failure = Optional.empty();
    private Optional<Linked> latest = Optional.empty();
    private Optional<Fingers> fingers = Optional.empty();
    private boolean hasJoined;

    public LiveMember(ChordConfig config) {
        this.config = config;
        this.report = new RingReport(config, ring, lookups);
    }

    @Override
    public void on(TraceEvent event) {
        ring.on(event);
        lookups.on(event);
        report.on(event);
        if (event.subject() instanceof Linked links) {
            latest = Optional.of(links);
        } else if (event.subject() instanceof Fingers changed) {
            fingers = Optional.of(changed);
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
        return ImmutableList.of(Answer.in(report.sections()));
    }

    @Override
    public Optional<Peers> peers() {
        // Answers alone do not show that others can reach the node, but a predecessor must have found it.
        boolean isInRing = hasJoined && latest.flatMap(Linked::predecessor).isPresent();
        List<Peer> members = new ArrayList<>();
        latest.flatMap(Linked::predecessor).ifPresent(members::add);
        latest.map(Linked::successors).ifPresent(members::addAll);
        fingers.map(Fingers::fingers).ifPresent(members::addAll);
        return Optional.of(new Peers(
                Stream.concat(config.join().stream(), members.stream().map(Peer::address))
                        .collect(ImmutableSet.toImmutableSet()),
                isInRing ? Optional.empty() : Optional.of(config.answerWithin())));
    }

    @Override
    public Optional<String> note() {
        int bits = config.format().space().bits();
        return config.format().isOfCourse() && bits < Integer.SIZE
                ? Optional.of(
                        "with " + bits + " bits, different keys may get the same identifier, and then share one value")
                : Optional.empty();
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
