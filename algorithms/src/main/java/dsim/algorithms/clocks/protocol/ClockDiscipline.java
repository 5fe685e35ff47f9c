package dsim.algorithms.clocks.protocol;

import dsim.actor.Context;
import dsim.algorithms.clocks.protocol.ClockObservation.Claim;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// Corrects a node's clock. Once a second it reports what the clock shows, and how close it claims to be to the clock
/// that it follows.
///
/// @param <T> the timers of the algorithm
final class ClockDiscipline<T> {

    /// How often clocks are reported.
    static final Duration SAMPLE = Duration.ofSeconds(1);

    private static final Duration SLEW_STEP = Duration.ofMillis(100);
    private static final int SLEW_SHARE = 10;
    private static final double PPM = 1e-6;

    private final Context<?, T> context;
    private final Adjustment adjustment;
    private final T sampleTimer;
    private final T slewTimer;
    private Duration remaining = Duration.ZERO;
    private Optional<Claim> claim = Optional.empty();
    private Duration claimedAt = Duration.ZERO;
    private double maxDrift;

    /// Call [#sample] when `sampleTimer` fires, and [#slew] when `slewTimer` fires.
    ClockDiscipline(Context<?, T> context, Adjustment adjustment, T sampleTimer, T slewTimer) {
        this.context = context;
        this.adjustment = adjustment;
        this.sampleTimer = sampleTimer;
        this.slewTimer = slewTimer;
    }

    /// Reports the clock, now and every second.
    void sample() {
        read();
        context.setTimer(sampleTimer, SAMPLE);
    }

    /// Reads and reports the clock.
    Instant read() {
        Instant now = context.now();
        context.emit(new ClockRead(now, claim.map(this::present)));
        return now;
    }

    /// A claim grows while both clocks drift, and by what has not been corrected yet.
    private Claim present(Claim made) {
        double drift = 2 * maxDrift * context.uptime().minus(claimedAt).toNanos();
        return new Claim(made.other(), made.bound().plus(remaining.abs()).plusNanos((long) StrictMath.ceil(drift)));
    }

    /// Corrects the clock, which claims nothing from now on.
    void correct(Duration by) {
        claim = Optional.empty();
        adjust(by);
    }

    /// Corrects the clock by an estimate of another one.
    ///
    /// @param estimate how close the clock then is to the other clock
    /// @param madeAt the node's uptime when the other clock was estimated
    /// @param maxDriftPpm the largest drift of either clock
    void follow(Duration by, Claim estimate, Duration madeAt, double maxDriftPpm) {
        claim = Optional.of(estimate);
        claimedAt = madeAt;
        maxDrift = maxDriftPpm * PPM;
        adjust(by);
    }

    /// A correction that is under way is replaced.
    private void adjust(Duration by) {
        context.emit(new Corrected(by));
        remaining = by;
        switch (adjustment) {
            case STEP -> {
                context.adjustClock(by);
                remaining = Duration.ZERO;
            }
            case SLEW -> slew();
            case NONE -> {}
        }
        read();
    }

    /// Makes the next small step of a correction.
    void slew() {
        Duration most = SLEW_STEP.dividedBy(SLEW_SHARE);
        Duration fullStep = remaining.isNegative() ? most.negated() : most;
        Duration step = remaining.abs().compareTo(most) <= 0 ? remaining : fullStep;
        context.adjustClock(step);
        remaining = remaining.minus(step);
        if (!remaining.isZero()) {
            context.setTimer(slewTimer, SLEW_STEP);
        }
    }
}
