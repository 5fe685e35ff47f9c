package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.algorithm.SetByDsim;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.script.Payee;
import java.time.Duration;
import java.util.Optional;

/// Parameters of a client.
public record ClientConfig(
        @Param(value = "network of the block", byDefault = "main")
        BitcoinNetwork network,

        @Param(value = "full nodes to try, in this order", byDefault = "peer")
        ImmutableList<Address> peers,

        @Param(value = "height of the block to fetch", byDefault = "170", min = "0", max = "10000000")
        int height,

        @Param(value = "student id; replaces the height by the id modulo 10,000", min = "0")
        Optional<Long> suId,

        @Param(value = "timeout of the handshake and of each answer", byDefault = "10s", min = "1ms")
        Duration answerWithin,

        @Param(value = "timeout for headers before falling back to getblocks", byDefault = "3s", min = "1ms")
        Duration headersWithin,

        @Param(value = "timeout for the block", byDefault = "30s", min = "1ms")
        Duration blockWithin,

        @Param(value = "how long to observe a peer after submitting a block", byDefault = "5s", min = "1ms")
        Duration verdictWithin,

        @Param(
                value = "maximum number of earlier blocks to search for spent outputs",
                byDefault = "10000",
                min = "0",
                max = "10000000")
        int earlierBlocks,

        @Param(value = "whether it goes on fetching earlier blocks when it has all spent outputs", byDefault = "false")
        boolean allBlocks,

        @Param(value = "whether it calls further peers while one is slow to accept", byDefault = "false") @SetByDsim
        boolean sideBySide,

        Submission submission) {

    /// Student ids select one of so many heights.
    public static final int HEIGHTS = 10_000;

    /// Checks the new payee.
    ///
    /// @throws IllegalArgumentException if it is not valid on the network
    public ClientConfig {
        Payee.parse(submission.to(), network);
    }

    /// The height of the block to fetch.
    public int wantedHeight() {
        return suId.map(id -> (int) (id % HEIGHTS)).orElse(height);
    }
}
