package dsim.algorithms.bitcoin;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.io.Resources;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.ChainReader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.peer.MainBlocks;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.bitcoin.script.CoinbaseScript;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.algorithms.bitcoin.validation.Coins;
import dsim.codec.MalformedMessageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Optional;
import java.util.OptionalLong;

/** Blocks of real chains. Their sources are listed in the test resource {@code bitcoin/SOURCES.md}. */
public final class RealBlocks {

    /** The single blocks of the main network and the number of their transactions, by height. */
    public static final ImmutableMap<Integer, Integer> SINGLE =
            ImmutableMap.of(100_000, 4, 227_835, 122, 300_025, 461, 370_661, 708, 413_567, 1557);

    private RealBlocks() {}

    /** What is known of a single block of the main network. */
    public static ChainContext context(Block block) {
        return new ChainContext(
                BitcoinNetwork.MAIN,
                CoinbaseScript.heightOf(block),
                Optional.empty(),
                OptionalLong.empty(),
                Coins.NONE);
    }

    /** The same block after another one. */
    public static Block after(Hash256 previous, Block block) {
        BlockHeader header = block.header();
        return block.withHeader(new BlockHeader(
                header.version(), previous, header.merkleRoot(), header.time(), header.target(), header.nonce()));
    }

    /** The bytes of a file. */
    public static byte[] bytes(String file) {
        try {
            return Resources.toByteArray(Resources.getResource("bitcoin/" + file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The bytes of a block of the main network from {@link PublicData}. */
    public static byte[] single(int height) {
        return PublicData.bytes("main/block-" + height + ".bin");
    }

    /** Reads a block that takes up all bytes. */
    public static Block read(byte... bytes) throws MalformedMessageException {
        return new ChainReader(bytes).takeLast(Block::read);
    }

    /** A block of the main network. Skips the test without {@link PublicData}. */
    public static Block main(int height) {
        try {
            return height <= ServedBlocks.MAIN.heightMax()
                    ? chain(ServedBlocks.MAIN).get(height)
                    : read(single(height));
        } catch (MalformedMessageException e) {
            throw new AssertionError(e);
        }
    }

    /** A chain of 352 blocks made by a real node in regtest mode, every coinbase with a witness commitment. */
    public static ImmutableList<Block> segwitChain() {
        return chain(ServedBlocks.REGTEST);
    }

    /** A block of the long regtest chain, for a test that needs just some chain. Only block 151 has payments. */
    public static Block regtest(int height) {
        return chain(ServedBlocks.REGTEST_EXTENDED).get(height);
    }

    /** The chain of 352 blocks without witnesses. */
    public static ImmutableList<Block> oldChain() {
        return chain(ServedBlocks.REGTEST_PRESEGWIT);
    }

    /** All blocks of a chain. Skips the test if they are those of the main network, and missing. */
    public static ImmutableList<Block> chain(ServedBlocks served) {
        assumeTrue(
                served != ServedBlocks.MAIN || MainBlocks.found().reach(MainBlocks.HEIGHT),
                "needs the first blocks of the main network: see bitcoin/SOURCES.md");
        return served.atLeastTo(served.heightMax());
    }
}
