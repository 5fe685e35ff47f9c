package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.check.Condition;
import dsim.check.Eventually;
import dsim.check.Expectation;
import dsim.check.Trigger;
import dsim.fault.FaultReport;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.Endings;
import dsim.scenarios.compile.Triggers;
import dsim.scenarios.model.ExpectationSpec;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Sets the deadlines of a run that has both planned and random faults. A deadline begins at its own event, or at the end of the random
 * faults if that is later.
 *
 * <p>That can move a deadline into a planned fault, from which the scenario never demanded so quick a recovery. Such a deadline is
 * disturbed, and lasts until the end of the run. If the planned fault does not end in time either, the check is vacuous.
 */
final class MovedDeadlines {

    private final FaultSchedule all;
    private final FaultSchedule planned;
    private final FaultSchedule random;
    private Optional<Supplier<FaultReport>> effects = Optional.empty();

    MovedDeadlines(FaultSchedule all) {
        this.all = all;
        this.planned =
                new FaultSchedule(ImmutableList.copyOf(Iterables.filter(all.entries(), fault -> !fault.isRandom())));
        this.random =
                new FaultSchedule(ImmutableList.copyOf(Iterables.filter(all.entries(), FaultSchedule.Entry::isRandom)));
    }

    /** Takes the times of the planned faults from the run, since a fault may have to wait. */
    void follow(Supplier<FaultReport> ofRun) {
        effects = Optional.of(ofRun);
    }

    /** Whether a deadline of this check can begin at the end of a fault, when a quiescent run has no more events. */
    boolean waitsForFaults(ExpectationSpec.Eventually claim) {
        return claim.after().equals(Trigger.CALM) || !random.entries().isEmpty();
    }

    /** Creates the check. If only random faults can cause its event, it is also judged with the seeds that lack the event. */
    Eventually check(String name, Condition condition, ExpectationSpec.Eventually claim) {
        if (random.entries().isEmpty()) {
            return new Eventually(name, condition, claim.within(), claim.after(), all.end());
        }
        Trigger after = Triggers.mayHappen(claim.after().word(), planned) ? claim.after() : Trigger.START_OF_RUN;
        long overAt = random.end().toNanos();
        Eventually check = new Eventually(name, condition, claim.within(), after, all.end());
        check.moveDeadlines(
                overAt,
                (trigger, deadline) -> after.equals(Trigger.CALM)
                        ? periods().anyMatch(fault -> fault.to() > trigger)
                        : trigger < overAt
                                && periods()
                                        .anyMatch(fault -> fault.from() != trigger
                                                && fault.from() <= deadline
                                                && fault.to() > trigger),
                (trigger, end) -> leavesNoChance(claim, trigger, end));
        return check;
    }

    /**
     * The sink through which a check gets the events. A program may print its line only once, after the event that the plan causes. So a
     * random event of the same kind neither demands the line nor makes it stale.
     */
    TraceSink sinkOf(ExpectationSpec spec, Expectation check) {
        if (random.entries().isEmpty()
                || !(spec instanceof ExpectationSpec.Eventually claim)
                || !Triggers.awaitsLineAfterPlan(claim, all)) {
            return check;
        }
        return new TraceSink() {
            @Override
            public void on(TraceEvent event) {
                if (!claim.after().isAt(event) || isPlanned(event)) {
                    check.on(event);
                }
            }

            @Override
            public ImmutableSet<TraceEvent.Kind> kinds() {
                return check.kinds();
            }

            @Override
            public void onEndOfRun(long endNanos) {
                check.onEndOfRun(endNanos);
            }
        };
    }

    /** A random crash counts too if it lasts until a planned crash, which may take over its node without a further event. */
    private boolean isPlanned(TraceEvent event) {
        long now = event.timeNanos();
        return periods()
                .anyMatch(period -> period.from() == now
                        || period.to() == now
                        || event.kind() == TraceEvent.Kind.CRASH
                                && period.fault().fault().kind().takesDown()
                                && period.from() > now
                                && randomCrashSpans(now, period.from()));
    }

    private boolean randomCrashSpans(long from, long to) {
        return random.entries().stream()
                .anyMatch(fault -> fault.fault().kind().takesDown()
                        && fault.at().toNanos() <= from
                        && new FaultSchedule(ImmutableList.of(fault)).end().toNanos() >= to);
    }

    /**
     * Whether a planned fault is over too late for a recovery, or stays for good although the check demands no recovery from it. A fault
     * that begins within the deadline as written is no excuse.
     */
    private boolean leavesNoChance(ExpectationSpec.Eventually claim, long trigger, long end) {
        long within = claim.within().map(Duration::toNanos).orElseThrow();
        return periods()
                .filter(period -> period.from() <= end)
                .filter(period -> claim.after().equals(Trigger.CALM) || period.from() > trigger + within)
                .anyMatch(period ->
                        period.to() + within > end || period.isPermanent() && !isEventOf(claim, period.fault()));
    }

    private static boolean isEventOf(ExpectationSpec.Eventually claim, FaultSchedule.Entry fault) {
        return !claim.after().equals(Trigger.START_OF_RUN)
                && Triggers.mayHappen(claim.after().word(), new FaultSchedule(ImmutableList.of(fault)));
    }

    private record Period(FaultSchedule.Entry fault, long from, long to, boolean isPermanent) {}

    /** The periods of the planned faults. A fault that nothing ends is over when it begins. */
    private Stream<Period> periods() {
        List<FaultReport.Line> lines = effects.map(report -> report.get().lines().stream())
                .orElseGet(() -> planned.entries().stream().map(MovedDeadlines::notBegun))
                .filter(line -> !line.entry().isRandom())
                .toList();
        return lines.stream().map(line -> {
            long from = Endings.beginOf(line);
            long to = line.entry()
                    .lasting()
                    .map(lasting -> from + lasting.toNanos())
                    .orElseGet(() -> Endings.of(line, lines).orElse(from));
            return new Period(line.entry(), from, to, Endings.isPermanent(line, lines));
        });
    }

    private static FaultReport.Line notBegun(FaultSchedule.Entry fault) {
        return new FaultReport.Line(fault, OptionalLong.empty(), OptionalLong.empty(), 0, "");
    }
}
