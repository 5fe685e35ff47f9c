package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.validation.ChainCoins;
import dsim.algorithms.bitcoin.validation.Coins;
import java.math.BigInteger;
import java.util.Optional;
import java.util.OptionalInt;

/// The initial blocks of a node, from the genesis block on. Immutable: the nodes of a group share it.
public final class KnownChain {

    private final BitcoinNetwork network;
    private final ImmutableList<Block> blocks;
    private final ImmutableList<Hash256> hashes;
    private final ImmutableMap<Hash256, Integer> heights;
    private final ImmutableList<BigInteger> work;
    private final ChainCoins coins = ChainCoins.ofWholeChain();

    /// The blocks are given by height, and each block links to the block before it.
    KnownChain(BitcoinNetwork network, ImmutableList<Block> blocks) {
        this.network = network;
        this.blocks = blocks;
        this.hashes = blocks.stream().map(Block::hash).collect(ImmutableList.toImmutableList());
        ImmutableMap.Builder<Hash256, Integer> byHash = ImmutableMap.builderWithExpectedSize(blocks.size());
        ImmutableList.Builder<BigInteger> sums = ImmutableList.builderWithExpectedSize(blocks.size());
        BigInteger sum = BigInteger.ZERO;
        for (int height = 0; height < blocks.size(); height++) {
            byHash.put(hashes.get(height), height);
            sum = sum.add(blocks.get(height).header().target().work());
            sums.add(sum);
            coins.add(blocks.get(height), OptionalInt.of(height));
        }
        this.heights = byHash.buildOrThrow();
        this.work = sums.build();
    }

    public BitcoinNetwork network() {
        return network;
    }

    public int height() {
        return blocks.size() - 1;
    }

    Block block(int height) {
        return blocks.get(height);
    }

    ImmutableList<Hash256> hashes() {
        return hashes;
    }

    /// All outputs of the chain.
    Coins coins() {
        return coins;
    }

    /// The expected number of hashes for the chain up to a height.
    BigInteger work(int height) {
        return work.get(height);
    }

    Optional<Integer> heightOf(Hash256 hash) {
        return Optional.ofNullable(heights.get(hash));
    }
}
