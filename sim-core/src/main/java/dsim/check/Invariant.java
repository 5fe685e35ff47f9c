package dsim.check;

import dsim.trace.TraceEvent;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Checks that a condition holds after every event, or that it holds at least once.
public final class Invariant extends ForwardingSink implements Expectation {

    private final String name;
    private final Condition condition;
    private final boolean isSometimes;
    private long evaluated;
    private @Nullable Verdict decided;

    /// The first state that may have met a check of [#sometimes], but was in doubt.
    private @Nullable Verdict doubted;

    /// A check that the condition always holds. The first event after which it does not is the result.
    public Invariant(String name, Condition condition) {
        this(name, condition, false);
    }

    private Invariant(String name, Condition condition, boolean isSometimes) {
        super(condition);
        this.name = name;
        this.condition = condition;
        this.isSometimes = isSometimes;
    }

    /// A check that the condition holds at some time. If it does not, the run has not tested the intended situation.
    public static Invariant sometimes(String name, Condition condition) {
        return new Invariant(name, condition, true);
    }

    @Override
    public void on(TraceEvent event) {
        if (decided != null) {
            return;
        }
        condition.on(event);
        evaluated++;
        if (condition.holds() != isSometimes) {
            return;
        }
        if (isSometimes && doubted == null && Judged.isInDoubt(condition)) {
            doubted = verdict(true, event.timeNanos(), condition.explanation(), Optional.empty());
        } else if (!condition.isVacuous()) {
            decided = verdict(
                    isSometimes,
                    event.timeNanos(),
                    condition.explanation(),
                    isSometimes
                            ? Optional.empty()
                            : Optional.of(condition.cause().orElseGet(event::copy)));
        }
    }

    /// A condition that measures a duration can become false between the last event and the end.
    @Override
    public void onEndOfRun(long endNanos) {
        if (decided != null || isSometimes || evaluated == 0) {
            return;
        }
        boolean hasHeld = condition.holds();
        condition.onEndOfRun(endNanos);
        if (hasHeld && !condition.holds()) {
            decided = verdict(false, endNanos, condition.explanation(), condition.cause());
        }
    }

    @Override
    public Verdict verdict(long endNanos) {
        if (decided != null) {
            return decided;
        } else if (doubted != null) {
            return doubted;
        }
        String explanation = (isSometimes && !condition.isVacuous() ? "never true: " : "") + condition.explanation();
        return verdict(!isSometimes, endNanos, explanation, Optional.empty());
    }

    private Verdict verdict(boolean holds, long atNanos, String explanation, Optional<TraceEvent> cause) {
        return Verdict.of(
                name, condition, holds, holds ? evaluated : Math.max(1, evaluated), atNanos, explanation, cause);
    }

    @Override
    public boolean hasFailed() {
        return decided != null && !decided.holds();
    }
}
