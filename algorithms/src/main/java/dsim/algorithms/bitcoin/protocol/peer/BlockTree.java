package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.MedianTime;
import dsim.algorithms.bitcoin.validation.ChainCoins;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/// All blocks of a node: the best chain and its side branches. The best chain has the most work; among equals, the
/// first one received wins. Scripts and values are checked only when a block joins the best chain, as in real nodes.
final class BlockTree {

    /// Limit for the number of blocks received from peers.
    private static final int RECEIVED_MAX = 2000;

    /// Limit for the total size of blocks received from peers.
    private static final long RECEIVED_BYTES_MAX = 64 << 20;

    /// Number of invalid blocks to remember.
    private static final int INVALID_MAX = 1000;

    /// Some implementations ignore branches that have less work than the best chain by this number of blocks.
    private static final int OLD_FORK = 144;

    /// Number of locator entries before the steps between them grow.
    private static final int SINGLE_STEPS = 10;

    private record Received(Block block, int height, BigInteger work) {}

    private final NodeProfile profile;
    private final KnownChain known;
    private final boolean validates;
    private final BlockRules rules;
    private final Map<Hash256, Received> received = new LinkedHashMap<>();
    private final Set<Hash256> invalid = new LinkedHashSet<>();
    private final List<Hash256> best = new ArrayList<>();
    private Optional<ChainCoins> coins = Optional.empty();
    private long receivedBytes;

    BlockTree(NodeProfile profile, KnownChain known, boolean validates) {
        this.profile = profile;
        this.known = known;
        this.validates = validates;
        this.rules = new BlockRules(known.network(), profile);
        this.best.addAll(known.hashes());
    }

    BitcoinNetwork network() {
        return known.network();
    }

    int height() {
        return best.size() - 1;
    }

    Hash256 tip() {
        return best.get(height());
    }

    Hash256 hashAt(int height) {
        return best.get(height);
    }

    boolean has(Hash256 hash) {
        return received.containsKey(hash) || known.heightOf(hash).isPresent();
    }

    boolean isInvalid(Hash256 hash) {
        return invalid.contains(hash);
    }

    /// A block, on the best chain or a side branch.
    Optional<Block> block(Hash256 hash) {
        Received own = received.get(hash);
        return own != null ? Optional.of(own.block()) : known.heightOf(hash).map(known::block);
    }

    /// The height of a block, on the best chain or a side branch.
    Optional<Integer> heightOf(Hash256 hash) {
        Received own = received.get(hash);
        return own != null ? Optional.of(own.height()) : known.heightOf(hash);
    }

    /// The height of a block, if it is on the best chain.
    Optional<Integer> heightOnBest(Hash256 hash) {
        return heightOf(hash)
                .filter(height -> height < best.size() && best.get(height).equals(hash));
    }

    /// Hashes of the best chain from the tip to the genesis block, in growing steps.
    ImmutableList<Hash256> locator() {
        ImmutableList.Builder<Hash256> locator = ImmutableList.builder();
        int step = 1;
        int count = 0;
        for (int height = height(); height > 0; height -= step) {
            locator.add(best.get(height));
            count++;
            step = count < SINGLE_STEPS ? 1 : 2 * step;
        }
        return locator.add(best.getFirst()).build();
    }

    /// Validates a block and stores it if it is acceptable.
    Verdict add(Block block) {
        Hash256 hash = block.hash();
        Optional<Verdict.Rejected> error = validates ? errorIn(block, hash) : positionError(block, hash);
        if (error.isPresent()) {
            return error.get();
        }
        Hash256 previous = block.header().previous();
        int height = heightOf(previous).orElseThrow() + 1;
        BigInteger work = workOf(previous).add(block.header().target().work());
        if (mayStore(block, work)) {
            received.put(hash, new Received(block, height, work));
            receivedBytes += block.size();
            return work.compareTo(workOf(tip())) > 0 ? switchTo(hash) : new Verdict.SideBranch();
        }
        return new Verdict.Ignored();
    }

    private boolean mayStore(Block block, BigInteger work) {
        BigInteger behind = workOf(tip()).subtract(work);
        BigInteger oneBlock = blockAt(height()).header().target().work();
        boolean isOldFork =
                profile.dropsOldForks() && behind.compareTo(oneBlock.multiply(BigInteger.valueOf(OLD_FORK))) > 0;
        return !isOldFork && received.size() < RECEIVED_MAX && receivedBytes + block.size() <= RECEIVED_BYTES_MAX;
    }

    private Block blockAt(int height) {
        return block(best.get(height)).orElseThrow();
    }

