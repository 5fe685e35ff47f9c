package dsim.algorithms.bitcoin.validation;

import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import java.util.Optional;

/// Known outputs of earlier blocks: all, some or none.
@FunctionalInterface
public interface Coins {

    /// No outputs are known.
    Coins NONE = _ -> Optional.empty();

    /// An output, spent or not, if it is known.
    Optional<Coin> coin(OutPoint at);

    /// The script of an output, which may be known without its amount.
    default Optional<Script> script(OutPoint at) {
        return coin(at).map(coin -> coin.output().script());
    }

    /// The id of the transaction that spends an output, if known.
    default Optional<Hash256> spender(OutPoint at) {
        return Optional.empty();
    }

    /// Whether an output is known not to exist.
    default boolean isMissing(OutPoint at) {
        return false;
    }
}
