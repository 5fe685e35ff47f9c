package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.Hash256;

/// The result of validating a block.
sealed interface Verdict {

    /// The block is the new tip.
    ///
    /// @param abandoned number of blocks that left the best chain
    /// @param joined the blocks that joined the best chain; the new tip is the last
    record Best(int abandoned, ImmutableList<Hash256> joined) implements Verdict {}

    /// The block is stored on a side branch, which has no more work than the best chain. Its scripts have not been
    /// checked.
    record SideBranch() implements Verdict {}

    /// The block is not stored: its branch is too old, or the storage limit is reached.
    record Ignored() implements Verdict {}

    /// The block is invalid.
    ///
    /// @param name the error name of Bitcoin Core
    /// @param evidence what is wrong, as a clause
    record Rejected(Misbehavior misbehavior, String name, String evidence) implements Verdict {}
}
