package dsim.algorithms.election.protocol;

import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.codec.Transport;
import java.time.Duration;
import java.util.Optional;

/// Parameters of elections among nodes that know each other from the start.
public record ElectionOptions(
        @Param(value = "hold an election at start if no leader is known", byDefault = "true")
        boolean electOnStart,

        @Param(value = "which identity wins", byDefault = "largest", shared = true)
        IdOrder order,

        @Param(
                value = "datagrams may be lost, duplicated and reordered; streams are only delayed",
                byDefault = "datagram",
                shared = true)
        Transport.Kind transport,

        @Param(value = "after a restart or a late start, elect even without elect-on-start", byDefault = "false")
        boolean electIfLate,

        @Param(
                value = "pause between two starts after which nodes are late",
                byDefault = "1s",
                min = "1ns",
                absent = "never")
        @SetByDsim
        Optional<Duration> lateAfter) {

    /// Whether a node that starts without a leader holds an election. A restarted node is late too.
    public boolean elects(boolean isLate) {
        return electOnStart || (electIfLate && isLate);
    }

    /// The value `auto` of `coordinator-within`: twice as long as the awaited answers may take.
    ///
    /// @param answersInTurn how many answers may be awaited one after the other before the leader is announced
    public static Duration automaticWait(Duration answerWithin, int answersInTurn) {
        return answerWithin.multipliedBy(2L * answersInTurn);
    }

    /// Checks that an answer can arrive before the announcement is given up.
    ///
    /// @throws IllegalArgumentException if `coordinatorWithin` is not longer than `answerWithin`
    public static void checkWaits(Duration answerWithin, Duration coordinatorWithin) {
        if (coordinatorWithin.compareTo(answerWithin) <= 0) {
            throw new IllegalArgumentException("coordinator-within has to be longer than answer-within: "
                    + coordinatorWithin.toMillis() + " ms is not longer than " + answerWithin.toMillis() + " ms");
        }
    }
}
