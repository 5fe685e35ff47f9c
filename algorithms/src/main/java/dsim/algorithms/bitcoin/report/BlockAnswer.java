package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.tamper.Miner;
import dsim.algorithms.bitcoin.tamper.Tampering;
import dsim.algorithms.bitcoin.validation.Validation;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Table;
import java.util.List;

/** The block before and after the change, and the verdict of nodes on it, in a few lines. */
final class BlockAnswer {

    /** Digits that are shown of each end of a hash. */
    private static final int DIGITS = 10;

    private BlockAnswer() {}

    /** The fields that depend on the changed output, from the payee to the rules that nodes check. */
    static Table beforeAndAfter(TamperedBlock it, Validation original, List<String> payees) {
        Tampering tampering = it.tampering();
        Block before = tampering.original();
        Block after = tampering.last().block();
        return Table.titled(
                        "",
                        "The block before and after the change",
                        Column.words("", "field"),
                        Column.words("", "original"),
                        Column.words("", "tampered"))
                .row("payee", ends(payees.get(0)), ends(payees.get(1)))
                .row("transaction", ends(tampering.oldTxid()), ends(tampering.newTxid()))
                .row(
                        "merkle root",
                        ends(before.header().merkleRoot()),
                        ends(after.header().merkleRoot()))
                .row("block hash", ends(before.hash()), ends(after.hash()))
                .row("proof of work", work(before), work(after))
                .row("nodes", reaction(original), reaction(it.last()))
                .build();
    }

    private static String work(Block block) {
        return block.header().hasProofOfWork() ? "✓ meets the target" : "✗ above the target";
    }

    private static String reaction(Validation validation) {
        return validation.isValid() ? "✓ find no violation" : "✗ reject it";
    }

    /** Why the tampered block has a valid proof of work; empty if it has none, or still has the original block's proof. */
    static String proofOfWork(TamperedBlock it) {
        BlockHeader header = it.tampering().last().block().header();
        if (!header.hasProofOfWork() || header.equals(it.tampering().original().header())) {
            return "";
        }
        return it.isLucky()
                ? "The new hash meets the target by luck, as 1 in "
                        + Numbers.grouped(Miner.expectedTries(header).doubleValue(), 0)
                        + " does here. On the main network at most 1 in 4 billion does, so the block would have to be mined again."
                : "The block was mined again: " + it.mining() + ".";
    }

    /** Why nodes reject a tampered block that is invalid. */
    static String rejection(Validation validation) {
        ImmutableList<String> causes = validation.findings().stream()
                .filter(finding -> !finding.reasons().isEmpty())
                .map(finding -> switch (finding.rule()) {
                            case PROOF_OF_WORK -> "its hash is above the target";
                            case SCRIPTS -> "a signature or script no longer fits";
                            default -> "it breaks the rule '" + finding.rule().title() + "'";
                        }
                        + " (" + finding.reasons().get(0).rejectName() + ")")
                .collect(ImmutableList.toImmutableList());
        return "Nodes reject the tampered block: " + String.join(", and ", causes) + ".";
    }

    private static String ends(Object value) {
        String text = value.toString();
        return text.length() <= 2 * DIGITS + 1
                ? text
                : text.substring(0, DIGITS) + "…" + text.substring(text.length() - DIGITS);
    }
}
