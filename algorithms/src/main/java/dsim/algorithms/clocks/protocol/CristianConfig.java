package dsim.algorithms.clocks.protocol;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.clocks.wire.Ntp;
import dsim.algorithms.clocks.wire.TimeFormat;
import java.time.Duration;
import java.util.Optional;

/// The parameters of a [CristianClient].
public record CristianConfig(
        @Param(value = "the time server", byDefault = "server", position = 1)
        Address server,

        @Param(value = "attempts; the shortest round trip counts", byDefault = "1", min = "1", max = "10000")
        int tries,

        @Param(value = "stop trying once a round trip's bound is this small", absent = "never", min = "1ns")
        Optional<Duration> accuracy,

        @Param(value = "least delay of a message one way", byDefault = "0s")
        Duration minDelay,

        @Param(value = "largest drift of the clocks in ppm", byDefault = "0", min = "0", max = "100000")
        double maxDrift,

        @Param(value = "how long to wait for an answer", byDefault = "5s", min = "1ms")
        Duration answerWithin,

        @Param(value = "interval between synchronizations", absent = "never", min = "1ms")
        Optional<Duration> every,

        @Param(value = "clock correction method", byDefault = "step")
        Adjustment adjust,

        TimeFormat format,

        @Param(value = "a known bug, as an exercise", byDefault = "none")
        Bug bug,

        @Param(value = "whether the round trip begins after TCP's handshake", byDefault = "true")
        @SetByDsim
        @Corrects(revision = 5)
        boolean connectFirst,

        @Param(value = "the addresses of an NTP server's name, which are tried in turn", absent = "none") @SetByDsim
        Optional<ImmutableList<Address>> pool,

        @Param(value = "if a member of a pool refuses, the other members are still asked", byDefault = "true")
        @SetByDsim
        @Corrects(revision = 6)
        boolean keepPool,

        @Param(value = "who has chosen the clock's setting; --clock records it", byDefault = "scenario") @SetByDsim
        ClockOrigin clockFrom) {

    public CristianConfig {
        if (format.isNtp() && every.isPresent() && every.get().compareTo(Ntp.EVERY_MIN) < 0) {
            throw new IllegalArgumentException("NTP forbids asking a server so often: 'every' must be at least "
                    + Ntp.EVERY_MIN.toSeconds() + "s");
        }
    }

    public enum Bug {
        NONE,
        /// A late answer is taken for the answer to the present request.
        LATE_ANSWER
    }

    public ImmutableList<Address> addresses() {
        return pool.filter(members -> !members.isEmpty()).orElse(ImmutableList.of(server));
    }

    public boolean waitsForConnection() {
        return connectFirst && !format.isNumbered();
    }
}
