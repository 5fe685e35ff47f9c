package dsim.algorithms.bitcoin.tamper;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.algorithms.bitcoin.validation.Coin;
import dsim.algorithms.bitcoin.validation.Coins;
import dsim.algorithms.bitcoin.validation.RevealedScripts;
import dsim.algorithms.bitcoin.validation.Validation;
import java.util.Optional;

/// A block with a redirected output, in several versions.
///
/// @param original the block before the change
/// @param redirection the change
/// @param variants one for each step that applies; each one includes the corrections of the one before
public record Tampering(Block original, Redirection redirection, ImmutableList<Variant> variants) {

    private static final int COMMITMENT_AT = 6;

    /// Redirects an output and corrects all fields that need no proof of work.
    ///
    /// @throws IllegalArgumentException if the block has no such transaction or output
    public static Tampering of(Block original, Redirection redirection) {
        Block changed = redirection.in(original);
        Block fixed = withMerkleRoot(changed);
        ImmutableList.Builder<Variant> variants = ImmutableList.<Variant>builder()
                .add(new Variant(Step.HEADER_UNTOUCHED, changed))
                .add(new Variant(Step.MERKLE_FIXED, fixed));
        withWitnessCommitment(fixed)
                .filter(committed -> !committed.equals(fixed))
                .ifPresent(committed -> variants.add(new Variant(Step.WITNESS_FIXED, committed)));
        return new Tampering(original, redirection, variants.build());
    }

    /// The block with the merkle root of its transactions in the header.
    static Block withMerkleRoot(Block block) {
        return block.withHeader(block.header().withMerkleRoot(block.merkleTree().root()));
    }

    /// The block with a new witness commitment; empty if its coinbase has none.
    private static Optional<Block> withWitnessCommitment(Block block) {
        int index = Validation.commitmentIndex(block);
        if (index < 0) {
            return Optional.empty();
        }
        ImmutableList<ByteString> nonce =
                block.transactions().getFirst().inputs().getFirst().witness();
        if (nonce.size() != 1) {
            return Optional.empty();
        }
        Hash256 commitment = Validation.commitmentOf(block.witnessTree().root(), nonce.getFirst());
        byte[] script = block.transactions()
                .getFirst()
                .outputs()
                .get(index)
                .script()
                .bytes()
                .toByteArray();
        commitment.bytes().copyTo(script, COMMITMENT_AT);
        Script renewed = new Script(ByteString.of(script));
        return Optional.of(
                withMerkleRoot(block.withTransaction(0, coinbase -> Redirection.withOutput(coinbase, index, renewed))));
    }

    /// The variant with the most corrections.
    public Variant last() {
        return variants.getLast();
    }

    public Optional<Variant> variant(Step step) {
        return variants.stream().filter(variant -> variant.step() == step).findFirst();
    }

    /// Adds a variant with a mined header.
    ///
    /// @throws IllegalArgumentException if the header differs from the last variant in more than nonce and time
    public Tampering withMined(BlockHeader header) {
        BlockHeader last = last().block().header();
        if (!header.withNonce(last.nonce()).withTime(last.time()).equals(last)) {
            throw new IllegalArgumentException("the mined header belongs to another block");
        }
        return new Tampering(
                original,
                redirection,
                ImmutableList.<Variant>builder()
                        .addAll(variants)
                        .add(new Variant(Step.MINED, last().block().withHeader(header)))
                        .build());
    }

    public Hash256 oldTxid() {
        return txidIn(original);
    }

    public Hash256 newTxid() {
        return txidIn(variants.getFirst().block());
    }

    private Hash256 txidIn(Block block) {
        return block.transactions().get(redirection.transaction()).txid();
    }

    /// Whether the output already had the new script.
    public boolean changesNothing() {
        return oldTxid().equals(newTxid());
    }

    /// Validates a variant. The outputs of the transaction's old id do not exist any more.
    ///
    /// @param context of the original block
    public Validation validation(Variant variant, ChainContext context) {
        return Validation.of(variant.block(), changesNothing() ? context : context.withCoins(remaining(context)));
    }

    private Coins remaining(ChainContext context) {
        return new Remaining(
                context.coins(),
                RevealedScripts.of(
                        original.transactions().get(redirection.transaction()),
                        context,
                        original.header().time()),
                oldTxid());
    }

    /// All outputs except the outputs of one transaction.
    ///
    /// @param revealed scripts of unknown outputs, as revealed by the inputs of the original transaction
    private record Remaining(Coins others, ImmutableMap<OutPoint, Script> revealed, Hash256 txid) implements Coins {

        @Override
        public Optional<Coin> coin(OutPoint at) {
            return at.txid().equals(txid) ? Optional.empty() : others.coin(at);
        }

        @Override
        public Optional<Script> script(OutPoint at) {
            if (at.txid().equals(txid)) {
                return Optional.empty();
            }
            return Optional.ofNullable(revealed.get(at)).or(() -> others.script(at));
        }

        @Override
        public Optional<Hash256> spender(OutPoint at) {
            return others.spender(at);
        }

        @Override
        public boolean isMissing(OutPoint at) {
            return at.txid().equals(txid) || others.isMissing(at);
        }
    }
}
