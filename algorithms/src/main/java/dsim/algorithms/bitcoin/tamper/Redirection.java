package dsim.algorithms.bitcoin.tamper;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.script.Scripts;
import java.util.Optional;
import java.util.OptionalInt;

/// Redirects an output to another payee.
///
/// @param transaction index in the block; 0 is the coinbase
/// @param output index in the transaction
/// @param script the new script
public record Redirection(int transaction, int output, Script script) {

    /// The default payee: a key hash of twenty bytes 0x11, for which no key is known.
    public static final Script UNSPENDABLE = Scripts.toKeyHash(ByteString.ofHex("11".repeat(20)));

    /// By default the transaction is the first one after the coinbase, or the coinbase if it is the only one.
    public static Redirection of(Block block, OptionalInt transaction, int output, Script script) {
        return new Redirection(transaction.orElse(isCoinbaseAlone(block) ? 0 : 1), output, script);
    }

    /// Whether the coinbase is the only transaction, so that no signature covers any output.
    public static boolean isCoinbaseAlone(Block block) {
        return block.transactions().size() < 2;
    }

    /// Whether the output belongs to the coinbase, which is not signed.
    public boolean isOfCoinbase() {
        return transaction == 0;
    }

    /// The block with the new script and no other change.
    ///
    /// @throws IllegalArgumentException if the block has no such transaction or output
    Block in(Block block) {
        // Clients emit this message, so stored runs depend on its words.
        Optional<String> obstacle = obstacleIn(block, "0 alone", "0 alone");
        if (obstacle.isPresent()) {
            throw new IllegalArgumentException(obstacle.get());
        }
        return block.withTransaction(transaction, it -> withOutput(it, output, script));
    }

    /// Says that a block has no such transaction or output; empty if the block can be changed.
    public Optional<String> obstacleIn(Block block) {
        return obstacleIn(block, "only its coinbase, which is transaction 0", "only output 0");
    }

    private Optional<String> obstacleIn(Block block, String oneTransaction, String oneOutput) {
        int transactions = block.transactions().size();
        if (transaction < 0 || transaction >= transactions) {
            return Optional.of("there is no transaction " + transaction + ": the block has "
                    + numbers(transactions, oneTransaction));
        }
        int outputs = block.transactions().get(transaction).outputs().size();
        return output < 0 || output >= outputs
                ? Optional.of("there is no output " + output + ": transaction " + transaction + " has "
                        + numbers(outputs, oneOutput))
                : Optional.empty();
    }

    private static String numbers(int count, String one) {
        return switch (count) {
            case 0 -> "none";
            case 1 -> one;
            default -> "0 to " + (count - 1);
        };
    }

    static Transaction withOutput(Transaction transaction, int index, Script script) {
        ImmutableList.Builder<TxOut> outputs = ImmutableList.builder();
        for (int i = 0; i < transaction.outputs().size(); i++) {
            TxOut each = transaction.outputs().get(i);
            outputs.add(i == index ? each.withScript(script) : each);
        }
        return transaction.withOutputs(outputs.build());
    }
}
