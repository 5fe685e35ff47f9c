package dsim.scenarios.run.trail;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedSet;
import dsim.actor.Address;
import dsim.actor.DisconnectReason;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.plan.FaultPeriod;
import dsim.network.DropReason;
import dsim.sim.socket.ConnectionSink.Incident;
import dsim.trace.MessageIdentity;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The faults that had an effect before a failure, and the messages that each of them has disturbed.
final class Faults {

    /// If a fault hits more nodes, its row counts them.
    private static final int NAMES_MAX = 8;

    /// A step for each fault of the network or of a clock, and for each crash or pause of a node, oldest first.
    final ImmutableList<Step> all;

    Faults(FailedRun run, StepsToFailure steps) {
        long failureNanos = run.failure().atNanos();
        Stream<Step> ofNetwork = FaultPeriod.in(run.faults()).stream()
                .filter(period -> period.line().affected() > 0
                        && period.line().firedAtNanos().orElse(0) <= failureNanos)
                .filter(period -> period.kind().scope() != FaultKind.Scope.NODES
                        || period.kind().effect() == FaultKind.Effect.STEPS_CLOCKS)
                .map(period -> stepOf(period, failureNanos));
        all = Stream.concat(ofNetwork, steps.all.stream().filter(step -> step.is(Kind.CRASH) || step.is(Kind.PAUSE)))
                .sorted(Step.IN_ORDER)
                .collect(ImmutableList.toImmutableList());
    }

    private static Step stepOf(FaultPeriod period, long failureNanos) {
        Step fault = faultAt(beginOf(period.line()), period.line());
        long endNanos = hitsOneMessage(fault) ? fault.atNanos() : period.to();
        if (endNanos < failureNanos) {
            fault.end = Optional.of(new TraceEvent().set(Kind.FAULT_END, endNanos, TraceEvent.noNode(), period.line()));
        }
        return fault;
    }

    /// The steps that show a disturbance. If its events were not kept, or came after the failure, a new step describes
    /// it.
    List<Step> stepsOf(Disturbance disturbance, StepsToFailure steps) {
        if (!(disturbance instanceof Disturbance.OfFault fault)) {
            return List.of(faultAt(0, disturbance));
        }
        FaultReport.Line line = fault.line();
        Step described = faultAt(line.armedAtNanos().orElseThrow(), line);
        List<Step> kept = hitsOneMessage(described)
                ? steps.messages.stream()
                        .filter(message -> message.isDisturbed() && hasDisturbed(described, message))
                        .limit(1)
                        .toList()
                : all.stream().filter(step -> tellsOf(step, line)).toList();
        return kept.isEmpty() || kept.size() > NAMES_MAX ? List.of(described) : kept;
    }

    /// The step of a crash also tells of its restart.
    private static boolean tellsOf(Step step, FaultReport.Line line) {
        long nanos = kindOf(line).effect() == FaultKind.Effect.STARTS_NODES ? endOf(step) : step.atNanos();
        return step.subject().equals(line)
                || (kindOf(line).effect() != FaultKind.Effect.STEPS_CLOCKS
                        && line.nodes().contains(step.node())
                        && nanos == beginOf(line));
    }

    private static Step faultAt(long nanos, Object fault) {
        return new Step(new TraceEvent().set(Kind.FAULT, nanos, TraceEvent.noNode(), fault), 0);
    }

    /// The faults that were not over when the check failed, latest first.
    Stream<Step> lasting() {
        return all.reversed().stream().filter(fault -> fault.end.isEmpty());
    }

    /// The cuts and partitions that still separate some of the nodes when the check fails, latest first.
    Stream<Step> separating(List<Address> nodes) {
        return lasting()
                .filter(fault -> fault.subject() instanceof FaultReport.Line line
                        && kindOf(line).cuts()
                        && nodes.stream().anyMatch(from -> nodes.stream().anyMatch(to -> covers(line, from, to))));
    }

    /// When a fault ended; [Long#MAX_VALUE] if it lasts.
    static long endOf(Step fault) {
        return fault.end.map(TraceEvent::timeNanos).orElse(Long.MAX_VALUE);
    }

    ImmutableSortedSet<Long> beginsAndEnds() {
        return ImmutableSortedSet.copyOf(all.stream()
                .flatMap(fault -> Stream.of(fault.atNanos(), endOf(fault)))
                .toList());
    }

    /// Whether a message has not arrived because a fault has lost its segment, which TCP is going to repeat.
    boolean isHeldByTcp(Step message) {
        return message.subject() instanceof Payload
                && causeOf(message)
                        .filter(fault -> fault.subject() instanceof FaultReport.Line line
                                && kindOf(line).dropsMessages())
                        .isPresent();
    }

    /// Whether a message travels on a link that a fault affects, or comes from the node that a fault stops.
    static boolean isOnLinkOf(Step fault, Step message) {
        return fault.subject() instanceof FaultReport.Line line
                ? covers(line, message.sender(), message.receiver())
                : fault.node().equals(message.sender());
    }

