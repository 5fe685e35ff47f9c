package dsim.scenarios.run.trail;

import static dsim.scenarios.run.trail.Ranking.DIRECT;
import static dsim.scenarios.run.trail.Ranking.LIKELY;
import static dsim.scenarios.run.trail.Ranking.NEXT;
import static dsim.scenarios.run.trail.Ranking.POSSIBLE;

import dsim.trace.TraceEvent.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.function.Predicate;

/// Proposes the messages that carried a quoted value.
record ValueRules(Ranking ranking, StepsToFailure steps, Complaint complaint, MessageText texts, List<String> values) {

    /// Proposes the messages that carried a value, the first of each type on each link, and what made a node send the
    /// very first.
    void follow(String value) {
        List<Step> carriers = StepsToFailure.firstOfEach(
                        steps.messages.stream().filter(message -> Words.contains(texts.of(message), value)),
                        message -> List.of(
                                message.channel(),
                                message.isDuplicate,
                                values.stream()
                                        .filter(each -> Words.contains(texts.of(message), each))
                                        .toList()))
                .sorted(Comparator.comparingInt(ranking::distance).thenComparingLong(this::nanosToNextFact))
                .toList();
        ranking.propose(
                LIKELY - NEXT,
                StepsToFailure.firstOfEach(carriers.stream().filter(step -> step.is(Kind.DELIVER)), Step::type));
        ranking.propose(
                complaint.isOmission ? DIRECT : LIKELY,
                carriers.stream()
                        .filter(step -> step.isDisturbed() || step.is(Kind.SEND))
                        .limit(1));
        ranking.propose(POSSIBLE - NEXT, carriers.stream());
        if (complaint.isOmission) {
            carriers.stream()
                    .filter(step -> step.is(Kind.DELIVER))
                    .max(Step.IN_ORDER)
                    .ifPresent(this::showDeadEnd);
        }
        carriers.stream()
                .map(message -> message.origin)
                .min(Step.IN_ORDER)
                .filter(first -> steps.trigger(first).filter(Step::isMessage).isPresent())
                .ifPresent(first -> ranking.propose(
                        value.equals(values.getFirst()) && complaint.operations.isEmpty() ? LIKELY - NEXT : POSSIBLE,
                        steps.inputs(first).stream().filter(Step::isMessage)));
    }

    /// At the node where a value has stopped spreading, proposes what overtook the value, and the next messages of its
    /// type.
    private void showDeadEnd(Step last) {
        Predicate<Step> isNext = step -> step.isMessage()
                && last.isBefore(step)
                && step.type().equals(last.type())
                && !step.subject().equals(last.subject());
        ranking.propose(LIKELY, last);
        ranking.propose(
                LIKELY,
                steps.before(last.node(), last)
                        .filter(step -> step.is(Kind.DELIVER) && last.origin.isBefore(step.origin))
                        .limit(1));
        ranking.propose(
                LIKELY + NEXT, steps.at(last.node()).stream().filter(isNext).limit(1));
        ranking.propose(
                LIKELY + NEXT, steps.sentBy(last.node()).stream().filter(isNext).limit(2));
    }

    /// The time from a message to the next fact that its sender or receiver reports, and whose value it carries.
    private long nanosToNextFact(Step message) {
        return complaint.facts.stream()
                .filter(fact ->
                        fact.node().equals(message.sender()) || fact.node().equals(message.receiver()))
                .filter(fact -> values.stream()
                        .anyMatch(value ->
                                Words.contains(texts.of(fact), value) && Words.contains(texts.of(message), value)))
                .mapToLong(fact -> complaint.completion(fact).atNanos() - message.atNanos())
                .filter(nanos -> nanos >= 0)
                .min()
                .orElse(Long.MAX_VALUE);
    }
}
