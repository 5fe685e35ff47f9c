package dsim.scenarios.trail;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.document.Numbers;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.network.DropReason;
import dsim.trace.MessageIdentity;
import dsim.trace.Payload;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The faults that had an effect before a failure, and the messages that each of them has disturbed. */
final class Faults {

    /** A step for each fault of the network or of a clock, and for each crash or pause of a node, oldest first. */
    final ImmutableList<Step> all;

    private final long failureNanos;

    Faults(FailedRun run, Steps steps) {
        failureNanos = run.failure().atNanos();
        Stream<Step> ofNetwork = run.faults().lines().stream()
                .filter(line -> line.affected() > 0
                        && line.firedAtNanos().orElse(0) <= run.failure().atNanos())
                .filter(line -> kindOf(line).scope() != FaultKind.Scope.NODES || kindOf(line) == FaultKind.CLOCK)
                .map(line -> new Step(new TraceEvent().set(Kind.FAULT, beginOf(line), TraceEvent.noNode(), line), 0));
        all = Stream.concat(ofNetwork, steps.all.stream().filter(step -> step.is(Kind.CRASH) || step.is(Kind.PAUSE)))
                .sorted(Step.IN_ORDER)
                .collect(ImmutableList.toImmutableList());
    }

    /** The faults that were not over when the check failed, latest first. */
    Stream<Step> lasting() {
        return all.reverse().stream()
                .filter(fault -> fault.subject() instanceof FaultReport.Line line
                        ? !hitsOneMessage(fault)
                                && line.entry()
                                        .lasting()
                                        .filter(time -> fault.atNanos() + time.toNanos() < failureNanos)
                                        .isEmpty()
                        : fault.end.isEmpty());
    }

    private static FaultKind kindOf(FaultReport.Line line) {
        return line.entry().fault().kind();
    }

    /** Whether a fault loses or delays a single message. The row of that message then says it all. */
    static boolean hitsOneMessage(Step fault) {
        return fault.subject() instanceof FaultReport.Line line && kindOf(line).scope() == FaultKind.Scope.MESSAGE;
    }

    private static long beginOf(FaultReport.Line line) {
        return (line.entry().fault().singleMessage().isPresent() ? line.firedAtNanos() : line.armedAtNanos()).orElse(0);
    }

    /** The fault that has lost, delayed or duplicated a message; empty if the ordinary network did. */
    Optional<Step> causeOf(Step message) {
        return all.reverse().stream()
                .filter(fault -> hasDisturbed(fault, message))
                .findFirst();
    }

    static boolean hasDisturbed(Step fault, Step message) {
        long sentNanos = message.origin.atNanos();
        long endNanos = message.is(Kind.DELIVER)
                ? message.atNanos()
                : message.end.map(TraceEvent::timeNanos).orElse(Long.MAX_VALUE);
        if (!(hitsOneMessage(fault) ? message.isMessage() : message.isDisturbed()) || endNanos < fault.atNanos()) {
            return false;
        } else if (fault.subject() instanceof FaultReport.Line line) {
            boolean isOver = hitsOneMessage(fault)
                    ? sentNanos != fault.atNanos()
                    : line.entry()
                            .lasting()
                            .filter(lasting -> sentNanos >= fault.atNanos() + lasting.toNanos())
                            .isPresent();
            return !isOver && (hitsOneMessage(fault) || canExplain(kindOf(line), message)) && covers(line, message);
        }
        return fault.node().equals(message.receiver())
                && sentNanos <= fault.end.map(TraceEvent::timeNanos).orElse(Long.MAX_VALUE)
                && (message.isLate
                        || (fault.is(Kind.CRASH)
                                && (isLostBy(DropReason.DOWN, message) || isLostBy(DropReason.CLOSED, message))));
    }

    /** TCP repeats what is lost, so a cut or a loss may also delay a message, or end its connection. */
    private static boolean canExplain(FaultKind kind, Step message) {
        boolean isDatagram = message.subject() instanceof Payload payload && payload.isDatagram();
        boolean isHeldUp = !isDatagram && (message.isLate || isLostBy(DropReason.CLOSED, message));
        return switch (kind) {
            case CUT, PARTITION -> isHeldUp || isLostBy(DropReason.CUT, message);
            case LOSS -> isHeldUp || isLostBy(DropReason.LOSS, message);
            case SLOW, REORDER -> message.isLate;
            case DUPLICATE -> message.isDuplicate;
            default -> false;
        };
    }

    static boolean isLostBy(DropReason reason, Step message) {
        return message.isLost() && message.end.orElseThrow().reason().equals(reason.toString());
    }

    private static boolean covers(FaultReport.Line line, Step message) {
        Address from = message.sender();
        Address to = message.receiver();
        Fault fault = line.entry().fault();
        List<ImmutableList<Address>> parts = line.parts();
        if (fault.singleMessage().isPresent()) {
            MessageIdentity single = fault.singleMessage().orElseThrow();
            return single.from().equals(from)
                    && single.to().equals(to)
                    && single.type().equals(message.type());
        } else if (fault instanceof Fault.OfLinks links && parts.size() == 2) {
            return (parts.get(0).contains(from) && parts.get(1).contains(to))
                    || (links.bothWays()
                            && parts.get(0).contains(to)
                            && parts.get(1).contains(from));
        }
        return parts.stream().anyMatch(block -> block.contains(from) != block.contains(to));
    }

    /** Counts the faults that are not among some steps, as a sentence; empty if there are none. */
    Optional<String> summaryWithout(Set<Step> shown) {
        List<Step> others = all.stream()
                .filter(fault -> !shown.contains(fault))
                .filter(fault -> !hitsOneMessage(fault) || shown.stream().noneMatch(step -> hasDisturbed(fault, step)))
                .toList();
        long crashes = others.stream().filter(fault -> fault.is(Kind.CRASH)).count();
        return others.isEmpty()
                ? Optional.empty()
                : Optional.of("Not shown: " + Numbers.counted(others.size(), "other fault") + " before the failure"
                        + (crashes == 0 ? "" : " (" + crashes + (crashes == 1 ? " crash)" : " crashes)")) + ".");
    }
}
