package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.algorithm.CheckDefinition.Trait;
import dsim.check.Condition;
import dsim.check.Eventually;
import dsim.check.Trigger;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.compile.ExpectationText;
import dsim.scenarios.compile.Triggers;
import dsim.scenarios.model.ExpectationSpec;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.function.Supplier;

/**
 * Moves the deadlines of one check in a run that has random faults. A deadline begins at its own event, or at the end of the random faults
 * if that is later, and it keeps its length.
 *
 * <p>That can move a deadline into another planned fault, from which the scenario never demanded so quick a recovery. It can also move
 * a deadline beyond the fault that causes a temporary condition. A miss of such a deadline is not judged.
 */
final class MovedDeadlines implements TraceSink {

    private final ExpectationSpec.Eventually claim;
    private final Condition condition;
    private final Supplier<List<FaultPeriod>> periods;
    private final FaultSchedule all;
    private final Eventually check;
    private final boolean awaitsLine;
    private final long overAt;

    private boolean holds;

    /** When the condition last stopped holding, before the random faults were over. */
    private long brokenAt = -1;

    /** Creates the check. If only random faults can cause its event, it is also judged with the seeds that lack the event. */
    MovedDeadlines(
            ExpectationSpec.Eventually claim,
            Condition condition,
            FaultSchedule all,
            Supplier<List<FaultPeriod>> periods) {
        this.claim = claim;
        this.condition = condition;
        this.all = all;
        this.periods = periods;
        this.awaitsLine = Triggers.awaitsLineAfterPlan(claim, all);
        this.overAt = new FaultSchedule(
                        ImmutableList.copyOf(Iterables.filter(all.entries(), FaultSchedule.Entry::isRandom)))
                .end()
                .toNanos();
        boolean hasEvent = claim.after().equals(Trigger.CALM)
                || Triggers.firstInPlan(claim, all).isPresent();
        this.check = new Eventually(
                ExpectationText.of(claim),
                condition,
                claim.within(),
                hasEvent ? claim.after() : Trigger.START_OF_RUN,
                all.end());
        check.moveDeadlines(overAt, this::isDisturbed, (trigger, end) -> true);
    }

    /** The check, which has to get its events through this sink. */
    Eventually check() {
        return check;
    }

    /**
     * A program may print its line only once, after the event that the plan causes. So a random event of the same kind neither demands the
     * line nor makes it stale.
     */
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

    /** A random crash counts too if it lasts until a planned crash, which may take over its node without a further event. */
    private boolean isPlanned(TraceEvent event) {
        long now = event.timeNanos();
        List<FaultPeriod> crashes = FaultPeriod.expectedIn(all).stream()
                .filter(fault -> fault.kind().takesDown())
                .toList();
        return planned().stream().anyMatch(fault -> fault.from() == now || fault.to() == now)
                || event.kind() == TraceEvent.Kind.CRASH
                        && crashes.stream()
                                .filter(random -> random.entry().isRandom() && random.from() <= now)
                                .map(random -> random.to()
                                        + random.entry().waitForSend().toNanos())
                                .anyMatch(end -> crashes.stream()
                                        .anyMatch(next ->
                                                !next.entry().isRandom() && now < next.from() && next.from() <= end));
    }

    /** Whether a missed deadline is one that the plan does not start, and that a planned fault excuses. */
    private boolean isDisturbed(long trigger, long deadline) {
        List<FaultPeriod> planned = planned();
        List<Long> events = Triggers.timesOf(claim.after(), planned);
        long written =
                claim.after().equals(Trigger.CALM) ? events.stream().findFirst().orElse(trigger) : trigger;
        long begin = Math.max(trigger, overAt);
        return !events.contains(begin)
                && planned.stream().filter(fault -> fault.line().affected() > 0).anyMatch(fault -> {
                    if (claim.check().definition().has(Trait.TEMPORARY) && fault.to() <= deadline) {
                        return true;
                    } else if (claim.within().isEmpty() && !(fault.kind().cuts() && fault.isInForceAt(deadline))) {
                        return false; // the nodes had the rest of the run, and could reach each other
                    }
                    // The scenario demands the condition in spite of a fault that is in force at the check's event.
                    // Only the fault's end is new.
                    long from = events.stream().anyMatch(event -> event <= begin && fault.isInForceAt(event))
                            ? fault.to()
                            : fault.from();
                    // A cut may take effect long after the deadline was met.
                    long breaksFrom = fault.kind().cuts() ? fault.from() : from;
                    return from <= deadline && fault.to() >= begin
                            || brokenAt > written && breaksFrom <= brokenAt && brokenAt <= fault.to();
                });
    }

    private List<FaultPeriod> planned() {
        return periods.get().stream().filter(fault -> !fault.entry().isRandom()).toList();
    }
}
