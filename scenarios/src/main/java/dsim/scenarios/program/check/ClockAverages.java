package dsim.scenarios.program.check;

import static dsim.algorithms.clocks.history.ClockAgreement.TOLERANCE_NANOS;
import static dsim.scenarios.program.check.ClockReading.onDial;
import static dsim.scenarios.program.check.ClockReading.relation;

import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import dsim.document.Answer;
import dsim.document.Status;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;

/// The check `clocks-agree` among programs. The last printed times must agree with each other, and must be a time that
/// a master of the Berkeley algorithm can have computed from the clocks of the machines.
final class ClockAverages {

    static final String INVENTED = "The programs invent their clocks, so dsim can judge only whether they agree";

    private static final String IF_INVENTED = ". If your programs invent their clocks, remove 'clock' from the groups";

    /// The two times that are furthest apart, and their distance.
    private record Spread(ClockReading ahead, ClockReading behind, long nanos) {

        static Spread of(List<ClockReading> times) {
            ClockReading first = times.getFirst();
            Comparator<ClockReading> byTime = Comparator.comparingLong(time -> time.aheadOf(first));
            ClockReading ahead = Collections.max(times, byTime);
            ClockReading behind = Collections.min(times, byTime);
            return new Spread(ahead, behind, ahead.aheadOf(first) - behind.aheadOf(first));
        }

        long slack() {
            return TOLERANCE_NANOS + Math.max(ahead.unitNanos(), behind.unitNanos());
        }

        /// How far the middle between the two times is ahead of true time.
        long middle() {
            return onDial(behind.aheadNanos() + nanos / 2);
        }
    }

    /// How far the first machine is ahead of true time. The other numbers count from it, and so avoid the dial's end.
    private long originNanos;

    /// How far each machine is ahead of the origin, apart from the corrections that its node has made.
    private final Map<String, Long> machines = new HashMap<>();

    private final LongSummaryStatistics range = new LongSummaryStatistics();

    /// The nodes from which each node has received a message. The master is the node with the most of them.
    private final SetMultimap<String, String> heard = LinkedHashMultimap.create();

    /// Whether a slave may be missing from an average: a node has crashed, or a slave has joined after the first time.
    private boolean hasMembershipChanged;

    private boolean hasTime;

    /// Whether a program has printed a time that no machine has shown.
    private boolean hasOtherTime;

    void on(TraceEvent event) {
        if (event.kind() == TraceEvent.Kind.DELIVER) {
            heard.put(event.node().host(), event.peer().host());
        }
        hasMembershipChanged |=
                event.kind() == TraceEvent.Kind.CRASH || (event.kind() == TraceEvent.Kind.START && hasTime);
    }

    void onMachine(String node, long aheadNanos) {
        originNanos = machines.isEmpty() ? aheadNanos : originNanos;
        long fromOrigin = onDial(aheadNanos - originNanos);
        machines.put(node, fromOrigin);
        range.accept(fromOrigin);
    }

    void onTime(ClockReading time) {
        hasTime = true;
        hasOtherTime |= !isInRange(onDial(time.aheadNanos() - originNanos), TOLERANCE_NANOS + time.unitNanos());
    }

    private boolean isInRange(long nanos, long slack) {
        return range.getMin() - slack <= nanos && nanos <= range.getMax() + slack;
    }

    /// The finding on the last time of each node.
    Finding finding(List<ClockReading> times) {
        int count = times.size();
        if (count < 2) {
            return Finding.vacuous(
                    0, "fewer than two nodes have printed a time", "Give at least two nodes a rule with 'clock'");
        }
        Spread spread = Spread.of(times);
        long slack = spread.slack();
        boolean doMachinesDiffer = range.getMax() - range.getMin() > slack;
        if (spread.nanos > slack) {
            return Finding.fail(
                    count,
                    spread.ahead.quotation() + " is " + relation(spread.nanos) + " " + spread.behind.quotation()
                            + (doMachinesDiffer && hasOtherTime ? IF_INVENTED : ""),
                    spread.ahead.event(),
                    spread.behind.event());
        } else if (doMachinesDiffer) {
            return ofAgreedTime(onDial(spread.middle() - originNanos), slack, count, spread.ahead.event());
        }
        return hasOtherTime
                ? Finding.pass(count, count + " times agree. " + INVENTED)
                : Finding.vacuous(
                        count,
                        "the machines' clocks agree, and so do all times that 'watch' has matched, so dsim has seen no"
                                + " correction",
                        ProgramClocks.WRONG_CLOCKS
                                + ". If your programs invent their clocks, let the rule also match the time that they"
                                + " print before the correction");
    }

