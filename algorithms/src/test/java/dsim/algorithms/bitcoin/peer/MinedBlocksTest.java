package dsim.algorithms.bitcoin.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.validation.ChainCoins;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.algorithms.bitcoin.validation.Validation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class MinedBlocksTest {

    @Test
    void passTheRulesThatAcceptTheBlocksOfBitcoinCore() {
        ImmutableList<Block> chain = ServedBlocks.REGTEST_EXTENDED.atLeastTo(10_000);

        assertEquals(10_001, chain.size());
        assertEquals(ServedBlocks.REGTEST.atLeastTo(351), chain.subList(0, 352));
        ChainCoins coins = ChainCoins.ofWholeChain();
        for (int height = 352; height < chain.size(); height++) {
            BlockHeader previous = chain.get(height - 1).header();
            ChainContext context = new ChainContext(
                    BitcoinNetwork.REGTEST,
                    OptionalInt.of(height),
                    Optional.of(previous),
                    OptionalLong.of(previous.time()),
                    coins);
            assertEquals(List.of(), Validation.of(chain.get(height), context).reasons());
            coins.add(chain.get(height), context.height());
        }
    }
}
