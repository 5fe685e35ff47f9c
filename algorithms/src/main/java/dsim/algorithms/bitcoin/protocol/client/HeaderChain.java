package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.MedianTime;
import dsim.algorithms.bitcoin.chain.Target;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/// The chain of a peer, from the genesis block on. Stores 32 bytes per block and the times of the last few.
///
/// Each header is checked for its link, its proof of work, and on main and signet for the target that the difficulty
/// rules require. Forging such headers costs as much work as the original ones. Hashes without headers are not checked.
final class HeaderChain {

    /// Number of blocks with the same target.
    private static final int PERIOD = 2016;

    private static final long PERIOD_SECONDS = 14L * 24 * 60 * 60;
    private static final int DAMPING = 4;
    private static final int LAST = 16;
    private static final int FIRST_ROOM = 1024;

    private final BitcoinNetwork network;
    private byte[] hashes = new byte[FIRST_ROOM * Hash256.SIZE];
    private final long[] times = new long[LAST];
    private int height;
    private Optional<BlockHeader> tip;
    private long periodBeganAt;
    private boolean isLinked = true;

    /// A chain with the genesis block only.
    HeaderChain(BitcoinNetwork network) {
        this.network = network;
        BlockHeader genesis = network.genesis().header();
        this.tip = Optional.of(genesis);
        this.periodBeganAt = genesis.time();
        times[0] = genesis.time();
        put(0, genesis.hash());
    }

    int height() {
        return height;
    }

    /// Whether all blocks are verified by their headers.
    boolean isLinked() {
        return isLinked;
    }

    /// The hash of the block at a height.
    ///
    /// @throws IndexOutOfBoundsException if the height is not between 0 and [#height()]
    Hash256 hashAt(int at) {
        if (at < 0 || at > height) {
            throw new IndexOutOfBoundsException("height " + at + " of " + height);
        }
        return new Hash256(ByteString.of(hashes, at * Hash256.SIZE, Hash256.SIZE));
    }

    /// The median time of the blocks before a height, if it is still known.
    OptionalLong medianTimeBefore(int at) {
        int first = Math.max(0, at - MedianTime.BLOCKS);
        if (!isLinked || at < 1 || at > height + 1 || first <= height - LAST) {
            return OptionalLong.empty();
        }
        ImmutableList.Builder<Long> before = ImmutableList.builder();
        for (int i = first; i < at; i++) {
            before.add(times[i % LAST]);
        }
        return OptionalLong.of(MedianTime.of(before.build()));
    }

    Hash256 tip() {
        return hashAt(height);
    }

    /// Appends a header. Returns an error, and does not append it, if it is not a valid successor.
    Optional<String> append(BlockHeader header) {
        Hash256 hash = header.hash();
        int next = height + 1;
        if (!header.previous().equals(tip())) {
            return Optional.of("the header at height " + next + " links to " + header.previous()
                    + ", but the previous block is " + tip());
        } else if (!isAllowed(header.target())) {
            return Optional.of("the header at height " + next + " has the target " + header.target()
                    + ", which is too easy for " + network);
        } else if (!header.target().isMetBy(hash)) {
            return Optional.of("the header at height " + next + " has no proof of work: its hash " + hash
                    + " is above its target");
        }
        Optional<String> flaw = tip.flatMap(before -> wrongTarget(before, header));
        if (flaw.isPresent()) {
            return flaw;
        }
        if (next % PERIOD == 0) {
            periodBeganAt = header.time();
        }
        tip = Optional.of(header);
        times[next % LAST] = header.time();
        extend(hash);
        return Optional.empty();
    }

    /// Appends a hash without a header.
    void appendUnverified(Hash256 hash) {
        isLinked = false;
        tip = Optional.empty();
        extend(hash);
    }

    private boolean isAllowed(Target target) {
        return target.isValid() && target.toNumber().compareTo(network.easiest().toNumber()) <= 0;
    }

    /// The test networks allow exceptions, which are not implemented here.
    private Optional<String> wrongTarget(BlockHeader before, BlockHeader header) {
        if (network != BitcoinNetwork.MAIN && network != BitcoinNetwork.SIGNET) {
            return Optional.empty();
        }
        int next = height + 1;
        Target required = next % PERIOD == 0 ? retargeted(before) : before.target();
        return header.target().equals(required)
                ? Optional.empty()
                : Optional.of("the header at height " + next + " has the target " + header.target()
                        + ", but the difficulty rules require " + required);
    }

    private Target retargeted(BlockHeader last) {
        return retargeted(last.target(), last.time() - periodBeganAt, network.easiest());
    }

    /// The target of the next period. Its time is measured from the first to the last block, which is one interval too
    /// few.
    static Target retargeted(Target last, long seconds, Target easiest) {
        long took = Math.clamp(seconds, PERIOD_SECONDS / DAMPING, PERIOD_SECONDS * DAMPING);
        BigInteger required =
                last.toNumber().multiply(BigInteger.valueOf(took)).divide(BigInteger.valueOf(PERIOD_SECONDS));
        return Target.of(required.min(easiest.toNumber()));
    }

    private void extend(Hash256 hash) {
        put(++height, hash);
    }

    private void put(int at, Hash256 hash) {
        int from = at * Hash256.SIZE;
        if (from == hashes.length) {
            hashes = Arrays.copyOf(hashes, 2 * hashes.length);
        }
        hash.bytes().copyTo(hashes, from);
    }
}
