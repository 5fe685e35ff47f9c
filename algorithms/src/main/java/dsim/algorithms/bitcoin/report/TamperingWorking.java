package dsim.algorithms.bitcoin.report;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import dsim.algorithm.Appearance;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.script.Scripts;
import dsim.algorithms.bitcoin.validation.Validation;
import dsim.document.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/// Follows a changed output through the hashes that depend on it, with one stage for each hash.
final class TamperingWorking {

    private static final int LEADING_DIGITS = 4;

    /// A value in the original block and in the tampered block, and why it has changed or not.
    private record Row(String field, String original, String tampered, String reason) {

        static Row of(String field, Hash256 original, Hash256 tampered, String reason) {
            return new Row(
                    field, BitcoinAppearances.lastDigits(original), BitcoinAppearances.lastDigits(tampered), reason);
        }
    }

    private List<Row> explained = List.of();

    /// The stages for a version of a block. Rows that the previous version has already explained get no stage.
    List<Appearance> stages(String client, Block original, Block version) {
        if (version.transactions().equals(original.transactions())) {
            return List.of();
        }
        List<Row> rows = rows(client, original, version);
        List<Appearance> stages = new ArrayList<>();
        for (int i = 0; i < rows.size(); i++) {
            if (!explained.contains(rows.get(i))) {
                Table table = Table.of("", "From the output to the block's hash", rows.subList(0, i + 1))
                        .words("", "field", Row::field)
                        .words("", "original", Row::original)
                        .words("", "tampered", Row::tampered)
                        .build();
                stages.add(Appearance.of("").news(rows.get(i).reason).sketch(table, i));
            }
        }
        explained = rows;
        return ImmutableList.copyOf(stages);
    }

    private static List<Row> rows(String client, Block original, Block version) {
        // A corrected witness commitment changes the coinbase too, so the redirected transaction is the last that
        // differs.
        List<Integer> changed = differences(original.transactions(), version.transactions());
        int index = changed.getLast();
        Transaction before = original.transactions().get(index);
        Transaction after = version.transactions().get(index);
        int output = differences(before.outputs(), after.outputs()).getFirst();
        return List.of(
                new Row(
                        "payee of output " + output + " (hex)",
                        payee(before.outputs().get(output)),
                        payee(after.outputs().get(output)),
                        client + " has changed output " + output + " of transaction " + index
                                + ", so that it pays someone else"),
                Row.of(
                        "hash of transaction " + index,
                        before.txid(),
                        after.txid(),
                        "the transaction's hash changes, because it covers every output"
                                + (index > 0 && Validation.commitmentIndex(original) >= 0
                                        ? ". So the witness commitment, a second root in the coinbase, no longer fits either"
                                        : "")),
                Row.of(
                        "computed merkle root",
                        original.merkleTree().root(),
                        version.merkleTree().root(),
                        reasonForRoot(client, version, changed)),
                Row.of("hash of the block", original.hash(), version.hash(), reasonForHash(client, original, version)));
    }

    private static String reasonForRoot(String client, Block version, List<Integer> changed) {
        if (changed.size() > 1) {
            return client + " has corrected the witness commitment in the coinbase, which also changes the merkle root";
        }
        return version.transactions().size() == 1
                ? "the merkle root changes, because it is the hash of the block's only transaction"
                : "the merkle root changes, because it is computed from the hashes of all transactions";
    }

    private static String reasonForHash(String client, Block original, Block version) {
        if (version.header().equals(original.header())) {
            return "the block's hash stays the same, because it covers only the header, where " + client
                    + " has left the old root";
        }
        return "the block's hash changes, because " + client + " has put the new root"
                + (version.header().nonce() == original.header().nonce() ? "" : " and a new nonce")
                + " into the header. This hash "
                + (version.header().hasProofOfWork() ? "meets" : "misses") + " the target of the proof of work: "
                + againstTarget(version.header());
    }

    /// The leading digits decide the comparison, but the pictures name a hash by its last digits.
    private static String againstTarget(BlockHeader header) {
        String hash = header.hash().toString();
        String target = header.target().digits();
        int digits = decidingDigits(header);
        return hash.substring(0, digits) + (header.hasProofOfWork() ? "… ≤ " : "… > ") + target.substring(0, digits)
                + "…";
    }

    /// How many leading digits show whether a header's hash meets its target.
    static int decidingDigits(BlockHeader header) {
        String hash = header.hash().toString();
        String common = Strings.commonPrefix(hash, header.target().digits());
        return Math.min(hash.length(), common.length() + LEADING_DIGITS);
    }

    private static List<Integer> differences(List<?> before, List<?> after) {
        return IntStream.range(0, before.size())
                .filter(i -> !before.get(i).equals(after.get(i)))
                .boxed()
                .toList();
    }

    private static String payee(TxOut output) {
        return BitcoinAppearances.lastDigits(Scripts.targetOf(output.script())
                .orElse(output.script().bytes())
                .toHex());
    }
}
