package dsim.algorithms.bitcoin.tamper;

import java.util.Locale;

/// Versions of a block with a redirected output, by the dependent fields that are corrected, and the original.
public enum Step {

    /// Nothing is repaired: the header contains the old merkle root.
    HEADER_UNTOUCHED,

    /// The merkle root in the header.
    MERKLE_FIXED,

    /// The witness commitment in the coinbase, and the merkle root.
    WITNESS_FIXED,

    /// All fields, and the proof of work.
    MINED,
    /// The block without the change.
    ORIGINAL;

    /// The name in scenarios and reports, such as `merkle-fixed`.
    public String word() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
