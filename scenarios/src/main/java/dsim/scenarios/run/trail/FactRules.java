package dsim.scenarios.run.trail;

import static dsim.scenarios.run.trail.Ranking.BACKGROUND;
import static dsim.scenarios.run.trail.Ranking.DIRECT;
import static dsim.scenarios.run.trail.Ranking.FACT;
import static dsim.scenarios.run.trail.Ranking.LIKELY;
import static dsim.scenarios.run.trail.Ranking.NEXT;
import static dsim.scenarios.run.trail.Ranking.POSSIBLE;
import static dsim.scenarios.run.trail.Ranking.PROPOSALS_MAX;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.check.Operation;
import dsim.check.Property;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Proposes the facts of a failure, and what their nodes had just received and reported.
record FactRules(Ranking ranking, StepsToFailure steps, Complaint complaint, MessageText texts, List<String> values) {

    void showFacts() {
        complaint.facts.forEach(fact -> ranking.propose(FACT, fact));
        complaint.endings.forEach(step -> ranking.propose(FACT, step));
        ranking.propose(
                FACT,
                steps.all.reversed().stream()
                        .filter(step ->
                                step.subject() instanceof ProgramObservation.Exited exit && exit.status() != 0));
        if (complaint.facts.stream().anyMatch(Step::isMessage)) {
            return; // the check itself has named the messages that matter
        }
        for (int i = 0; i < complaint.facts.size(); i++) {
            Step fact = complaint.completion(complaint.facts.get(i));
            if (!(fact.subject() instanceof Operation.Write)) { // a write without an answer follows from nothing
                explain(fact, i * i * NEXT);
            }
        }
        if (complaint.isOmission) {
            return;
        }
        complaint.facts.stream()
                .limit(1)
                .flatMap(fact -> steps.trigger(complaint.completion(fact)).stream())
                .flatMap(answer -> steps.request(answer).stream())
                .filter(request -> !complaint.nodes.contains(request.node()))
                .forEach(this::showSource);
    }

    /// Follows the node that answered a request wrongly: proposes its last message with a quoted value, or else its
    /// rarest messages.
    private void showSource(Step request) {
        List<Step> received = steps.before(request.node(), request)
                .filter(step -> step.is(Kind.DELIVER))
                .toList();
        Optional<Step> carrier = received.stream()
                .filter(step -> !values.isEmpty() && !lacksValues(step))
                .findFirst();
        ranking.propose(
                LIKELY - NEXT,
                carrier.map(Stream::of)
                        .orElseGet(() -> ranking.varied(received.stream()).limit(2)));
    }

    /// Proposes what the node of a fact had just received and reported, and the requests that those messages answered.
    private void explain(Step fact, int offset) {
        List<Step> inputs = steps.inputs(fact);
        boolean isReaction =
                steps.trigger(fact).filter(input -> !input.is(Kind.TIMER)).isPresent();
        ranking.propose(
                (isReaction ? DIRECT : LIKELY + NEXT) + offset, inputs.stream().limit(1));
        ranking.propose(
                (isReaction ? DIRECT + NEXT : POSSIBLE) + 2 * offset,
                inputs.stream().skip(1));
        ranking.propose(LIKELY - NEXT + 2 * offset, steps.trigger(fact).flatMap(steps::request).stream());
        ranking.propose(
                (isReaction ? LIKELY + NEXT : BACKGROUND) + offset,
                inputs.stream().limit(1).flatMap(steps::causes));
        ranking.propose(
                POSSIBLE + offset,
                inputs.stream().skip(1).flatMap(input -> steps.causes(input).limit(1)));

        ranking.propose(
                LIKELY - NEXT + 4 * offset,
                inputs.stream().limit(1).filter(this::lacksValues).flatMap(this::exchangeBefore));

        // The messages with a quoted value say more than the other recent steps of the node.
        int recent = (values.isEmpty() ? POSSIBLE : BACKGROUND - NEXT) + offset;
        Stream<Step> received = steps.before(fact.node(), fact).filter(step -> step.is(Kind.DELIVER));
        if (complaint.isException) {
            ranking.propose(LIKELY, Stream.concat(steps.trigger(fact).stream(), received.limit(3)));
        } else {
            ranking.propose(
                    recent,
                    StepsToFailure.firstOfEach(received.limit(PROPOSALS_MAX), Step::type)
                            .limit(3));
        }
        ranking.propose(
                recent,
                StepsToFailure.firstOfEach(
                                steps.sentBy(fact.node()).reversed().stream()
                                        .filter(sent -> sent.origin.isBefore(fact))
                                        .limit(PROPOSALS_MAX),
                                Step::type)
                        .limit(2));
        if (!(fact.subject() instanceof Operation)) {
            ranking.propose(recent + NEXT, reportsBefore(fact).limit(2));
        }
        if (complaint.isOmission && values.isEmpty()) {
            ranking.propose(LIKELY - NEXT + offset, newsBefore(fact).limit(2));
            reportsBefore(fact)
                    .filter(report -> report.type().equals(fact.type()))
                    .findFirst()
                    .ifPresent(before -> ranking.propose(
                            LIKELY + offset, Stream.concat(Stream.of(before), steps.trigger(before).stream())));
        }
    }

