package dsim.algorithms.bitcoin.validation;

import dsim.algorithms.bitcoin.chain.TxOut;
import java.util.OptionalInt;

/// An output of an earlier transaction.
///
/// @param height of its block, if known
/// @param isCoinbase whether a coinbase created it, so that it can be spent only after 100 blocks
public record Coin(TxOut output, OptionalInt height, boolean isCoinbase) {}
