package dsim.algorithms.bitcoin.live;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockFile;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.MedianTime;
import dsim.algorithms.bitcoin.script.CoinbaseScript;
import dsim.algorithms.bitcoin.validation.ChainCoins;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.codec.MalformedMessageException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The links between the blocks of a file, which may be in any order, as in the files of nodes.
final class FileChain {

    private static final int UNKNOWN = -1;

    private final BlockFile file;
    private final BitcoinNetwork network;
    private final List<BlockHeader> headers = new ArrayList<>();
    private final Map<Hash256, Integer> indices = new HashMap<>();
    private final Map<Hash256, List<Integer>> followers = new HashMap<>();
    private final int[] heights;

    private FileChain(BlockFile file, BitcoinNetwork network) throws MalformedMessageException {
        this.file = file;
        this.network = network;
        for (int i = 0; i < file.encoded().size(); i++) {
            BlockHeader header = file.header(i);
            headers.add(header);
            indices.putIfAbsent(header.hash(), i);
            followers.computeIfAbsent(header.previous(), _ -> new ArrayList<>()).add(i);
        }
        this.heights = new int[file.encoded().size()];
        Arrays.fill(heights, UNKNOWN);
        computeHeights();
    }

    /// The chain in a file.
    ///
    /// @param asked the network that the user expects
    /// @throws MalformedMessageException if a block is malformed
    /// @throws IllegalArgumentException if the file belongs to another network
    static FileChain of(BlockFile file, Optional<BitcoinNetwork> asked) throws MalformedMessageException {
        Optional<BitcoinNetwork> marked = file.network();
        if (asked.isPresent() && marked.isPresent() && asked.get() != marked.get()) {
            throw new IllegalArgumentException("its blocks belong to " + marked.get() + ", not to " + asked.get());
        }
        return new FileChain(file, asked.or(() -> marked).orElse(guess(file)));
    }

    /// A single block does not contain its network, but only regtest has such an easy target.
    private static BitcoinNetwork guess(BlockFile file) throws MalformedMessageException {
        boolean isEasy = file.encoded().size() > 0 && file.header(0).target().equals(BitcoinNetwork.REGTEST.easiest());
        return isEasy ? BitcoinNetwork.REGTEST : BitcoinNetwork.MAIN;
    }

    /// Computes the heights of all blocks that are linked to the genesis block.
    private void computeHeights() {
        Deque<Integer> open = new ArrayDeque<>();
        Integer genesis = indices.get(network.genesis().hash());
        if (genesis != null) {
            heights[genesis] = 0;
            open.add(genesis);
        }
        while (!open.isEmpty()) {
            int index = open.remove();
            for (int next : followers.getOrDefault(headers.get(index).hash(), List.of())) {
                if (heights[next] == UNKNOWN) {
                    heights[next] = heights[index] + 1;
                    open.add(next);
                }
            }
        }
    }

    int size() {
        return headers.size();
    }

    /// The known heights in ascending order.
    ImmutableSet<Integer> heights() {
        return Arrays.stream(heights)
                .filter(height -> height != UNKNOWN)
                .sorted()
                .boxed()
                .collect(ImmutableSet.toImmutableSet());
    }

    /// The index of the block at a height: known by links to the genesis block, or from its coinbase.
    ///
    /// @throws MalformedMessageException if a block is malformed
    Optional<Integer> indexOf(int height) throws MalformedMessageException {
        for (int i = 0; i < heights.length; i++) {
            if (heights[i] == height) {
                return Optional.of(i);
            }
        }
        for (int i = 0; i < heights.length; i++) {
            if (heights[i] == UNKNOWN && CoinbaseScript.heightOf(file.block(i)).equals(OptionalInt.of(height))) {
                return Optional.of(i);
            }
        }
        return Optional.empty();
    }

    Block block(int index) throws MalformedMessageException {
        return file.block(index);
    }

    /// The header of a block that follows another one, if the file contains it.
    Optional<BlockHeader> next(int index) {
        List<Integer> next = followers.getOrDefault(headers.get(index).hash(), List.of());
        return next.isEmpty() ? Optional.empty() : Optional.of(headers.get(next.getFirst()));
    }

    /// The context of a block, derived from earlier blocks.
    ///
    /// @param height of the block, if it is known otherwise
    ChainContext context(int index, OptionalInt height) throws MalformedMessageException {
        Block block = block(index);
        boolean isWhole = heights[index] != UNKNOWN;
        List<Integer> earlier = earlier(index);
        OptionalInt known = isWhole ? OptionalInt.of(heights[index]) : height;
        if (known.isEmpty()) {
            known = CoinbaseScript.heightOf(block);
        }
        ChainCoins coins = ChainCoins.forBlock(block, isWhole);
        for (int i = 0; i < earlier.size(); i++) {
            int at = earlier.get(i);
            coins.add(
                    file.block(at),
                    known.isPresent() ? OptionalInt.of(known.getAsInt() - earlier.size() + i) : OptionalInt.empty());
        }
        return new ChainContext(
                network,
                known,
                earlier.isEmpty() ? Optional.empty() : Optional.of(headers.get(earlier.getLast())),
                medianTime(earlier, isWhole),
                coins);
    }

    private OptionalLong medianTime(List<Integer> earlier, boolean isWhole) {
        List<Integer> last = earlier.subList(Math.max(0, earlier.size() - MedianTime.BLOCKS), earlier.size());
        return last.isEmpty() || (last.size() < MedianTime.BLOCKS && !isWhole)
                ? OptionalLong.empty()
                : OptionalLong.of(MedianTime.of(last.stream()
                        .map(index -> headers.get(index).time())
                        .collect(ImmutableList.toImmutableList())));
    }

    /// The indices of the blocks before a block, from the first known one on.
    private List<Integer> earlier(int index) {
        List<Integer> earlier = new ArrayList<>();
        Integer before = indices.get(headers.get(index).previous());
        while (before != null && earlier.size() < headers.size()) {
            earlier.add(before);
            before = indices.get(headers.get(before).previous());
        }
        return earlier.reversed();
    }
}
