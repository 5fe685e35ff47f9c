package dsim.scenarios.trail;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.check.Operation;
import dsim.check.Property;
import dsim.network.DropReason;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Orders the steps of a failed run by how much they explain. Each rule proposes a few steps with a rank, and a lower rank comes first.
 * The further proposals of a rule get ever higher ranks, so that no rule can fill the trail alone.
 */
final class Ranking {

    private static final int FACT = 0;
    private static final int DIRECT = 10;
    private static final int LIKELY = 20;
    private static final int POSSIBLE = 30;
    private static final int BACKGROUND = 40;

    /** The difference in rank between two successive proposals of a rule. */
    private static final int NEXT = 3;

    private static final int PROPOSALS_MAX = 12;

    /** If a run has no more faults than this, as after shrinking, all of them are likely to matter. */
    private static final int FEW_FAULTS = 3;

    private final Steps steps;
    private final Complaint complaint;
    private final Faults faults;
    private final MessageText texts;
    private final List<String> values;

    /** The nodes of the complaint, and the nodes whose messages have triggered its facts. */
    private final Set<Address> central = new HashSet<>();

    private final Map<Step, Integer> ranks = new LinkedHashMap<>();

    Ranking(
            Steps steps,
            Complaint complaint,
            Faults faults,
            MessageText texts,
            List<String> values,
            List<FailedRun.Promotion> promotions) {
        this.steps = steps;
        this.complaint = complaint;
        this.faults = faults;
        this.texts = texts;
        this.values = values;
        central.addAll(complaint.nodes);
        complaint.facts.forEach(
                fact -> steps.trigger(complaint.completion(fact)).ifPresent(input -> central.add(input.sender())));
        applyRules(promotions);
    }

    private void applyRules(List<FailedRun.Promotion> promotions) {
        complaint.facts.forEach(fact -> propose(FACT, fact));
        propose(
                FACT,
                steps.all.reverse().stream()
                        .filter(step ->
                                step.subject() instanceof ProgramObservation.Exited exit && exit.status() != 0));
        for (int i = 0; i < complaint.facts.size(); i++) {
            Step fact = complaint.completion(complaint.facts.get(i));
            if (!(fact.subject() instanceof Operation.Write)) { // a write without an answer follows from nothing
                explain(fact, i * i * NEXT);
            }
        }
        values.forEach(this::follow);
        if (complaint.isOmission) {
            for (int i = 0; i < complaint.nodes.size(); i++) {
                showWaiting(complaint.nodes.get(i), (values.isEmpty() ? DIRECT : BACKGROUND) + 2 * i * NEXT);
            }
            showRetries();
        }
        List<Step> core =
                ranked().stream().filter(step -> rankOf(step) < POSSIBLE).toList();
        showDisturbances(core);
        showRoles(core, promotions);
        showFaults(core);
        showRemarks(core);
        showReactions();
    }

    /** The {@link #ranked} steps without those that would only fill a short trail. */
    List<Step> withoutBackground() {
        return ranked().stream().filter(step -> rankOf(step) < BACKGROUND).toList();
    }

    /** The steps that may explain the failure, the most telling first. */
    List<Step> ranked() {
        return ranks.keySet().stream()
                .sorted(Comparator.comparingInt(this::rankOf))
                .toList();
    }

    private int rankOf(Step step) {
        return ranks.getOrDefault(step, BACKGROUND);
    }

    private void propose(int rank, Step step) {
        if (!Faults.hitsOneMessage(step)) {
            ranks.merge(step, rank, Math::min);
        }
    }

    private void propose(int firstRank, Stream<Step> candidates) {
        int rank = firstRank;
        for (Step step :
                candidates.filter(this::isInformative).limit(PROPOSALS_MAX).toList()) {
            if (ranks.getOrDefault(step, Integer.MAX_VALUE) > rank) {
                propose(rank, step);
                rank += NEXT;
            }
        }
    }

    /** A restart is told with its crash. What follows the wrong step, and what is sent to a node that does not exist, explains nothing. */
    private boolean isInformative(Step step) {
        boolean isAfterwards = !complaint.isOmission
                && step.is(Kind.SEND)
                && !step.isDisturbed()
                && complaint.facts.stream().allMatch(fact -> fact.isBefore(step));
        return !step.is(Kind.START) && !isAfterwards && !Faults.isLostBy(DropReason.NO_SUCH_NODE, step);
    }

