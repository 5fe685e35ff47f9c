package dsim.algorithms.bitcoin.validation;

import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;

/// The outputs of a sequence of blocks, in addition to other known outputs. Not thread-safe.
public final class ChainCoins implements Coins {

    private final Coins below;
    private final boolean isComplete;
    private final Predicate<OutPoint> isWanted;
    private final Map<OutPoint, Coin> made = new HashMap<>();
    private final Map<OutPoint, Hash256> spent = new HashMap<>();

    /// Starts with known outputs.
    ///
    /// @param isComplete whether no other outputs exist than those that are known and added
    public ChainCoins(Coins below, boolean isComplete) {
        this(below, isComplete, _ -> true);
    }

    private ChainCoins(Coins below, boolean isComplete, Predicate<OutPoint> isWanted) {
        this.below = below;
        this.isComplete = isComplete;
        this.isWanted = isWanted;
    }

    /// Tracks the coins of a whole chain, starting with its first block.
    public static ChainCoins ofWholeChain() {
        return new ChainCoins(Coins.NONE, true);
    }

    /// Tracks only the coins that a given block spends, through the blocks before it. Stores only outputs that the
    /// given block spends or creates again.
    ///
    /// @param isComplete whether all blocks before it will be added
    public static ChainCoins forBlock(Block block, boolean isComplete) {
        Set<OutPoint> wanted = new HashSet<>();
        for (Transaction transaction : block.transactions()) {
            transaction.inputs().forEach(input -> wanted.add(input.spends()));
            Hash256 txid = transaction.txid();
            for (int i = 0; i < transaction.outputs().size(); i++) {
                wanted.add(new OutPoint(txid, i));
            }
        }
        return new ChainCoins(Coins.NONE, isComplete, wanted::contains);
    }

    /// Adds a block. The output of the genesis block cannot be spent.
    public void add(Block block, OptionalInt height) {
        for (Transaction transaction : block.transactions()) {
            add(transaction, transaction.txid(), height);
        }
    }

    void add(Transaction transaction, Hash256 txid, OptionalInt height) {
        boolean isCoinbase = transaction.isCoinbase();
        if (!isCoinbase) {
            for (TxIn input : transaction.inputs()) {
                if (isWanted.test(input.spends())) {
                    spent.put(input.spends(), txid);
                }
            }
        }
        if (height.orElse(-1) != 0) {
            for (int i = 0; i < transaction.outputs().size(); i++) {
                OutPoint at = new OutPoint(txid, i);
                if (isWanted.test(at)) {
                    made.put(at, new Coin(transaction.outputs().get(i), height, isCoinbase));
                    spent.remove(at); // two old coinbases exist twice
                }
            }
        }
    }

    @Override
    public Optional<Coin> coin(OutPoint at) {
        Coin coin = made.get(at);
        return coin == null ? below.coin(at) : Optional.of(coin);
    }

    @Override
    public Optional<Script> script(OutPoint at) {
        Coin coin = made.get(at);
        return coin == null ? below.script(at) : Optional.of(coin.output().script());
    }

    @Override
    public Optional<Hash256> spender(OutPoint at) {
        Hash256 spender = spent.get(at);
        if (spender != null) {
            return Optional.of(spender);
        }
        return made.containsKey(at) ? Optional.empty() : below.spender(at);
    }

    @Override
    public boolean isMissing(OutPoint at) {
        return !made.containsKey(at) && (isComplete ? below.coin(at).isEmpty() : below.isMissing(at));
    }
}
