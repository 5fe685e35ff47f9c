package dsim.algorithms.bitcoin.validation;

import java.util.Locale;

/// Consensus rules, in the order in which they are checked: inexpensive ones first.
public enum Rule {

    /// The header contains the merkle root of the transactions.
    MERKLE_ROOT,

    /// The hash meets the target, and the target is the required one.
    PROOF_OF_WORK,

    PREVIOUS_BLOCK,

    /// The time is after the median time of the previous blocks.
    HEADER_TIME,

    /// The coinbase commits to the witnesses (BIP 141).
    WITNESS_COMMITMENT,

    /// Sizes, counts and ranges are valid.
    SIZE_AND_FORM,

    /// No transaction repeats an earlier one that has unspent outputs (BIP 30).
    NEW_OUTPUTS,

    /// The spent outputs exist, are unspent, and cover the payments.
    SPENT_OUTPUTS,

    /// The number of signature checks is within the limit.
    SIGNATURE_CHECKS,

    /// The coinbase pays no more than the subsidy and the fees.
    COINBASE_VALUE,

    SCRIPTS;

    public String title() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
