package dsim.algorithms.gossip.protocol;

import static dsim.fault.FaultKind.CLOCK;
import static dsim.fault.FaultKind.DUPLICATE;
import static dsim.fault.FaultKind.PAUSE;
import static dsim.fault.FaultKind.REORDER;
import static dsim.fault.FaultKind.SLOW;

import com.google.common.collect.Comparators;
import dsim.algorithm.Param;
import dsim.algorithm.Tolerance;
import dsim.fault.FaultKind;
import dsim.network.Units;
import java.time.Duration;
import java.util.Optional;

/// How a peer finds out that a neighbour is dead.
public record FailureDetection(
        @Param(
                value =
                        "how long to wait for an answer from a seed, to a request for a link, or to the last liveness request",
                byDefault = "2s",
                min = "1ns")
        Duration answerWithin,

        @Param(
                value = "interval between liveness requests to neighbours",
                byDefault = "13s",
                min = "1ns",
                absent = "never")
        Optional<Duration> livenessEvery,

        @Param(
                value = "consecutive unanswered liveness requests that make a neighbour dead",
                byDefault = "3",
                min = "1",
                max = "100")
        int misses) {

    public FailureDetection {
        livenessEvery.ifPresent(every -> {
            if (every.compareTo(answerWithin) <= 0) {
                throw new IllegalArgumentException("liveness-every (" + Units.duration(every.toNanos())
                        + ") must be longer than answer-within (" + Units.duration(answerWithin.toNanos())
                        + "). Raise liveness-every or set it to 'never', or lower answer-within");
            }
        });
    }

    /// The missed replies after which a neighbour counts as dead; 0 if the peer sends no liveness requests.
    public int fatalMisses() {
        return livenessEvery.isPresent() ? misses : 0;
    }

    /// When unanswered liveness requests are counted. A later answer still clears the count; but if one miss is fatal,
    /// that would be too late, so the count waits until just before the next request.
    public Duration countAfter() {
        if (misses != 1) {
            return answerWithin;
        }
        return livenessEvery
                .map(every -> Comparators.max(answerWithin, every.minusNanos(1000)))
                .orElse(answerWithin);
    }

    /// The faults that a peer tolerates. It passes a message on only once, so a peer that is down or cut off misses the
    /// message.
    public Tolerance tolerance() {
        return Tolerance.of(PAUSE, SLOW, DUPLICATE, REORDER, CLOCK)
                .forCheck("no-duplicate-delivery", FaultKind.values())
                .withTimeout(misses > 1 ? livenessEvery.orElse(answerWithin) : answerWithin);
    }
}