    /** Proposes what the node of a fact had just received and reported, and the requests that those messages answered. */
    private void explain(Step fact, int offset) {
        List<Step> inputs = steps.inputs(fact);
        boolean isReaction = steps.trigger(fact).isPresent();
        propose((isReaction ? DIRECT : LIKELY + NEXT) + offset, inputs.stream().limit(1));
        propose(
                (isReaction ? DIRECT + NEXT : POSSIBLE) + 2 * offset,
                inputs.stream().skip(1));
        propose(LIKELY + NEXT + offset, inputs.stream().limit(1).flatMap(this::causes));
        propose(
                POSSIBLE + offset,
                inputs.stream().skip(1).flatMap(input -> causes(input).limit(1)));

        propose(
                LIKELY - NEXT + 4 * offset,
                inputs.stream().limit(1).filter(this::lacksValues).flatMap(this::exchangeBefore));

        // The messages with a quoted value say more than the other recent steps of the node.
        int recent = (values.isEmpty() ? POSSIBLE : BACKGROUND - NEXT) + offset;
        Stream<Step> received = steps.before(fact.node(), fact).filter(step -> step.is(Kind.DELIVER));
        if (complaint.isException) {
            propose(LIKELY, received.limit(3));
        } else {
            propose(
                    recent,
                    Steps.firstOfEach(received.limit(PROPOSALS_MAX), Step::type).limit(3));
        }
        propose(
                recent,
                Steps.firstOfEach(
                                steps.sentBy(fact.node()).reverse().stream()
                                        .filter(sent -> sent.origin.isBefore(fact))
                                        .limit(PROPOSALS_MAX),
                                Step::type)
                        .limit(2));
        if (!(fact.subject() instanceof Operation)) {
            propose(recent + NEXT, reportsBefore(fact).limit(2));
        }
        if (complaint.isOmission && values.isEmpty()) {
            propose(LIKELY - NEXT + offset, newsBefore(fact).limit(2));
            reportsBefore(fact)
                    .filter(report -> report.type().equals(fact.type()))
                    .findFirst()
                    .ifPresent(before ->
                            propose(LIKELY + offset, Stream.concat(Stream.of(before), steps.trigger(before).stream())));
        }
    }

    /** Whether a message contains none of the quoted values. If it has led to a fact, an earlier message has prepared that fact. */
    private boolean lacksValues(Step message) {
        return message.isMessage()
                && !values.isEmpty()
                && values.stream().noneMatch(value -> Words.contains(texts.of(message), value));
    }

    /** The last different message of the same type on the same link, and its answer; empty if it had no answer. */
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

    /** The messages before a step that told its node something new, latest first, and one of each type. */
    private Stream<Step> newsBefore(Step step) {
        List<Step> news = Steps.firstOfEach(
                        steps.at(step.node()).stream().filter(each -> each.is(Kind.DELIVER) && each.isBefore(step)),
                        texts::of)
                .toList();
        return Steps.firstOfEach(Lists.reverse(news).stream().limit(PROPOSALS_MAX), Step::type)
                .filter(each -> each.repetitions < PROPOSALS_MAX);
    }

    /** The earlier reports of a node, latest first. A program's line and the fact that was read from it count as one report. */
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

    /** Proposes what the nodes reported just as they took the steps of the trail, and where their threads were interrupted. */
    private void showRemarks(List<Step> core) {
        for (Step row : core) {
            if (!(row.subject() instanceof Operation)) {
                propose(
                        Math.max(LIKELY, rankOf(row) + DIRECT + 2 * NEXT),
                        reportsBefore(row.origin).limit(1).filter(row.origin::coincidesWith));
            }
        }
        Set<Address> nodes = nodesIn(core);
        long begin = beginOf(core);
        propose(
                LIKELY,
                Steps.firstOfEach(
                                core.stream()
                                        .sorted(Step.IN_ORDER.reversed())
                                        .flatMap(row -> steps.interruption(row).stream()),
                                Step::subject)
                        .limit(2));
        propose(
                POSSIBLE,
                Steps.firstOfEach(
                                steps.all.reverse().stream()
                                        .filter(step -> step.subject() instanceof ProgramObservation.Preempted
                                                && step.atNanos() >= begin
                                                && nodes.contains(step.node())),
                                Step::subject)
                        .limit(2));
    }

