package dsim.scenarios.run.trail;

import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import dsim.actor.Address;
import dsim.check.Verdict;
import dsim.scenarios.program.ProgramObservation;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/// Puts the two parts of each split write together again. A program that reads on until its message is complete never
/// notices the split.
///
/// @param writes finds the writes that end in a message
record SplitWrites(Function<Payload, List<Payload>> writes, Verdict failure) {

    /// Replaces the steps of both parts by steps of the whole write, which arrives with its second part.
    List<Step> joined(List<Step> recorded) {
        Set<Long> fatal = Sets.union(messagesBeforeWrongSteps(recorded), partsThatArrivedAlone(recorded));
        List<Step> joined = new ArrayList<>();
        for (Step step : recorded) {
            if (!(step.subject() instanceof Payload part)) {
                joined.add(step);
                continue;
            }
            List<Payload> ended = writes.apply(part);
            if (ended.isEmpty()) {
                if (fatal.contains(step.event.message())) {
                    step.isFirstPart = true;
                    joined.add(step);
                }
            } else if (ended.getFirst().bytes().size() > part.bytes().size()) {
                joined.add(step.asRestOf(ended.getFirst()));
            } else {
                joined.add(step);
            }
        }
        return joined;
    }

    /// The ids of the first parts whose rest did not arrive, for example because the program had closed the connection.
    private Set<Long> partsThatArrivedAlone(List<Step> recorded) {
        Set<Long> arrived = recorded.stream()
                .filter(step -> step.is(Kind.DELIVER))
                .map(step -> step.event.message())
                .collect(ImmutableSet.toImmutableSet());
        Map<Address, Long> lastSent = new HashMap<>();
        Set<Long> alone = new HashSet<>();
        for (Step sent : Iterables.filter(recorded, step -> step.is(Kind.SEND))) {
            Long before = lastSent.put(sent.node(), sent.event.message());
            if (before != null && arrived.contains(before) && !arrived.contains(sent.event.message())) {
                alone.add(before);
            }
        }
        return alone;
    }

    /// The ids of the messages that nodes had received last when they raised an exception, or reported a fact of the
    /// failure.
    private Set<Long> messagesBeforeWrongSteps(List<Step> recorded) {
        Set<Long> facts = Stream.concat(failure.cause().stream(), failure.facts().stream())
                .map(TraceEvent::index)
                .collect(ImmutableSet.toImmutableSet());
        Map<Address, Long> lastReceived = new HashMap<>();
        Set<Long> found = new HashSet<>();
        for (Step step : recorded) {
            if (step.is(Kind.DELIVER)) {
                lastReceived.put(step.node(), step.event.message());
            } else if (step.subject() instanceof ProgramObservation.Raised || facts.contains(step.index)) {
                Optional.ofNullable(lastReceived.get(step.node())).ifPresent(found::add);
            }
        }
        return found;
    }
}
