package dsim.algorithms.clocks.report;

import dsim.actor.Address;
import dsim.algorithm.Deployment.NodeGroup;
import dsim.algorithms.clocks.history.ClockHistory;
import dsim.algorithms.clocks.history.Round;
import dsim.algorithms.clocks.protocol.BerkeleyNode;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockObservation.OffsetSeen;
import dsim.algorithms.lab.Terms;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The working of an exercise on clocks: Cristian's estimate, or Berkeley's readings, average and corrections. It
/// leaves out the single measurements, and the later corrections that change nothing.
public final class ClockSteps implements Terms {
    /// A later round is worked out if it moves a clock by this much.
    static final Duration NOTICEABLE = Duration.ofSeconds(1);

    private final ClockHistory history = new ClockHistory();
    private final ClockTerms terms;
    private final CristianWorking cristian;
    private final Set<Address> readAfterCorrection = new HashSet<>();
    private final Map<Address, Duration> gammas = new HashMap<>();

    ClockSteps(List<? extends NodeGroup<?>> groups, List<Record> otherConfigs) {
        this.terms = new ClockTerms(history.clocks(), groups, otherConfigs);
        this.cristian = new CristianWorking(groups, history.estimates(), terms);
        for (NodeGroup<?> group : groups) {
            if (group.config() instanceof BerkeleyNode.Config config) {
                group.nodes().forEach(node -> gammas.put(node, config.gamma()));
            }
        }
    }

    /// The terms of a run; empty if no group corrects its clocks.
    public static Optional<Terms> of(List<NodeGroup<?>> groups) {
        return groups.stream()
                        .anyMatch(group -> ClockTerms.originIn(group.config()).isPresent())
                ? Optional.of(new ClockSteps(groups, List.of()))
                : Optional.empty();
    }

    ClockHistory history() {
        return history;
    }

    CristianWorking cristian() {
        return cristian;
    }

    ClockTerms terms() {
        return terms;
    }

    @Override
    public Optional<List<String>> steps(TraceEvent event) {
        history.on(event);
        if (event.subject() instanceof ClockRead
                && history.clocks().firstCorrections().containsKey(event.node())) {
            readAfterCorrection.add(event.node());
        }
        if (event.subject() instanceof Corrected corrected && terms.isExercise()) {
            return Optional.of(ofCorrection(event.node(), corrected.by()));
        }
        boolean isMeasurement = event.subject() instanceof Estimated || event.subject() instanceof OffsetSeen;
        return isMeasurement && terms.isExercise() ? Optional.of(List.of()) : Optional.empty();
    }

    private List<String> ofCorrection(Address node, Duration by) {
        boolean isFirst = !history.clocks().isCorrectedAgain(node);
        if (isFirst && cristian.isClient(node)) {
            return terms.isLeftOut(node) ? List.of() : cristian.steps(node);
        }
        List<String> steps = new ArrayList<>();
        endedRound().ifPresent(round -> steps.addAll(round.steps()));
        if (isFirst || !steps.isEmpty() || !ClockTerms.isZero(by)) {
            steps.add(node.host() + " corrects its clock by " + terms.signed(by.toNanos()));
        }
        return steps;
    }

    /// The round that the latest event has ended, if it is its master's first round, or moves a clock noticeably.
    Optional<RoundSketch> endedRound() {
        return history.endedRound()
                .filter(this::isWorkedOut)
                .map(round -> new RoundSketch(
                        round,
                        Optional.ofNullable(gammas.get(round.master()))
                                .map(round::outliers)
                                .orElse(List.of()),
                        history,
                        terms));
    }

    private boolean isWorkedOut(Round round) {
        return !history.clocks().isCorrectedAgain(round.master())
                || round.differences().stream()
                        .anyMatch(each -> round.correction(each).abs().compareTo(NOTICEABLE) >= 0);
    }

    /// Whether nothing is known about a clock: its setting is irrelevant, and it has not been corrected yet.
    boolean isUnknown(Address node) {
        return terms.isIrrelevant(node) && !readAfterCorrection.contains(node);
    }

    @Override
    public Optional<Clock> clockOf(Address node) {
        if (isUnknown(node)) {
            return Optional.empty();
        }
        return history.clocks()
                .offsetNanos(node)
                .map(nanos ->
                        new Clock(Math.round(nanos / 1e6), history.clocks().showTimesOfDay()));
    }
}
