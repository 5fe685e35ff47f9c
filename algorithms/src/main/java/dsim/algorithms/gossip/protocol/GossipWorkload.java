package dsim.algorithms.gossip.protocol;

import dsim.algorithm.Param;
import java.time.Duration;

/// The messages that a peer originates.
public record GossipWorkload(
        @Param(value = "messages that a peer originates", byDefault = "10", min = "0", max = "1000000")
        int messages,

        @Param(value = "interval between the messages that a peer originates", byDefault = "5s", min = "1ns")
        Duration gossipEvery,

        @Param(value = "delay from joining to the first message", byDefault = "0s")
        Duration gossipAfter,

        @Param(
                value = "first message at once (0, 5, ..., 45 s) or after an interval (5, 10, ..., 50 s)",
                byDefault = "send-then-sleep")
        Order generation) {

    /// The order in the loop that originates messages.
    public enum Order {
        /// The first message at once: at 0, 5, ..., 45 s.
        SEND_THEN_SLEEP,
        /// The first message after one interval: at 5, 10, ..., 50 s.
        SLEEP_THEN_SEND
    }

    /// Time from joining to the first message.
    public Duration first() {
        return generation == Order.SEND_THEN_SLEEP ? gossipAfter : gossipAfter.plus(gossipEvery);
    }
}