    /** Proposes the line that a program printed when it received one of the more telling messages. */
    private void showReactions() {
        List<Step> received = ranked().stream()
                .filter(step -> step.is(Kind.DELIVER)
                        && rankOf(step) < POSSIBLE
                        && complaint.facts.stream().map(complaint::completion).noneMatch(step::coincidesWith))
                .toList();
        for (Step message : received) {
            propose(
                    rankOf(message) + DIRECT,
                    steps.at(message.node()).stream()
                            .filter(step -> step.coincidesWith(message)
                                    && message.isBefore(step)
                                    && step.subject() instanceof ProgramObservation.Output)
                            .limit(1));
        }
    }

    /** The input that caused a message, and the message that caused this input. A longer chain would only lead into heartbeats. */
    private Stream<Step> causes(Step message) {
        Optional<Step> cause = Optional.of(message).filter(Step::isMessage).flatMap(each -> steps.trigger(each.origin));
        return Stream.concat(
                cause.stream(),
                cause
                        .filter(Step::isMessage)
                        .flatMap(each -> steps.trigger(each.origin))
                        .filter(Step::isMessage)
                        .stream());
    }

    /** Proposes the messages that carried a value, the first of each type on each link, and what made a node send the very first. */
    private void follow(String value) {
        List<Step> carriers = Steps.firstOfEach(
                        steps.messages.stream().filter(message -> Words.contains(texts.of(message), value)),
                        message -> List.of(
                                message.channel(),
                                message.isDuplicate,
                                values.stream()
                                        .filter(each -> Words.contains(texts.of(message), each))
                                        .toList()))
                .sorted(Comparator.comparingInt(this::distance).thenComparingLong(this::nanosToNextFact))
                .toList();
        propose(LIKELY - NEXT, Steps.firstOfEach(carriers.stream().filter(step -> step.is(Kind.DELIVER)), Step::type));
        propose(
                complaint.isOmission ? DIRECT : LIKELY,
                carriers.stream()
                        .filter(step -> step.isDisturbed() || step.is(Kind.SEND))
                        .limit(1));
        propose(POSSIBLE - NEXT, carriers.stream());
        if (complaint.isOmission) {
            carriers.stream()
                    .filter(step -> step.is(Kind.DELIVER))
                    .max(Step.IN_ORDER)
                    .ifPresent(this::showDeadEnd);
        }
        carriers.stream()
                .map(message -> message.origin)
                .min(Step.IN_ORDER)
                .filter(first -> steps.trigger(first).isPresent())
                .ifPresent(first -> propose(
                        value.equals(values.get(0)) && complaint.operations.isEmpty() ? LIKELY - NEXT : POSSIBLE,
                        steps.inputs(first).stream().filter(Step::isMessage)));
    }

    /** Proposes the next messages of the same type to and from the node at which a value has stopped spreading. */
    private void showDeadEnd(Step last) {
        Predicate<Step> isNext = step -> step.isMessage()
                && last.isBefore(step)
                && step.type().equals(last.type())
                && !step.subject().equals(last.subject());
        propose(LIKELY, last);
        propose(LIKELY + NEXT, steps.at(last.node()).stream().filter(isNext).limit(1));
        propose(LIKELY + NEXT, steps.sentBy(last.node()).stream().filter(isNext).limit(2));
    }

    /** Proposes the messages on which any node has got stuck, so that it repeats them to the end, and what that node has missed since. */
    private void showRetries() {
        List<Step> retries = Steps.firstOfEach(steps.messages.reverse().stream(), Step::channel)
                .filter(last -> last.isRepetition)
                .flatMap(last -> steps.sentBy(last.sender()).stream()
                        .filter(step -> step.channel().equals(last.channel()))
                        .skip(1)
                        .filter(step -> !step.isRepetition
                                && step.repetitions > 2
                                && step.subject().equals(last.subject())))
                .sorted(Step.IN_ORDER)
                .limit(2)
                .toList();
        for (Step retry : retries) {
            List<Step> missed = varied(steps.at(retry.sender()).stream()
                            .filter(step -> step.isLost() && retry.origin.isBefore(step)))
                    .limit(1)
                    .toList();
            propose(
                    !values.isEmpty() ? BACKGROUND : missed.isEmpty() ? POSSIBLE : LIKELY - NEXT,
                    Stream.concat(Stream.of(retry), missed.stream()));
        }
    }

