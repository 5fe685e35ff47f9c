package dsim.scenarios.run.judge;

import dsim.check.Verdict;
import dsim.scenarios.model.ExpectationSpec;
import dsim.scenarios.model.Stop;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.Optional;

/// How a simulated or live run has ended. Only this class decides what an ending lets dsim judge. The manual shows its
/// rules as a table, in checks.md.
public enum Ending {

    /// The run has reached the end that its scenario sets, or the nodes were done. The final state is judged.
    PLANNED,

    /// Like [#PLANNED], but nothing is pending at that end. So no later event could meet a deadline that is still open.
    PLANNED_AND_IDLE,

    /// The run has ended because nothing more can happen, so the last state lasts for ever.
    QUIESCENT,

    /// `--until` or `--for` has cut off a part of the plan. The final state is judged, as at a planned end.
    SHORTENED,

    /// A hunt has stopped the run soon after a check had failed. The final state is judged, as at a planned end.
    AT_FAILURE,

    /// Ctrl-C or a listener has stopped the run.
    INTERRUPTED("the run was interrupted"),

    /// An actor has thrown an exception.
    EXCEPTION("an exception has cut the run short"),

    /// The run has reached `stop.max-events`.
    EVENT_LIMIT("the limit of events has cut the run short"),

    /// The run has reached another limit of the simulator.
    OTHER_LIMIT("a limit has cut the run short");

    /// Why the run has no final state; empty if it has one.
    private final String cut;

    Ending() {
        this("");
    }

    Ending(String cut) {
        this.cut = cut;
    }

    /// Returns the ending of a simulated or live run that nothing has aborted.
    ///
    /// @param end the time at which the run has ended
    /// @param stop the end that the scenario plans
    /// @param isIdle whether the host has seen that no message or timer is pending
    public static Ending at(Duration end, Stop stop, boolean isIdle) {
        if (stop.at().isEmpty()) {
            return isIdle ? QUIESCENT : SHORTENED;
        } else if (stop.isCut() || end.compareTo(stop.at().get()) < 0) {
            return SHORTENED;
        }
        return isIdle ? PLANNED_AND_IDLE : PLANNED;
    }

    /// Whether the run has a final state that checks can judge.
    public boolean hasFinalState() {
        return cut.isEmpty();
    }

    /// The verdict of a check in a run that has ended in this way.
    ///
    /// @param calmNanos when the last fault is over
    Verdict verdict(Claim claim, long endNanos, long calmNanos) {
        Verdict atEnd = claim.verdict(endNanos);
        boolean looksAhead = this == QUIESCENT
                || (this == PLANNED_AND_IDLE && claim.spec().trigger().isPresent());
        if (looksAhead && atEnd.holds()) {
            return claim.verdictIfNothingChanges(Math.max(endNanos, calmNanos))
                    .filter(later -> atEnd.isVacuous() || !later.holds())
                    .orElse(atEnd);
        }
        return hasFinalState() || !mayChangeLater(claim.spec(), atEnd, endNanos)
                ? atEnd
                : new Verdict(atEnd.name(), true, 0, endNanos, TraceEvent.noNode(), cut, Optional.empty());
    }

    /// Whether only the end of the run has decided a verdict, or has kept a check from deciding.
    public static boolean mayChangeLater(ExpectationSpec spec, Verdict verdict, long endNanos) {
        return spec.isDueAtEnd()
                || verdict.isVacuous()
                || (!spec.isOfSafety() && !verdict.holds() && verdict.atNanos() >= endNanos);
    }
}
