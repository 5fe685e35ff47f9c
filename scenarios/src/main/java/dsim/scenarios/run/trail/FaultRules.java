package dsim.scenarios.run.trail;

import static dsim.scenarios.run.trail.Ranking.DIRECT;
import static dsim.scenarios.run.trail.Ranking.LIKELY;
import static dsim.scenarios.run.trail.Ranking.NEXT;
import static dsim.scenarios.run.trail.Ranking.POSSIBLE;

import dsim.actor.Address;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Proposes the faults, disturbed messages and changes of roles around the core of a trail.
record FaultRules(Ranking ranking, StepsToFailure steps, Complaint complaint, Faults faults) {

    /// Proposes the last messages to the trail's nodes that were lost, late or duplicated while the trail went on.
    void showDisturbances(List<Step> core) {
        Set<Address> nodes = Ranking.nodesIn(core);
        long begin = Ranking.beginOf(core);
        List<Step> disturbed = steps.messages.reversed().stream()
                .filter(step -> step.isDisturbed() && step.atNanos() >= begin && nodes.contains(step.receiver()))
                .toList();
        ranking.propose(
                LIKELY + NEXT,
                ranking.varied(disturbed.stream().filter(step -> step.is(Kind.DELIVER)))
                        .limit(2));
        ranking.propose(POSSIBLE, ranking.varied(disturbed.stream()).limit(3));
    }

    /// Proposes the moment at which each node of the trail last took a role, unless one of its reports shows that
    /// moment.
    void showRoles(List<Step> core, List<FailedRun.Promotion> promotions) {
        Set<Address> nodes = Ranking.nodesIn(core);
        Stream<Step> latestFirst = promotions.reversed().stream()
                .filter(each -> complaint.facts.isEmpty() || nodes.contains(each.node()))
                .flatMap(each -> stepOf(each).stream())
                .limit(2);
        List<Step> takeovers = latestFirst
                .filter(step -> complaint.facts.stream().noneMatch(step::coincidesWith))
                .toList();
        ranking.propose(LIKELY - NEXT, takeovers.stream());
        // If a node took over between the facts, its election may be the wrong step.
        takeovers.stream()
                .filter(step -> complaint.facts.stream().anyMatch(fact -> fact.isBefore(step)))
                .limit(1)
                .flatMap(step -> steps.trigger(step).stream())
                .forEach(vote -> ranking.propose(
                        complaint.nodes.contains(vote.node()) ? LIKELY - NEXT : POSSIBLE,
                        Stream.concat(steps.causes(vote).limit(1), Stream.of(vote))));
    }

    /// The step in which a node took a role. There is none if the node only got its role back at the end of a pause.
    private Optional<Step> stepOf(FailedRun.Promotion promotion) {
        List<Step> ofNode = steps.at(promotion.node()).reversed();
        Optional<Step> report = ofNode.stream()
                .filter(step -> step.atNanos() == promotion.atNanos() && Complaint.isReport(step))
                .findFirst();
        boolean resumes = ofNode.stream()
                .filter(step -> step.is(Kind.PAUSE))
                .flatMap(pause -> pause.end.stream())
                .anyMatch(end -> end.timeNanos() == promotion.atNanos());
        if (report.isPresent() || resumes) {
            return report;
        }
        return Optional.of(new Step(
                new TraceEvent().set(Kind.OBSERVATION, promotion.atNanos(), promotion.node(), promotion),
                Long.MAX_VALUE));
    }

    /// Proposes the crashes and pauses of the trail's nodes, and the faults that have disturbed its messages.
    void showFaults(List<Step> core) {
        long begin = Ranking.beginOf(core);
        List<Step> outages = core.stream()
                .flatMap(row -> Ranking.nodesIn(List.of(row)).stream()
                        .flatMap(node -> steps.before(node, row)
                                .filter(step -> step.is(Kind.CRASH) || step.is(Kind.PAUSE))
                                .limit(2)))
                .filter(outage -> outage.end.map(TraceEvent::timeNanos).orElse(begin) >= begin)
                .distinct()
                .toList();
        ranking.propose(DIRECT + NEXT, outages.stream().filter(step -> step.is(Kind.CRASH)));
        ranking.propose(LIKELY + NEXT, outages.stream());
        Set<Address> nodes = Ranking.nodesIn(core);
        ranking.propose(
                LIKELY,
                faults.all.reversed().stream()
                        .filter(step -> step.is(Kind.CRASH) && (nodes.contains(step.node()) || step.end.isEmpty()))
                        .limit(2));
        ranking.propose(DIRECT - 2 * NEXT, faults.separating(complaint.nodes));
        if (complaint.isOmission) {
            ranking.propose(DIRECT - NEXT, faults.lasting());
        }
        if (complaint.facts.isEmpty()) {
            ranking.propose(DIRECT, faults.all.stream());
        }

        for (Step step : ranking.ranked()) {
            faults.causeOf(step)
                    .ifPresent(fault ->
                            ranking.propose(ranking.rankOf(step) + (complaint.isOmission ? NEXT : DIRECT), fault));
        }
    }

    void showLostStates() {
        ranking.ranked().stream().filter(step -> step.is(Kind.CRASH)).forEach(this::showLostState);
    }

    /// Proposes what a node had saved when it crashed, what a power loss took from its files, and its first line
    /// afterwards.
    private void showLostState(Step crash) {
        ranking.propose(
                ranking.rankOf(crash) + (complaint.isOmission ? DIRECT : NEXT),
                steps.at(crash.node()).stream()
                        .filter(crash::coincidesWith)
                        .filter(step -> (step.is(Kind.PERSIST) && crash.end.isPresent())
                                || step.subject() instanceof ProgramObservation.Unsynced));
        crash.end.ifPresent(restart -> ranking.propose(
                ranking.rankOf(crash) + DIRECT,
                steps.at(crash.node()).stream()
                        .filter(step -> step.atNanos() == restart.timeNanos()
                                && step.subject() instanceof ProgramObservation.Output
                                && complaint.facts.stream().noneMatch(step::coincidesWith))
                        .limit(1)));
    }
}
