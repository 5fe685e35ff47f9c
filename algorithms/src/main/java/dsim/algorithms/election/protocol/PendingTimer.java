package dsim.algorithms.election.protocol;

import dsim.actor.Context;
import java.time.Duration;
import java.util.Optional;

/// The one timer that a node waits for, if any: setting another one cancels it.
///
/// @param <T> the timers of the algorithm
public final class PendingTimer<T> {

    private final Context<?, T> context;
    private Optional<T> timer = Optional.empty();

    public PendingTimer(Context<?, T> context) {
        this.context = context;
    }

    public boolean isFor(T one) {
        return timer.isPresent() && timer.get().equals(one);
    }

    public void set(T one, Duration delay) {
        cancel();
        timer = Optional.of(one);
        context.setTimer(one, delay);
    }

    public void cancel() {
        timer.ifPresent(context::cancelTimer);
        timer = Optional.empty();
    }

    /// To be called when the timer has fired.
    public void fired() {
        timer = Optional.empty();
    }
}