    /// Whether the printed times cannot stem from the machines, whose clocks agree.
    boolean areInvented() {
        return hasOtherTime && range.getMax() - range.getMin() <= TOLERANCE_NANOS;
    }

    private Finding ofAgreedTime(long agreed, long slack, int count, TraceEvent example) {
        String result = count + " times agree, " + relation(onDial(originNanos + agreed)) + " true time";
        Optional<String> master = master();
        List<Long> slaves = slaves();
        List<Long> all = participants();
        boolean isMirrored = !slaves.isEmpty()
                && isMirrored(agreed, all.get(slaves.size()), List.of(average(all), average(slaves)), slack);
        if (isMirrored && !(isInRange(agreed, slack) && mayOmitClocks(agreed, all, slack))) {
            return Finding.fail(
                    count,
                    result + ", but the average of the machines is " + relation(onDial(originNanos + average(all)))
                            + " it: " + master.get() + " has applied the average with the wrong sign",
                    example);
        } else if (isMirrored) {
            return Finding.vacuous(
                    count,
                    result + ", which is the average with the wrong sign, or else an average of only some clocks",
                    "Give all slaves clocks that are ahead of the master's, as in 'clock: {offset: 10s..60s}'");
        } else if (!isInRange(agreed, slack)) {
            return Finding.fail(
                    count,
                    result + ", but all machines are between " + relation(onDial(originNanos + range.getMin()))
                            + " it and " + relation(onDial(originNanos + range.getMax())) + " it" + IF_INVENTED,
                    example);
        }
        return Finding.pass(count, result);
    }

    /// Compares the agreed time with the average of the machines. There must be at least one time.
    Answer answer(List<ClockReading> times) {
        Spread spread = Spread.of(times);
        long average = onDial(originNanos + average(participants()));
        String ofMachines = "The average of the machines' clocks is " + relation(average) + " true time.";
        if (times.size() < 2 || spread.nanos > spread.slack()) {
            return Answer.of(ofMachines);
        }
        long miss = onDial(spread.middle() - average);
        boolean isMissed = Math.abs(miss) > spread.slack() && finding(times).status() == Status.PASS;
        return Answer.of(
                "The clocks agree on a time that is " + relation(spread.middle()) + " true time.",
                ofMachines,
                isMissed
                        ? "So the agreed time is not the average, but " + relation(miss)
                                + " it. The check 'clocks-agree' demands only agreement."
                        : "");
    }

    private Optional<String> master() {
        return heard.keySet().stream()
                .filter(machines::containsKey)
                .max(Comparator.comparingInt(node -> heard.get(node).size()));
    }

    private List<Long> slaves() {
        return master().stream()
                .flatMap(node -> heard.get(node).stream())
                .flatMap(node -> Optional.ofNullable(machines.get(node)).stream())
                .toList();
    }

    /// The machines of the slaves, and then the master's machine. If no slave is known, all machines count.
    private List<Long> participants() {
        List<Long> all = new ArrayList<>(slaves());
        master().map(machines::get).ifPresent(all::add);
        return all.size() < 2 ? List.copyOf(machines.values()) : all;
    }

    /// Whether a time is the mirror image of one of the averages at the master's clock, and far from all of them.
    private static boolean isMirrored(long agreed, long master, List<Long> averages, long slack) {
        return averages.stream().anyMatch(average -> Math.abs(2 * master - average - agreed) <= slack)
                && averages.stream().allMatch(average -> Math.abs(average - agreed) > 2 * slack);
    }

    /// Whether a correct master may have reached a time, because it has missed slaves or has dropped outliers.
    private boolean mayOmitClocks(long agreed, List<Long> clocks, long slack) {
        List<Long> sorted = clocks.stream().sorted().toList();
        for (int size = (sorted.size() + 1) / 2; size < sorted.size(); size++) {
            for (int first = 0; first + size <= sorted.size(); first++) {
                if (Math.abs(average(sorted.subList(first, first + size)) - agreed) <= slack) {
                    return true;
                }
            }
        }
        return hasMembershipChanged;
    }

    private static long average(Collection<Long> nanos) {
        return nanos.stream().mapToLong(Long::longValue).sum() / nanos.size();
    }
}
