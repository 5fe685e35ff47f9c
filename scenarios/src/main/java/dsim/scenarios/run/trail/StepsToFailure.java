package dsim.scenarios.run.trail;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.Multimaps;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.scenarios.model.Group;
import dsim.scenarios.program.ProgramObservation;
import dsim.sim.socket.ConnectionSink.Incident;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// The steps of a run up to its failure, and what each node had just received when it took one.
final class StepsToFailure {

    /// A message is late if it takes this many times as long as the median message, and some milliseconds more.
    private static final int LATE_FACTOR = 3;

    private static final long LATE_MARGIN_NANOS = 5_000_000;

    /// A program may take this long to react to a message, because its threads take turns.
    private static final long REACTION_NANOS = 2_000_000;

    private static final int INPUTS_MAX = 4;

    /// All steps, oldest first.
    final ImmutableList<Step> all;

    final ImmutableList<Step> messages;

    /// The nodes that run programs.
    final ImmutableSet<Address> programs;

    private final ImmutableListMultimap<Address, Step> byNode;
    private final ImmutableListMultimap<Address, Step> bySender;
    private final Multiset<String> types = HashMultiset.create();

    StepsToFailure(List<Step> recorded, FailedRun run) {
        long failureNanos = run.failure().atNanos();
        // The timers of programs have no names, so they tell nothing.
        programs = run.scenario().nodes(Group::runsPrograms).collect(ImmutableSet.toImmutableSet());
        all = joined(recorded.stream()
                .filter(step -> step.atNanos() <= failureNanos)
                .filter(step -> !step.is(Kind.TIMER) || !programs.contains(step.node()))
                .toList());
        messages = all.stream().filter(Step::isMessage).collect(ImmutableList.toImmutableList());
        byNode = Multimaps.index(all, Step::receiver);
        bySender = Multimaps.index(
                ImmutableList.sortedCopyOf(Comparator.comparingLong(step -> step.origin.index), messages),
                Step::sender);
        messages.forEach(message -> types.add(message.type()));
        markLateMessages(failureNanos);
    }

    /// Joins the events of each message, attempt to connect, crash and pause into one step.
    private static ImmutableList<Step> joined(List<Step> recorded) {
        Set<Step> steps = new LinkedHashSet<>();
        Map<Long, Step> sendings = new HashMap<>();

        Map<Address, Step> outages = new HashMap<>();
        Map<Address, Step> lastEnds = new HashMap<>();
        Map<List<Address>, Step> attempts = new HashMap<>();
        for (Step step : recorded) {
            Step sending = sendings.get(step.event.message());
            if (step.is(Kind.SEND)) {
                sendings.put(step.event.message(), step);

            } else if (step.is(Kind.DELIVER) && sending != null) {
                step.origin = sending;
                step.isDuplicate = !steps.remove(sending) && step.subject().equals(sending.subject());
            } else if (step.is(Kind.DROP) && sending != null) {
                sending.end = Optional.of(step.event);
            } else if (step.is(Kind.CRASH) || step.is(Kind.PAUSE)) {
                outages.put(step.node(), step);
            } else if (step.subject() == Incident.UNANSWERED) {
                attempts.put(List.of(step.node(), step.event.peer()), step);
            } else if (step.subject() == Incident.ABANDONED) {
                step.origin =
                        Objects.requireNonNullElse(attempts.remove(List.of(step.node(), step.event.peer())), step);
                steps.remove(step.origin);
            } else if (step.subject() == Incident.PEER_GONE) {
                step.origin = lastEnds.getOrDefault(step.event.peer(), step);
            } else if (step.is(Kind.START) || step.is(Kind.RESUME)) {
                Optional.ofNullable(outages.remove(step.node()))
                        .ifPresent(outage -> outage.end = Optional.of(step.event));
            }
            if (step.is(Kind.CRASH) || step.subject() instanceof ProgramObservation.Exited) {
                lastEnds.put(step.node(), step);
            }
            if (!step.is(Kind.DROP) && !step.is(Kind.RESUME)) {
                steps.add(step);
            }
        }
        return ImmutableList.copyOf(steps);
    }

    private void markLateMessages(long failureNanos) {
        List<Long> ages = messages.stream()
                .filter(step -> step.is(Kind.DELIVER))
                .map(step -> step.atNanos() - step.origin.atNanos())
                .sorted()
                .toList();
        long limit = LATE_FACTOR * (ages.isEmpty() ? 0 : ages.get((ages.size() - 1) / 2)) + LATE_MARGIN_NANOS;
        for (Step message : messages) {
            long until = message.is(Kind.DELIVER) ? message.atNanos() : failureNanos;
            message.isLate = !message.isLost() && until - message.origin.atNanos() > limit;
        }
    }

