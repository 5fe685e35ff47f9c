package dsim.algorithms.bitcoin.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithm.ProgressListener;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.script.Scripts;
import dsim.algorithms.bitcoin.tamper.Miner;
import dsim.algorithms.bitcoin.tamper.Redirection;
import dsim.algorithms.bitcoin.tamper.Tampering;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.algorithms.bitcoin.validation.Validation;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.IntStream;

/// A tampered block and its validation.
///
/// @param validations one for each variant
/// @param choice why this output was chosen
/// @param mining the result of redoing the proof of work
record TamperedBlock(Tampering tampering, ImmutableList<Validation> validations, String choice, String mining) {

    /// Redirects an output, corrects the dependent fields and validates all variants.
    ///
    /// @throws IllegalArgumentException if the block has no such transaction or output
    static TamperedBlock of(BlockOptions options, Block block, ChainContext context, ProgressListener progress) {
        Tampering tampering = Tampering.of(
                block, Redirection.of(block, options.tx(), options.output(), options.payee(context.network())));
        BlockHeader header = tampering.last().block().header();
        BigInteger expected = Miner.expectedTries(header);
        String mining = count(expected) + " expected to redo the proof of work";
        if (header.equals(block.header())) {
            mining = "not necessary: the block is unchanged";
        } else if (header.hasProofOfWork()) {
            mining = "not necessary: the new hash happens to meet the target";
        } else if (options.mine() && expected.compareTo(BigInteger.valueOf(options.mineMax())) > 0) {
            mining += ", more than --mine-max allows";
        } else if (options.mine()) {
            Miner.Result result = Miner.mine(
                    header, options.mineMax(), tries -> progress.onProgress((double) tries / options.mineMax()));
            tampering = result.header().map(tampering::withMined).orElse(tampering);
            mining = (result.header().isPresent() ? "new nonce found after " : "given up after ")
                    + count(BigInteger.valueOf(result.tries()));
        }
        Tampering complete = tampering;
        return new TamperedBlock(
                complete,
                complete.variants().stream()
                        .map(variant -> complete.validation(variant, context))
                        .collect(ImmutableList.toImmutableList()),
                choice(options, block),
                mining);
    }

    private static String count(BigInteger hashes) {
        return String.format(Locale.ROOT, hashes.equals(BigInteger.ONE) ? "%,d hash" : "%,d hashes", hashes);
    }

    private static String choice(BlockOptions options, Block block) {
        if (options.tx().isPresent()) {
            return "as requested";
        }
        return Redirection.isCoinbaseAlone(block)
                ? "the coinbase is the only transaction; no signature covers it"
                : "first transaction after the coinbase";
    }

    /// Whether the changed header meets the target with the nonce of the original.
    boolean isLucky() {
        BlockHeader original = tampering.original().header();
        BlockHeader changed = tampering.last().block().header();
        return !changed.equals(original) && changed.nonce() == original.nonce() && changed.hasProofOfWork();
    }

    /// Another payee for the same output, with which the block's hash misses the target.
    Optional<Script> unluckyPayee() {
        Redirection change = tampering.redirection();
        return IntStream.rangeClosed(0x12, 0xff)
                .mapToObj(filler -> Scripts.toKeyHash(
                        ByteString.ofHex(Integer.toHexString(filler).repeat(20))))
                .filter(payee -> !Tampering.of(
                                tampering.original(), new Redirection(change.transaction(), change.output(), payee))
                        .last()
                        .block()
                        .header()
                        .hasProofOfWork())
                .findFirst();
    }

    /// Whether the block has changed, and still breaks no rule that could be checked.
    boolean isUndetected() {
        return !tampering.changesNothing() && last().isValid();
    }

    /// The validation of the variant with the most corrections.
    Validation last() {
        return validations.getLast();
    }
}