    /** Messages between the central nodes come first, then messages to these nodes, and then messages from them. */
    private int distance(Step message) {
        return (central.contains(message.receiver()) ? 0 : 2)
                + (central.contains(message.sender()) ? 0 : 1)
                + (message.sender().equals(message.receiver()) ? 2 : 0);
    }

    /** The time from a message to the next fact that its sender or receiver reports, and whose value it carries. */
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

    /** Proposes what a node sent and was sent after its last change, and where it still waits. */
    private void showWaiting(Address node, int rank) {
        long since = complaint.facts.stream()
                .filter(fact -> fact.node().equals(node))
                .findFirst()
                .or(() -> complaint.facts.stream().findFirst())
                .map(Step::atNanos)
                .orElse(0L);
        List<Step> sent = steps.sentBy(node).stream()
                .filter(step -> step.origin.atNanos() >= since)
                .toList();
        List<Step> later =
                steps.at(node).stream().filter(step -> step.atNanos() >= since).toList();
        for (List<Step> messages :
                List.of(sent, later.stream().filter(Step::isMessage).toList())) {
            propose(
                    rank + NEXT,
                    Steps.firstOfEach(varied(messages.stream()), step -> List.of(step.type(), step.isLost())));
            propose(rank + LIKELY, varied(messages.stream()));
        }
        propose(rank + LIKELY, varied(Lists.reverse(sent).stream()).limit(2));
        propose(
                rank + DIRECT,
                Steps.firstOfEach(
                                later.stream()
                                        .filter(step -> (step.is(Kind.TIMER) && step.atNanos() > since)
                                                || step.is(Kind.DISCONNECT)),
                                Step::type)
                        .limit(2));
        propose(
                rank + DIRECT,
                later.stream()
                        .filter(step -> step.subject() instanceof ProgramObservation.Exited
                                || step.subject() instanceof ProgramObservation.Raised
                                || (step.subject() instanceof ProgramObservation.Waiting waiting
                                        && !waiting.places().isEmpty())));
    }

    /** The first message of each type on each link. Each type is shown once before any is repeated, and rare types come first. */
    private Stream<Step> varied(Stream<Step> messages) {
        List<Step> first = Steps.firstOfEach(messages.filter(this::isInformative), Step::channel)
                .sorted(Comparator.comparingInt(steps::frequency).thenComparingInt(this::distance))
                .toList();
        return Stream.concat(
                        Steps.firstOfEach(first.stream(), step -> List.of(step.type(), step.event.kind())),
                        first.stream())
                .distinct();
    }

    private static Set<Address> nodesIn(List<Step> rows) {
        return rows.stream()
                .flatMap(step -> Stream.of(step.sender(), step.receiver()))
                .collect(ImmutableSet.toImmutableSet());
    }

    private static long beginOf(List<Step> rows) {
        return rows.stream().mapToLong(step -> step.origin.atNanos()).min().orElse(0);
    }

    /** Proposes the last messages to the trail's nodes that were lost, late or duplicated while the trail went on. */
    private void showDisturbances(List<Step> core) {
        Set<Address> nodes = nodesIn(core);
        long begin = beginOf(core);
        List<Step> disturbed = steps.messages.reverse().stream()
                .filter(step -> step.isDisturbed() && step.atNanos() >= begin && nodes.contains(step.receiver()))
                .toList();
        propose(
                LIKELY + NEXT,
                varied(disturbed.stream().filter(step -> step.is(Kind.DELIVER))).limit(2));
        propose(POSSIBLE, varied(disturbed.stream()).limit(3));
    }

    /** Proposes the moment at which each node of the trail last took a role, unless one of its reports shows that moment. */
    private void showRoles(List<Step> core, List<FailedRun.Promotion> promotions) {
        Set<Address> nodes = nodesIn(core);
        Stream<Step> latestFirst = Lists.reverse(promotions).stream()
                .filter(each -> nodes.contains(each.node()))
                .limit(2)
                .map(this::stepOf);
        List<Step> takeovers = latestFirst
                .filter(step -> complaint.facts.stream().noneMatch(step::coincidesWith))
                .toList();
        propose(LIKELY - NEXT, takeovers.stream());
        // If a node took over between the facts, its election may be the wrong step.
        takeovers.stream()
                .filter(step -> complaint.facts.stream().anyMatch(fact -> fact.isBefore(step)))
                .limit(1)
                .flatMap(step -> steps.trigger(step).stream())
                .forEach(vote -> propose(
                        complaint.nodes.contains(vote.node()) ? LIKELY - NEXT : POSSIBLE,
                        Stream.concat(causes(vote).limit(1), Stream.of(vote))));
    }