    /// Whether a message contains none of the quoted values. If it has led to a fact, an earlier message has prepared
    /// that fact.
    private boolean lacksValues(Step message) {
        return message.isMessage()
                && !values.isEmpty()
                && values.stream().noneMatch(value -> Words.contains(texts.of(message), value));
    }

    /// The last different message of the same type on the same link, and its answer; empty if it had no answer.
    private Stream<Step> exchangeBefore(Step message) {
        return steps.before(message.node(), message)
                .filter(step -> step.channel().equals(message.channel())
                        && !step.subject().equals(message.subject()))
                .limit(1)
                .flatMap(request -> steps.sentBy(message.node()).stream()
                        .filter(sent -> sent.origin.coincidesWith(request)
                                && sent.receiver().equals(request.sender()))
                        .limit(1)
                        .flatMap(answer -> Stream.of(request, answer)));
    }

    /// The last messages before a step that told its node something new, latest first, and one of each type.
    private Stream<Step> newsBefore(Step step) {
        List<Step> news = StepsToFailure.firstOfEach(
                        steps.at(step.node()).stream().filter(each -> each.is(Kind.DELIVER) && each.isBefore(step)),
                        texts::of)
                .toList();
        Stream<Step> recent = steps.before(step.node(), step)
                .filter(each -> each.is(Kind.DELIVER))
                .limit(PROPOSALS_MAX);
        return StepsToFailure.firstOfEach(recent.filter(news::contains), Step::type)
                .filter(each -> each.repetitions < PROPOSALS_MAX);
    }

    /// The earlier reports of a node, latest first. A program's line and the fact that was read from it count as one
    /// report.
    private Stream<Step> reportsBefore(Step step) {
        Set<Step> sources = complaint.facts.stream()
                .flatMap(fact -> Stream.of(fact, complaint.completion(fact)))
                .filter(fact -> !(fact.subject() instanceof ProgramObservation.Output) && !complaint.isException)
                .flatMap(fact -> steps.before(fact.node(), fact)
                        .takeWhile(fact::coincidesWith)
                        .filter(each -> each.subject() instanceof ProgramObservation.Output)
                        .limit(1))
                .collect(ImmutableSet.toImmutableSet());
        return steps.before(step.node(), step)
                .filter(each -> Complaint.isReport(each) && !sources.contains(each))
                .filter(each -> !(each.subject() instanceof Property.Event event)
                        || event.line().isEmpty());
    }

    /// Proposes what the nodes reported just as they took the steps of the trail, and where their threads were
    /// interrupted.
    void showRemarks(List<Step> core) {
        for (Step row : core) {
            if (!(row.subject() instanceof Operation)) {
                ranking.propose(
                        Math.max(LIKELY, ranking.rankOf(row) + DIRECT + 2 * NEXT),
                        reportsBefore(row.origin).limit(1).filter(row.origin::coincidesWith));
            }
        }
        Set<Address> nodes = Ranking.nodesIn(core);
        long begin = Ranking.beginOf(core);
        ranking.propose(
                LIKELY,
                StepsToFailure.firstOfEach(
                                core.stream()
                                        .sorted(Step.IN_ORDER.reversed())
                                        .flatMap(row -> steps.interruption(row).stream()),
                                Step::subject)
                        .limit(2));
        ranking.propose(
                POSSIBLE,
                StepsToFailure.firstOfEach(
                                steps.all.reversed().stream()
                                        .filter(step -> step.subject() instanceof ProgramObservation.Preempted
                                                && step.atNanos() >= begin
                                                && nodes.contains(step.node())),
                                Step::subject)
                        .limit(2));
    }

    /// Proposes the line that a program printed when it received one of the more telling messages.
    void showReactions() {
        List<Step> received = ranking.ranked().stream()
                .filter(step -> step.is(Kind.DELIVER)
                        && ranking.rankOf(step) < POSSIBLE
                        && complaint.facts.stream().map(complaint::completion).noneMatch(step::coincidesWith))
                .toList();
        for (Step message : received) {
            ranking.propose(
                    ranking.rankOf(message) + DIRECT,
                    steps.at(message.node()).stream()
                            .filter(step -> step.coincidesWith(message)
                                    && message.isBefore(step)
                                    && step.subject() instanceof ProgramObservation.Output)
                            .limit(1));
        }
    }
}
