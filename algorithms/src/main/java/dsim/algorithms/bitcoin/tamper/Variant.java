package dsim.algorithms.bitcoin.tamper;

import dsim.algorithms.bitcoin.chain.Block;

/// A version of a tampered block.
public record Variant(Step step, Block block) {}