    /// Errors that can be found without the spent outputs, in the order of the implementation.
    private Optional<Verdict.Rejected> errorIn(Block block, Hash256 hash) {
        Hash256 previous = block.header().previous();
        OptionalInt height =
                heightOf(previous).map(at -> OptionalInt.of(at + 1)).orElse(OptionalInt.empty());
        Optional<Verdict.Rejected> error =
                rules.checkBlock(block, height, block(previous).map(Block::header), medianTime(previous));
        return profile.checksContentFirst()
                ? error.or(() -> positionError(block, hash))
                : identityError(hash).or(() -> error).or(() -> positionError(block, hash));
    }

    /// The median time of the chain that ends with a block, if known.
    private OptionalLong medianTime(Hash256 last) {
        ImmutableList.Builder<Long> times = ImmutableList.builder();
        Optional<Block> at = block(last);
        for (int i = 0; i < MedianTime.BLOCKS && at.isPresent(); i++) {
            times.add(at.get().header().time());
            at = block(at.get().header().previous());
        }
        ImmutableList<Long> all = times.build();
        return all.isEmpty() ? OptionalLong.empty() : OptionalLong.of(MedianTime.of(all));
    }

    private Optional<Verdict.Rejected> identityError(Hash256 hash) {
        if (isInvalid(hash)) {
            return rejected(
                    Misbehavior.KNOWN_TO_BE_INVALID,
                    "duplicate-invalid",
                    "the block " + hash + " is known to be invalid");
        }
        return has(hash)
                ? rejected(Misbehavior.KNOWN_BLOCK, "duplicate", "the block " + hash + " is known")
                : Optional.empty();
    }

    private Optional<Verdict.Rejected> positionError(Block block, Hash256 hash) {
        Optional<Verdict.Rejected> error = identityError(hash);
        Hash256 previous = block.header().previous();
        return error.isPresent() || has(previous)
                ? error
                : rejected(
                        Misbehavior.UNKNOWN_PREVIOUS,
                        "prev-blk-not-found",
                        "the previous block is unknown: " + previous);
    }

    private static Optional<Verdict.Rejected> rejected(Misbehavior misbehavior, String name, String evidence) {
        return Optional.of(new Verdict.Rejected(misbehavior, name, evidence));
    }

    private BigInteger workOf(Hash256 hash) {
        Received own = received.get(hash);
        return own != null ? own.work() : known.work(known.heightOf(hash).orElseThrow());
    }

    /// Makes a block the tip, if all blocks that join the best chain are valid.
    private Verdict switchTo(Hash256 end) {
        List<Hash256> branch = new ArrayList<>();
        Hash256 at = end;
        while (heightOnBest(at).isEmpty()) {
            branch.add(at);
            at = block(at).orElseThrow().header().previous();
        }
        int fork = heightOnBest(at).orElseThrow();
        List<Hash256> abandoned = ImmutableList.copyOf(best.subList(fork + 1, best.size()));
        best.subList(fork + 1, best.size()).clear();
        if (!abandoned.isEmpty()) {
            coins = Optional.empty();
        }
        for (Hash256 next : branch.reversed()) {
            Optional<Verdict.Rejected> error = validates ? connect(next) : Optional.empty();
            if (error.isPresent()) {
                discard(branch.subList(0, branch.indexOf(next) + 1));
                best.subList(fork + 1, best.size()).clear();
                best.addAll(abandoned);
                coins = abandoned.isEmpty() && next.equals(branch.getLast()) ? coins : Optional.empty();
                return error.get();
            }
            best.add(next);
        }
        return new Verdict.Best(abandoned.size(), ImmutableList.copyOf(branch.reversed()));
    }

    private Optional<Verdict.Rejected> connect(Hash256 hash) {
        if (coins.isEmpty()) {
            coins = Optional.of(coinsOfBest());
        }
        Block block = block(hash).orElseThrow();
        int height = best.size();
        Optional<Verdict.Rejected> error =
                rules.checkSpending(block, height, blockAt(height - 1).header(), coins.get());
        if (error.isEmpty()) {
            coins.get().add(block, OptionalInt.of(height));
        }
        return error;
    }

    private ChainCoins coinsOfBest() {
        boolean holdsAllKnown = best.size() > known.height()
                && best.get(known.height()).equals(known.hashes().get(known.height()));
        ChainCoins all = holdsAllKnown ? new ChainCoins(known.coins(), true) : ChainCoins.ofWholeChain();
        for (int height = holdsAllKnown ? known.height() + 1 : 0; height < best.size(); height++) {
            all.add(blockAt(height), OptionalInt.of(height));
        }
        return all;
    }

    private void discard(List<Hash256> hashes) {
        for (Hash256 hash : hashes) {
            Received removed = received.remove(hash);
            receivedBytes -= removed == null ? 0 : removed.block().size();
            if (invalid.size() == INVALID_MAX) {
                invalid.remove(invalid.iterator().next());
            }
            invalid.add(hash);
        }
    }
}