    private Step stepOf(FailedRun.Promotion promotion) {
        return steps.at(promotion.node()).reverse().stream()
                .filter(step -> step.atNanos() == promotion.atNanos() && Complaint.isReport(step))
                .findFirst()
                .orElseGet(() -> new Step(
                        new TraceEvent().set(Kind.OBSERVATION, promotion.atNanos(), promotion.node(), promotion),
                        Long.MAX_VALUE));
    }

    /** Proposes the crashes and pauses of the trail's nodes, and the faults that have disturbed its messages. */
    private void showFaults(List<Step> core) {
        long begin = beginOf(core);
        List<Step> outages = core.stream()
                .flatMap(row -> nodesIn(List.of(row)).stream()
                        .flatMap(node -> steps.before(node, row)
                                .filter(step -> step.is(Kind.CRASH) || step.is(Kind.PAUSE))
                                .limit(2)))
                .filter(outage -> outage.end.map(TraceEvent::timeNanos).orElse(begin) >= begin)
                .distinct()
                .toList();
        propose(DIRECT + NEXT, outages.stream().filter(step -> step.is(Kind.CRASH)));
        propose(LIKELY + NEXT, outages.stream());
        Set<Address> nodes = nodesIn(core);
        propose(
                complaint.isOmission ? LIKELY : POSSIBLE,
                faults.all.reverse().stream()
                        .filter(step -> step.is(Kind.CRASH) && (nodes.contains(step.node()) || step.end.isEmpty()))
                        .limit(2));
        if (faults.all.size() <= FEW_FAULTS) {
            faults.all.forEach(fault -> showEffect(fault, core));
        }
        for (Step step : ranked()) {
            faults.causeOf(step)
                    .ifPresent(fault -> propose(rankOf(step) + (complaint.isOmission ? NEXT : DIRECT), fault));
        }
        ranked().stream().filter(step -> step.is(Kind.CRASH)).forEach(this::showLostState);
    }

    /** Proposes a fault, the messages that it disturbed, and any repetition of the request that such a message answered. */
    private void showEffect(Step fault, List<Step> core) {
        propose(fault.is(Kind.FAULT) ? POSSIBLE - NEXT : LIKELY, fault);
        List<Step> hit = varied(steps.messages.stream().filter(message -> Faults.hasDisturbed(fault, message)))
                .limit(2)
                .toList();
        int rank = complaint.isOmission || Faults.hitsOneMessage(fault)
                ? LIKELY - NEXT
                : core.stream().anyMatch(step -> Faults.hasDisturbed(fault, step)) ? BACKGROUND : POSSIBLE - NEXT;
        propose(rank, hit.stream());
        hit.stream()
                .limit(1)
                .flatMap(message -> steps.trigger(message.origin).stream())
                .filter(Step::isMessage)
                .forEach(request -> propose(
                        rank + NEXT,
                        steps.at(request.node()).stream()
                                .filter(step -> !step.isBefore(request)
                                        && step.sender().equals(request.sender())
                                        && step.subject().equals(request.subject()))
                                .limit(2)));
    }

    /** Proposes what a node had saved when it crashed, what a power loss took from its files, and its first line afterwards. */
    private void showLostState(Step crash) {
        propose(
                rankOf(crash) + NEXT,
                steps.at(crash.node()).stream()
                        .filter(crash::coincidesWith)
                        .filter(step -> (step.is(Kind.PERSIST) && crash.end.isPresent())
                                || step.subject() instanceof ProgramObservation.Unsynced));
        crash.end.ifPresent(restart -> propose(
                rankOf(crash) + DIRECT,
                steps.at(crash.node()).stream()
                        .filter(step -> step.atNanos() == restart.timeNanos()
                                && step.subject() instanceof ProgramObservation.Output
                                && complaint.facts.stream().noneMatch(step::coincidesWith))
                        .limit(1)));
    }
}
