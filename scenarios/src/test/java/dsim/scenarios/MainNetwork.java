package dsim.scenarios;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;

/// The first blocks of Bitcoin's main network, which tests have with `-Dbitcoin.data` only.
public final class MainNetwork {

    private MainNetwork() {}

    /// The blocks by height. Skips the test without them.
    public static ImmutableList<Block> blocks() {
        assumeTrue(isPresent(), "needs the first blocks of Bitcoin's main network: see docs/contributing.md");
        return MainBlocks.found().atLeastTo(MainBlocks.HEIGHT);
    }

    /// A command as it is, or without the blocks the same one for a block of regtest.
    public static String orRegtest(String command) {
        return isPresent()
                ? command
                : command.replace("shipped --height 170", "shipped --network regtest --height 151");
    }

    public static boolean isPresent() {
        return MainBlocks.found().reach(MainBlocks.HEIGHT);
    }
}