    /// Whether a fault has ended a connection, or has kept it from opening.
    private static boolean hasCutOff(Step fault, Step trouble) {
        Address peer = trouble.event.peer();
        if (trouble.atNanos() < fault.atNanos() || trouble.origin.atNanos() > endOf(fault)) {
            return false;
        }
        if (fault.subject() instanceof FaultReport.Line line) {
            boolean isSilence = List.<Object>of(Incident.UNANSWERED, Incident.ABANDONED, DisconnectReason.TIMED_OUT)
                    .contains(trouble.subject());
            return isSilence && (covers(line, trouble.node(), peer) || covers(line, peer, trouble.node()));
        }
        return fault.is(Kind.CRASH) && fault.node().equals(peer);
    }

    private static FaultKind kindOf(FaultReport.Line line) {
        return line.entry().fault().kind();
    }

    /// Whether a fault loses or delays a single message. The row of that message then says it all.
    static boolean hitsOneMessage(Step fault) {
        return fault.subject() instanceof FaultReport.Line line && kindOf(line).scope() == FaultKind.Scope.MESSAGE;
    }

    private static long beginOf(FaultReport.Line line) {
        return (line.entry().fault().singleMessage().isPresent() ? line.firedAtNanos() : line.armedAtNanos()).orElse(0);
    }

    /// The fault that has lost, delayed or duplicated a message, or has cut off a connection; empty if the ordinary
    /// network did.
    Optional<Step> causeOf(Step message) {
        return all.reversed().stream()
                .filter(fault -> hasDisturbed(fault, message))
                .findFirst();
    }

    static boolean hasDisturbed(Step fault, Step message) {
        if (message.is(Kind.DISCONNECT)) {
            return hasCutOff(fault, message);
        }
        long sentNanos = message.origin.atNanos();
        long endNanos = message.is(Kind.DELIVER)
                ? message.atNanos()
                : message.end.map(TraceEvent::timeNanos).orElse(Long.MAX_VALUE);
        if (!(hitsOneMessage(fault) ? message.isMessage() : message.isDisturbed()) || endNanos < fault.atNanos()) {
            return false;
        } else if (fault.subject() instanceof FaultReport.Line line) {
            boolean isHit = line.entry()
                    .fault()
                    .singleMessage()
                    .map(single -> sentNanos == fault.atNanos() && single.type().equals(message.type()))
                    .orElseGet(() -> sentNanos < endOf(fault) && canExplain(kindOf(line), message));
            return isHit && covers(line, message.sender(), message.receiver());
        }
        return fault.node().equals(message.receiver())
                && sentNanos <= endOf(fault)
                && (message.isLate
                        || (fault.is(Kind.CRASH)
                                && (isLostBy(DropReason.DOWN, message) || isLostBy(DropReason.CLOSED, message))));
    }

    /// TCP repeats what is lost, so a cut or a loss may also delay a message, or end its connection.
    private static boolean canExplain(FaultKind kind, Step message) {
        boolean isDatagram = message.subject() instanceof Payload payload && payload.isDatagram();
        boolean isHeldUp = !isDatagram && (message.isLate || isLostBy(DropReason.CLOSED, message));
        return switch (kind.effect()) {
            case CUTS_LINKS -> isHeldUp || isLostBy(DropReason.CUT, message);
            case DROPS_MESSAGES -> isHeldUp || isLostBy(DropReason.LOSS, message);
            case DELAYS_MESSAGES -> message.isLate;
            case DUPLICATES_MESSAGES -> message.isDuplicate;
            case STOPS_NODES, CUTS_POWER, STARTS_NODES, FREEZES_NODES, STEPS_CLOCKS, HEALS_LINKS -> false;
        };
    }

    static boolean isLostBy(DropReason reason, Step message) {
        return message.isLost() && message.end.orElseThrow().reason().equals(reason.toString());
    }

    private static boolean covers(FaultReport.Line line, Address from, Address to) {
        Fault fault = line.entry().fault();
        List<ImmutableList<Address>> parts = line.parts();
        if (fault.singleMessage().isPresent()) {
            MessageIdentity single = fault.singleMessage().orElseThrow();
            return single.from().equals(from) && single.to().equals(to);
        } else if (fault instanceof Fault.OfLinks links && parts.size() == 2) {
            return (parts.get(0).contains(from) && parts.get(1).contains(to))
                    || (links.bothWays()
                            && parts.get(0).contains(to)
                            && parts.get(1).contains(from));
        }
        return parts.stream().anyMatch(block -> block.contains(from) != block.contains(to));
    }

    /// Counts the faults that are not among some steps, as a sentence; empty if there are none.
    Optional<String> summaryWithout(Set<Step> shown) {
        List<Step> others = all.stream()
                .filter(fault -> !shown.contains(fault))
                .filter(fault -> shown.stream()
                        .noneMatch(step -> step.subject() instanceof FaultReport.Line line && tellsOf(fault, line)))
                .filter(fault -> !hitsOneMessage(fault) || shown.stream().noneMatch(step -> hasDisturbed(fault, step)))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        long crashes = others.stream().filter(fault -> fault.is(Kind.CRASH)).count();
        String ofCrashes = " (" + crashes + (crashes == 1 ? " crash)" : " crashes)");
        return Optional.of("Not shown: " + Numbers.counted(others.size(), "other fault") + " before the failure"
                + (crashes == 0 ? "" : ofCrashes) + ".");
    }
}
