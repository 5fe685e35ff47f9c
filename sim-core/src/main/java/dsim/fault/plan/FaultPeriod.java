package dsim.fault.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.FaultKind;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The time in which a fault is in force. It makes no difference whether the fault ends through its duration, a restart
/// or a heal.
///
/// @param line the fault with its origin, and with the nodes that it has affected
/// @param from when the fault begins, in nanoseconds
/// @param to when it ends, or [#NEVER]. A fault that cannot last, such as a restart, ends when it begins
public record FaultPeriod(FaultReport.Line line, long from, long to) {

    public static final long NEVER = Long.MAX_VALUE;

    /// The periods of the faults that have begun in a run, the earliest first.
    public static List<FaultPeriod> in(FaultReport run) {
        return of(run.lines().stream().filter(line -> line.armedAtNanos().isPresent()));
    }

    /// The periods that faults have if none of them waits. Their nodes are unknown, so any restart ends a crash without
    /// a duration.
    public static List<FaultPeriod> expectedIn(FaultSchedule schedule) {
        return of(schedule.entries().stream()
                .map(fault -> new FaultReport.Line(fault, OptionalLong.empty(), OptionalLong.empty(), 1, "")));
    }

    private static List<FaultPeriod> of(Stream<FaultReport.Line> faults) {
        List<FaultReport.Line> all =
                faults.sorted(Comparator.comparingLong(FaultPeriod::begin)).toList();
        return IntStream.range(0, all.size())
                .mapToObj(i ->
                        new FaultPeriod(all.get(i), begin(all.get(i)), end(all.get(i), all.subList(i, all.size()))))
                .toList();
    }

    private static long begin(FaultReport.Line fault) {
        return fault.armedAtNanos().orElse(fault.entry().at().toNanos());
    }

    /// A crash is over only when all its nodes have restarted.
    private static long end(FaultReport.Line fault, List<FaultReport.Line> later) {
        FaultKind kind = fault.entry().fault().kind();
        long latest = kind.mayLast() ? latestEnd(fault.entry(), begin(fault), FaultSchedule.none()) : begin(fault);
        Set<Address> down = new HashSet<>(fault.nodes());
        for (FaultReport.Line ending :
                Iterables.filter(later, each -> each.entry().fault().kind().undoes(kind))) {
            ending.nodes().forEach(down::remove);
            boolean isOver = fault.nodes().isEmpty()
                    ? latest == NEVER
                            || certainlyEnds(
                                    ending.entry().fault(), fault.entry().fault())
                    : down.isEmpty();
            if (isOver) {
                return Math.min(latest, begin(ending));
            }
        }
        return latest;
    }

    /// Whether the scenario itself shows that a heal or a restart ends the whole of a fault.
    private static boolean certainlyEnds(Fault ending, Fault fault) {
        return ending.kind().undoes(fault.kind())
                && (fault.kind().cuts()
                        || (((Fault.OfNodes) ending).nodes() instanceof Target.Nodes restarted
                                && ((Fault.OfNodes) fault).nodes() instanceof Target.Nodes crashed
                                && restarted.addresses().containsAll(crashed.addresses())));
    }

    /// Whether a heal or a restart may end a planned fault before its duration is over.
    public static boolean mayEndEarly(FaultSchedule schedule) {
        return schedule.entries().stream()
                .filter(fault -> !fault.isRandom() && fault.lasting().isPresent())
                .anyMatch(fault -> schedule.entries().stream()
                        .anyMatch(ending ->
                                ending.fault().kind().undoes(fault.fault().kind())));
    }

    /// The time at which all faults are over, in nanoseconds. Unlike [FaultSchedule#end], it ignores the duration of a
    /// planned fault that a heal or a restart has cut short.
    ///
    /// @param begun the periods of the faults that have begun so far
    public static long calmOf(FaultSchedule schedule, List<FaultPeriod> begun) {
        List<FaultPeriod> planned =
                begun.stream().filter(fault -> !fault.entry().isRandom()).toList();
        List<FaultSchedule.Entry> others = new ArrayList<>(schedule.entries());
        planned.stream()
                .filter(FaultPeriod::hasEndedEarly)
                .map(FaultPeriod::entry)
                .forEach(others::remove);
        long endOfOthers = new FaultSchedule(ImmutableList.copyOf(others)).end().toNanos();
        return planned.stream().map(FaultPeriod::lastChange).reduce(endOfOthers, Math::max);
    }

    private boolean hasEndedEarly() {
        return entry().lasting()
                .filter(lasting -> to - from < lasting.toNanos())
                .isPresent();
    }

    /// The time by which a fault is certainly over, through its duration or a heal that neither a condition nor a
    /// random fault can delay.
    public static long latestEnd(FaultSchedule.Entry fault, long from, FaultSchedule all) {
        long end = fault.lasting().map(lasting -> from + lasting.toNanos()).orElse(NEVER);
        if (!fault.fault().kind().cuts() || all.entries().stream().anyMatch(FaultSchedule.Entry::isRandom)) {
            return end;
        }
        return all.entries().stream()
                .filter(heal ->
                        heal.fault().kind() == FaultKind.HEAL && heal.when().isEmpty())
                .map(heal -> heal.at().toNanos())
                .filter(at -> at > from)
                .reduce(end, Math::min);
    }

    public FaultSchedule.Entry entry() {
        return line.entry();
    }

    public FaultKind kind() {
        return entry().fault().kind();
    }

    public boolean isInForceAt(long nanos) {
        return from <= nanos && nanos < to;
    }

    /// The end of the fault, or its beginning if it never ends.
    public long lastChange() {
        return to == NEVER ? from : to;
    }
}
