package dsim.algorithms.bitcoin.protocol.client;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Param;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.script.Payee;
import dsim.algorithms.bitcoin.tamper.Miner;
import dsim.algorithms.bitcoin.tamper.Redirection;
import dsim.algorithms.bitcoin.tamper.Step;
import dsim.algorithms.bitcoin.tamper.Tampering;
import dsim.algorithms.bitcoin.tamper.Variant;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// The blocks that a client submits to a peer after the fetch: the fetched one, or versions of it with a redirected
/// output.
public record Submission(
        @Param("versions of the block to submit: the original or tampered ones")
        Optional<ImmutableList<Step>> show,

        @Param("node to which the blocks are submitted; default: the node that sent the original")
        Optional<Address> showTo,

        @Param(
                value = "transaction to tamper with, 0 the coinbase; any: first after the coinbase",
                absent = "any",
                min = "0",
                max = "10000000")
        OptionalInt tx,

        @Param(value = "output of that transaction to redirect", byDefault = "0", min = "0", max = "10000000")
        int output,

        @Param(
                value = "new payee: an address or a script in hexadecimal",
                byDefault = "76a914111111111111111111111111111111111111111188ac")
        String to) {

    /// Limit for mining. On regtest, two attempts are enough on average.
    public static final long TRIES_MAX = 100_000;

    /// The versions to submit, in the order of [Step].
    ///
    /// @param network of the block; proof of work is redone on regtest only
    /// @throws IllegalArgumentException if the block has no such transaction or output
    ImmutableList<Variant> offers(BitcoinNetwork network, Block block) {
        if (show.isEmpty()) {
            return ImmutableList.of();
        }
        ImmutableList<Step> shown = show.get();

        Tampering tampering = Tampering.of(block, Redirection.of(block, tx, output, Payee.parse(to, network)));
        BlockHeader last = tampering.last().block().header();
        if (network.hasTrivialWork() && shown.contains(Step.MINED) && !last.hasProofOfWork()) {
            Miner.Result mined = Miner.mine(last, TRIES_MAX, _ -> true);
            tampering = mined.header().map(tampering::withMined).orElse(tampering);
        }
        Tampering complete = tampering;
        return Stream.of(Step.values())
                .filter(shown::contains)
                .flatMap(step -> variant(step, complete).stream())
                .distinct()
                .collect(ImmutableList.toImmutableList());
    }

    /// Without mining, the last version may meet its target by chance.
    private static Optional<Variant> variant(Step step, Tampering tampering) {
        if (step == Step.ORIGINAL) {
            return Optional.of(new Variant(step, tampering.original()));
        }
        Variant last = tampering.last();
        return step == Step.MINED && last.block().header().hasProofOfWork()
                ? Optional.of(last)
                : tampering.variant(step);
    }
}
