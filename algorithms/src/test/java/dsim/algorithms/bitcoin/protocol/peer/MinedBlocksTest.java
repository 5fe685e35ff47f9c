package dsim.algorithms.bitcoin.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.tamper.Redirection;
import dsim.algorithms.bitcoin.tamper.Tampering;
import dsim.algorithms.bitcoin.validation.ChainCoins;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.algorithms.bitcoin.validation.Validation;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class MinedBlocksTest {

    @Tag("proof")
    @Test
    void passTheRulesThatAcceptTheBlocksOfBitcoinCore() {
        ImmutableList<Block> chain = ServedBlocks.REGTEST_EXTENDED.atLeastTo(10_000);

        assertEquals(10_001, chain.size());
        assertEquals(
                Lists.transform(ServedBlocks.REGTEST.atLeastTo(351), Block::transactions),
                Lists.transform(chain.subList(0, 352), Block::transactions));
        ChainCoins coins = ChainCoins.ofWholeChain();
        for (int height = 1; height < chain.size(); height++) {
            BlockHeader previous = chain.get(height - 1).header();
            ChainContext context = new ChainContext(
                    BitcoinNetwork.REGTEST,
                    OptionalInt.of(height),
                    Optional.of(previous),
                    OptionalLong.of(medianTimeBefore(height, chain)),
                    coins);
            assertEquals(List.of(), Validation.of(chain.get(height), context).reasons());
            coins.add(chain.get(height), context.height());
        }
    }

    private static long medianTimeBefore(int height, List<Block> chain) {
        long[] times = chain.subList(Math.max(0, height - 11), height).stream()
                .mapToLong(block -> block.header().time())
                .sorted()
                .toArray();
        return times[times.length / 2];
    }

    @Test
    void loseTheirProofOfWorkByTheDefaultTampering() {
        for (Block block : ServedBlocks.REGTEST_EXTENDED.atLeastTo(10_000).subList(1, 10_001)) {
            Redirection change = Redirection.of(block, OptionalInt.empty(), 0, Redirection.UNSPENDABLE);
            assertFalse(Tampering.of(block, change).last().block().header().hasProofOfWork());
        }
    }
}
