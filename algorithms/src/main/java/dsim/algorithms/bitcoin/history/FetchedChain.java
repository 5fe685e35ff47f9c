package dsim.algorithms.bitcoin.history;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.algorithms.bitcoin.validation.Coin;
import dsim.algorithms.bitcoin.validation.Coins;
import java.util.Optional;
import java.util.OptionalInt;

/// Prepares the validation of a block that a client has fetched.
public final class FetchedChain {
    /// Outputs that were found in earlier blocks.
    ///
    /// @param searched outputs that were searched in all earlier blocks
    private record FoundCoins(ImmutableMap<OutPoint, Coin> coins, ImmutableSet<OutPoint> searched) implements Coins {

        @Override
        public Optional<Coin> coin(OutPoint at) {
            return Optional.ofNullable(coins.get(at));
        }

        @Override
        public boolean isMissing(OutPoint at) {
            return searched.contains(at) && !coins.containsKey(at);
        }
    }

    private FetchedChain() {}

    /// Collects everything that a client has learnt about the chain before its block.
    public static ChainContext context(BitcoinNetwork network, Fetched block) {
        ImmutableSet<OutPoint> searched = block.isComplete()
                ? block.block().transactions().stream()
                        .flatMap(transaction -> transaction.inputs().stream())
                        .map(TxIn::spends)
                        .collect(ImmutableSet.toImmutableSet())
                : ImmutableSet.of();
        return new ChainContext(
                network,
                OptionalInt.of(block.height()),
                block.previous(),
                block.medianTime(),
                new FoundCoins(block.spent(), searched));
    }
}
