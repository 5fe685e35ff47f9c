package dsim.scenarios.run.judge;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.algorithm.CheckDefinition.Trait;
import dsim.check.Condition;
import dsim.check.Eventually;
import dsim.check.Judged;
import dsim.check.Trigger;
import dsim.fault.FaultKind;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.compile.expect.ExpectationText;
import dsim.scenarios.compile.expect.Triggers;
import dsim.scenarios.model.ExpectationSpec;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// Moves the deadlines of one check in a run that has random faults. A deadline begins at its own event, or at the end
/// of the random faults if that is later, and it keeps its length.
///
/// That can move a deadline into another planned fault, from which the scenario never demanded so quick a recovery. It
/// can also move a deadline beyond the fault that causes a temporary condition. A miss of such a deadline is not
/// judged. If the condition never holds again, the same rules apply to a last deadline that ends with the run. A fault
/// among [bystanders][Participants] excuses nothing.
final class MovedDeadlines implements TraceSink {

    private final ExpectationSpec.Eventually claim;
    private final Condition condition;
    private final Supplier<List<FaultPeriod>> periods;
    private final FaultSchedule all;
    private final Eventually check;
    private final Participants participants;
    private final boolean awaitsLine;
    private final long overAt;

    private boolean holds;
    private long endNanos;

    /// When the condition last stopped holding, before the random faults were over.
    private long brokenAt = -1;

    /// Creates the check. If only random faults can cause its event, it is also judged with the seeds that lack the
    /// event.
    MovedDeadlines(
            ExpectationSpec.Eventually claim,
            Condition condition,
            FaultSchedule all,
            Participants participants,
            Supplier<List<FaultPeriod>> periods) {
        this.claim = claim;
        this.condition = condition;
        this.all = all;
        this.participants = participants;
        this.periods = periods;
        this.awaitsLine = Triggers.awaitsLineAfterPlan(claim, all);
        this.overAt = endOf(FaultSchedule.Entry::isRandom);
        boolean hasEvent = claim.after().equals(Trigger.CALM)
                || Triggers.firstInPlan(claim, all).isPresent();
        this.check = new Eventually(
                ExpectationText.of(claim),
                condition,
                claim.within(),
                hasEvent ? claim.after() : Trigger.START_OF_RUN,
                all.end());
        check.moveDeadlines(overAt, this::isDisturbed, this::isDisturbed);
        check.reviewDoubts(this::review);
    }

    /// The check, which has to get its events through this sink.
    Eventually check() {
        return check;
    }

    /// A program may print its line only once, after the event that the plan causes. So a random event of the same kind
    /// neither demands the line nor makes it stale.
    @Override
    public void on(TraceEvent event) {
        if (!awaitsLine || !claim.after().isAt(event) || isPlanned(event)) {
            check.on(event);
        }
        if (event.timeNanos() <= overAt && holds != condition.holds()) {
            holds = !holds;
            brokenAt = holds ? brokenAt : event.timeNanos();
        }
    }

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return check.kinds();
    }

    @Override
    public void onLostWithConnection(TraceEvent drop) {
        check.onLostWithConnection(drop);
    }

    @Override
    public void onRetransmission() {
        check.onRetransmission();
    }

    @Override
    public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
        check.onPartsOfFault(parts);
    }

    @Override
    public void onEndOfRun(long nanos) {
        endNanos = nanos;
        check.onEndOfRun(nanos);
    }

    private Judged.Doubt review(Judged.Doubt doubt) {
        return switch (doubt) {
            case LATE_RECOVERY -> hasKeptPlannedDeadlines() ? Judged.Doubt.NONE : doubt;
            case NO_RECOVERY -> isSeparatedAtEnd() ? Judged.Doubt.SEPARATED : doubt;
            default -> doubt;
        };
    }

    /// Whether all events of the plan came after the random faults. The deadline that was not judged then belongs to a
    /// random event.
    private boolean hasKeptPlannedDeadlines() {
        List<Long> events = Triggers.timesOf(claim.after(), planned());
        return !claim.after().equals(Trigger.CALM)
                && !events.isEmpty()
                && events.stream().allMatch(event -> event >= overAt);
    }

    private boolean isSeparatedAtEnd() {
        return planned().stream()
                .anyMatch(fault -> fault.kind().cuts()
                        && fault.isInForceAt(endNanos)
                        && participants.areSeparatedBy(fault.line()));
    }

    /// A heal counts only as the end of its cuts.
    private boolean mayDisturb(FaultPeriod fault) {
        return fault.line().affected() > 0 && fault.kind() != FaultKind.HEAL && participants.areHitBy(fault.line());
    }

    private boolean isPlanned(TraceEvent event) {
        long now = event.timeNanos();
        return planned().stream().anyMatch(fault -> fault.from() == now || fault.to() == now)
                || (event.kind() == TraceEvent.Kind.CRASH && lastsUntilPlannedCrash(now));
    }

    /// A planned crash may take over the node of a random crash, without a further event.
    private boolean lastsUntilPlannedCrash(long now) {
        long end = endOf(fault -> fault.isRandom()
                && fault.fault().kind().takesDown()
                && fault.at().toNanos() <= now);
        return FaultPeriod.expectedIn(all).stream()
                .filter(fault -> !fault.entry().isRandom() && fault.kind().takesDown())
                .anyMatch(crash -> now < crash.from() && crash.from() <= end);
    }

    /// Whether a planned fault excuses a miss. Nothing excuses a deadline that begins where the plan has put it.
    private boolean isDisturbed(long trigger, long deadline) {
        List<Long> events = Triggers.timesOf(claim.after(), planned());
        long begin = Math.max(trigger, overAt);
        long writtenBegin =
                claim.after().equals(Trigger.CALM) ? events.stream().findFirst().orElse(trigger) : trigger;
        if (events.contains(begin)) {
            return false;
        }
        for (FaultPeriod fault : Iterables.filter(planned(), this::mayDisturb)) {
            // The check demands its condition in spite of a fault that is in force at its event: only the end is new.
            boolean isExpected = events.stream().anyMatch(event -> event <= begin && fault.isInForceAt(event));
            long newFrom = isExpected ? fault.to() : fault.from();
            if (overlaps(fault, newFrom, deadline)
                    || (brokenAt > writtenBegin && hasBroken(fault, newFrom))
                    || (claim.check().definition().has(Trait.TEMPORARY) && fault.to() <= deadline)) {
                return true;
            }
        }
        return false;
    }

    /// Without a time limit, only a cut that lasts until the end leaves the nodes no chance.
    private boolean overlaps(FaultPeriod fault, long from, long deadline) {
        return from <= deadline
                && claim.within()
                        .map(within -> fault.to() >= deadline - within.toNanos())
                        .orElse(fault.kind().cuts() && fault.isInForceAt(deadline));
    }

    /// Even an expected cut counts from its beginning, because it may take effect long after the deadline was met.
    private boolean hasBroken(FaultPeriod fault, long from) {
        return (fault.kind().cuts() ? fault.from() : from) <= brokenAt && brokenAt <= fault.to();
    }

    private long endOf(Predicate<FaultSchedule.Entry> which) {
        return new FaultSchedule(ImmutableList.copyOf(Iterables.filter(all.entries(), which::test)))
                .end()
                .toNanos();
    }

    private List<FaultPeriod> planned() {
        return periods.get().stream().filter(fault -> !fault.entry().isRandom()).toList();
    }
}
