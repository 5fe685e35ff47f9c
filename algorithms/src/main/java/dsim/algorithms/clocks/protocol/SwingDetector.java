package dsim.algorithms.clocks.protocol;

import java.time.Duration;
import java.util.Optional;

/// Tells from a slave's corrections whether its master subtracts the average where it should add it.
///
/// Such a master overshoots in every round, so each correction follows from the earlier corrections. A correct master
/// also reverses its corrections when slaves join, but by unrelated amounts. So a master is suspicious if four
/// corrections follow one of two patterns:
///
/// - Each correction is the previous correction times the same negative factor. The factor is −1 if all slaves set
///   their clocks.
/// - Each correction undoes the same weighted mean of the previous two corrections. This happens if some reports arrive
///   a round late.
final class SwingDetector {

    private static final String WRONG_SIGN = "subtracts the average where it should add it";

    /// Outdated reports also make the clocks of a master with the right sign swing, but that swing always dies out.
    private static final String WRONG_SIGN_OR_OUTDATED = WRONG_SIGN + ", or averages outdated reports";

    private static final double NOTICEABLE_SECONDS = 1;
    private static final int ROUNDS_SUSPICIOUS = 4;
    private static final int FORMER_REVERSALS_SUSPICIOUS = 2;

    /// By what share a factor may differ from the previous factor. Delays and rounding to whole seconds blur the
    /// factors.
    private static final double FACTOR_TOLERANCE = 0.15;

    private static final double WEIGHT_TOLERANCE = 0.03;

    private final boolean needsSteadySwing;

    /// The last two corrections, in seconds.
    private double last;

    private double beforeLast;
    private double lastFactor;
    private double lastWeight;
    private int reversals;
    private int undoings;
    private boolean hasReported;
    private boolean hasSuspected;

    /// Creates a detector. Without `needsSteadySwing`, any two reversals are suspicious, as in the recordings of
    /// earlier releases.
    SwingDetector(boolean needsSteadySwing) {
        this.needsSteadySwing = needsSteadySwing;
    }

    /// Notes that the slave has told the master its clock.
    void onReport() {
        hasReported = true;
    }

    /// Takes the next correction, and returns what the master probably does wrong, if this correction reveals it.
    Optional<String> onCorrection(Duration by) {
        double correction = by.getSeconds() + by.getNano() / 1e9;
        if (!needsSteadySwing) {
            return isSecondReversal(correction) ? Optional.of(WRONG_SIGN) : Optional.empty();
        }
        // Without a new report, a master can only repeat its last result.
        if (hasSuspected || (!hasReported && !isNoticeable(correction))) {
            return Optional.empty();
        }
        countReversal(correction);
        countUndoing(correction);
        beforeLast = last;
        last = correction;
        hasReported = false;
        hasSuspected = reversals == ROUNDS_SUSPICIOUS || undoings == ROUNDS_SUSPICIOUS;
        if (!hasSuspected) {
            return Optional.empty();
        }
        boolean isUndamped = Math.abs(lastFactor + 1) <= FACTOR_TOLERANCE;
        return Optional.of(isUndamped ? WRONG_SIGN : WRONG_SIGN_OR_OUTDATED);
    }

    private void countReversal(double correction) {
        double factor = last == 0 ? 0 : correction / last;
        if (reversals > 0 && Math.abs(factor / lastFactor - 1) <= FACTOR_TOLERANCE) {
            reversals++;
        } else {
            reversals = factor < 0 && isNoticeable(last) ? 1 : 0;
        }
        lastFactor = factor;
    }

    /// Solves `−correction = weight × last + (1 − weight) × beforeLast`. The weight is the share of the reports that
    /// are on time.
    private void countUndoing(double correction) {
        double weight = (correction + beforeLast) / (beforeLast - last);
        boolean isMean =
                isNoticeable(beforeLast - last) && weight >= -WEIGHT_TOLERANCE && weight <= 1 + WEIGHT_TOLERANCE;
        if (!isMean || Math.abs(weight - lastWeight) > WEIGHT_TOLERANCE) {
            undoings = 0;
        }
        if (isMean && isNoticeable(correction)) {
            undoings++;
        }
        lastWeight = weight;
    }

    private boolean isSecondReversal(double correction) {
        if (!isNoticeable(correction)) {
            return false;
        }
        reversals = correction * last < 0 ? reversals + 1 : 0;
        last = correction;
        return reversals == FORMER_REVERSALS_SUSPICIOUS;
    }

    private static boolean isNoticeable(double seconds) {
        return Math.abs(seconds) > NOTICEABLE_SECONDS;
    }
}