    /// Counts how often each message is repeated.
    ///
    /// @param faultNanos the times at which faults began or ended
    void countRepetitions(ImmutableSortedSet<Long> faultNanos) {
        Map<List<Object>, Step> next = new HashMap<>();
        for (Step message : messages.reversed()) {
            message.phase = faultNanos.headSet(message.atNanos(), true).size();
            Step later = message.isDuplicate ? null : next.put(List.of(message.channel(), message.subject()), message);
            if (later != null) {
                message.repetitions = later.repetitions + 1;
                message.repetitionsInPhase = later.phase == message.phase ? later.repetitionsInPhase + 1 : 0;
                later.isRepetition = true;
            }
        }
    }

    /// The step of an event that a check has kept.
    Step of(TraceEvent event) {
        boolean isSending = event.kind() == Kind.SEND;
        return (isSending ? sentBy(event.node()) : at(event.node()))
                .stream()
                        .filter(step -> isSending
                                ? step.origin.index == event.index()
                                : step.index == event.index() && step.is(event.kind()))
                        .findFirst()
                        .orElseGet(() -> new Step(event, event.index()));
    }

    /// The steps of a node and the messages to it, oldest first.
    ImmutableList<Step> at(Address node) {
        return byNode.get(node);
    }

    /// The messages of a node, in the order in which it sent them.
    ImmutableList<Step> sentBy(Address node) {
        return bySender.get(node);
    }

    /// The steps of a node and the messages to it before a given step, latest first.
    Stream<Step> before(Address node, Step limit) {
        int found = Collections.binarySearch(at(node), limit, Step.IN_ORDER);
        return at(node).subList(0, found < 0 ? -found - 1 : found).reversed().stream();
    }

    /// How many messages have the type of a given message. Heartbeats have high numbers.
    int frequency(Step message) {
        return types.count(message.type());
    }

    /// The message or timer to which a node reacted with a step; empty if a program took the step on its own.
    Optional<Step> trigger(Step step) {
        return before(step.node(), step)
                .filter(Step::isInput)
                .findFirst()
                .filter(input -> step.atNanos() - input.atNanos() <= REACTION_NANOS
                        || interruption(input).isPresent());
    }

    /// The request to which a message is the answer; empty if its sender did not react to a message from its receiver.
    Optional<Step> request(Step answer) {
        return trigger(answer.origin)
                .filter(input -> answer.isMessage()
                        && input.isMessage()
                        && input.sender().equals(answer.receiver()));
    }

    /// The last thread switch at the node and instant of a step, after that step. It may have held up the program's
    /// reaction.
    Optional<Step> interruption(Step step) {
        return at(step.node()).reversed().stream()
                .filter(each -> each.subject() instanceof ProgramObservation.Preempted
                        && each.coincidesWith(step)
                        && step.isBefore(each))
                .findFirst();
    }

    /// What a node had just received when it took a step, latest first. Beside the last input, these are the messages
    /// that arrived at the same instant, and the other answers of a quorum: messages of the same type since the node
    /// last wrote to their senders.
    List<Step> inputs(Step step) {
        List<Step> earlier = before(step.node(), step)
                .filter(each -> each.isInput() && !each.is(Kind.TIMER))
                .limit(4 * INPUTS_MAX)
                .toList();
        if (earlier.isEmpty() || !earlier.getFirst().isMessage()) {
            return trigger(step).stream().toList();
        }
        Step last = earlier.getFirst();
        Map<Address, Long> askedAt = new HashMap<>();
        sentBy(step.node()).stream()
                .filter(sent -> sent.origin.isBefore(last))
                .forEach(sent -> askedAt.put(sent.receiver(), sent.origin.index));
        return earlier.stream()
                .filter(Step::isMessage)
                .filter(each -> each.coincidesWith(last)
                        || (each.type().equals(last.type())
                                && each.index > askedAt.getOrDefault(each.sender(), Long.MAX_VALUE)))
                .limit(INPUTS_MAX)
                .toList();
    }

    /// The first step for each key.
    static Stream<Step> firstOfEach(Stream<Step> steps, Function<Step, ?> key) {
        Map<Object, Step> first = new LinkedHashMap<>();
        steps.forEachOrdered(step -> first.putIfAbsent(key.apply(step), step));
        return first.values().stream();
    }

    /// The input that caused a message, and the message that caused this input. A longer chain would only lead into
    /// heartbeats.
    Stream<Step> causes(Step message) {
        Optional<Step> cause = Optional.of(message).filter(Step::isMessage).flatMap(each -> trigger(each.origin));
        return Stream.concat(
                cause.stream(),
                cause.filter(Step::isMessage).flatMap(each -> trigger(each.origin)).filter(Step::isMessage).stream());
    }
}
