package dsim.algorithms.gossip.protocol;

import dsim.algorithm.Param;
import java.time.Duration;

/// How a peer forwards a message that it receives for the first time.
public record Dissemination(
        @Param(value = "how a peer forwards a new message", byDefault = "flood")
        Strategy spread,

        @Param(
                value = "mean number of neighbours to which a peer forwards a message, with 'spread: fanout'",
                byDefault = "3",
                min = "0")
        double fanout,

        @Param(value = "length of a round, with 'spread: push'", byDefault = "1s", min = "1ns")
        Duration pushEvery,

        @Param(
                value = "number of rounds in which a peer forwards a message, with 'spread: push'",
                byDefault = "30",
                min = "1",
                max = "1000000")
        int pushRounds) {

    public enum Strategy {
        /// Once, to all neighbours except the sender.
        FLOOD,
        /// Once, to all neighbours including the sender.
        FLOOD_BACK,
        /// Once, to randomly chosen neighbours (infect and die). The fraction of [Dissemination#fanout] is the
        /// probability of one more; a peer with fewer neighbours sends to all.
        FANOUT,
        /// To one random neighbour per round. Rounds begin when a peer's clock shows a multiple of their length, so
        /// that peers with correct clocks are synchronous.
        PUSH
    }
}
