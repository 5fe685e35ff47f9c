package dsim.algorithms.bitcoin.validation;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.MerkleTree;
import dsim.algorithms.bitcoin.chain.Target;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.validation.Finding.Result;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/// The results of all consensus rules for a block. Nodes stop at the first violation; here all rules are checked.
///
/// The rules are checked in the same order as in Bitcoin Core, with two exceptions: Core checks the witness commitment
/// of a received block before its proof of work, and the length of scripts before the spent outputs. Not checked:
/// whether the time is in the future, relative lock times (BIP 68), and script paths of taproot (BIP 342).
///
/// @param findings in the order of [Rule]
public record Validation(ImmutableList<Finding> findings) {

    /// The first bytes of an output with a witness commitment.
    private static final ByteString COMMITMENT = ByteString.ofHex("6a24aa21a9ed");

    public static Validation of(Block block, ChainContext context) {
        MerkleTree tree = block.merkleTree();
        return new Validation(ImmutableList.<Finding>builder()
                .add(merkleRoot(block, tree))
                .add(proofOfWork(block.header(), context))
                .add(previousBlock(block.header(), context))
                .add(headerTime(block.header(), context))
                .add(witnessCommitment(block, context))
                .add(FormCheck.of(block, context))
                .addAll(new CoinCheck(block, tree.levels().getFirst(), context).findings())
                .build());
    }

    /// All violations, in the order in which a node finds them.
    public ImmutableList<Reason> reasons() {
        return findings.stream()
                .flatMap(finding -> finding.reasons().stream())
                .collect(ImmutableList.toImmutableList());
    }

    public boolean isValid() {
        return findings.stream().allMatch(finding -> finding.reasons().isEmpty());
    }

    public Finding finding(Rule rule) {
        return findings.get(rule.ordinal());
    }

    private static Finding merkleRoot(Block block, MerkleTree tree) {
        Hash256 promised = block.header().merkleRoot();
        ImmutableList.Builder<Reason> reasons = ImmutableList.builder();
        if (!promised.equals(tree.root())) {
            reasons.add(new Reason(
                    "bad-txnmrklroot",
                    "the header contains merkle root " + promised + ", but the transactions have " + tree.root()));
        } else if (tree.isAmbiguous()) {
            reasons.add(new Reason(
                    "bad-txns-duplicate",
                    "some of the " + block.transactions().size()
                            + " transactions are duplicates that do not change the merkle root (CVE-2012-2459)"));
        }
        return Finding.of(
                Rule.MERKLE_ROOT,
                reasons.build(),
                Result.PASSED,
                "the header contains the merkle root of the transactions, " + promised);
    }

    private static Finding proofOfWork(BlockHeader header, ChainContext context) {
        Target target = header.target();
        Target easiest = context.network().easiest();
        Optional<Target> expected = context.expectedTarget();
        ImmutableList.Builder<Reason> reasons = ImmutableList.builder();
        if (!header.hasProofOfWork()) {
            reasons.add(new Reason(
                    "high-hash",
                    target.isValid()
                            ? "the hash " + header.hash() + " is above the target " + target.digits()
                            : "the target " + target + " is invalid"));
        } else if (target.toNumber().compareTo(easiest.toNumber()) > 0) {
            reasons.add(new Reason(
                    "high-hash", "the target " + target + " is easier than " + easiest + ", the limit of the network"));
        }
        expected.filter(due -> !due.equals(target))
                .ifPresent(due -> reasons.add(
                        new Reason("bad-diffbits", "the target is " + target + ", but " + due + " is required")));
        return Finding.of(
                Rule.PROOF_OF_WORK,
                reasons.build(),
                Result.PASSED,
                "the hash " + header.hash() + " meets the target"
                        + (expected.isPresent()
                                ? " " + target + ", which is the required one"
                                : "; the required target depends on unknown blocks"));
    }

    private static Finding previousBlock(BlockHeader header, ChainContext context) {
        if (context.height().equals(OptionalInt.of(0)) && header.previous().equals(Hash256.ZERO)) {
            return Finding.of(Rule.PREVIOUS_BLOCK, Result.NOT_APPLICABLE, "the first block has no previous one");
        } else if (context.previous().isEmpty()) {
            return Finding.of(
                    Rule.PREVIOUS_BLOCK, Result.NOT_CHECKED, "the previous block " + header.previous() + " is unknown");
        }
        Hash256 expected = context.previous().get().hash();
        return Finding.of(
                Rule.PREVIOUS_BLOCK,
                header.previous().equals(expected),
                "prev-blk-not-found",
                "the header links to " + header.previous() + ", but the previous block is " + expected,
                "the header links to the previous block, " + expected);
    }

    private static Finding headerTime(BlockHeader header, ChainContext context) {
        if (context.height().equals(OptionalInt.of(0))) {
            return Finding.of(Rule.HEADER_TIME, Result.NOT_APPLICABLE, "the first block has no previous one");
        } else if (context.medianTime().isEmpty()) {
            return Finding.of(Rule.HEADER_TIME, Result.NOT_CHECKED, "the times of the previous blocks are unknown");
        }
        long median = context.medianTime().getAsLong();
        Instant time = Instant.ofEpochSecond(header.time());
        String medianTime = Instant.ofEpochSecond(median) + ", the median time of the previous blocks";
        return Finding.of(
                Rule.HEADER_TIME,
                header.time() > median,
                "time-too-old",
                "the time " + time + " is not after " + medianTime,
                time + " is after " + medianTime);
    }

    private static Finding witnessCommitment(Block block, ChainContext context) {
        Optional<Hash256> promised = commitment(block);
        boolean isInForce = context.isFrom(context.network().rules().segwit())
                || (context.height().isEmpty() && block.hasWitness());
        if (promised.isPresent() && !block.hasWitness()) {
            return Finding.of(
                    Rule.WITNESS_COMMITMENT, Result.NOT_CHECKED, "the block was delivered without its witnesses");
        } else if (isInForce && promised.isPresent()) {
            return heldAgainst(block, promised.get());
        }
        for (int i = 0; i < block.transactions().size(); i++) {
            if (block.transactions().get(i).hasWitness()) {
                return Finding.failed(
                        Rule.WITNESS_COMMITMENT,
                        "unexpected-witness",
                        "transaction " + i + " has a witness, but the coinbase has no witness commitment");
            }
        }
        return Finding.of(Rule.WITNESS_COMMITMENT, Result.NOT_APPLICABLE, "no transaction has a witness");
    }

    private static Finding heldAgainst(Block block, Hash256 promised) {
        ImmutableList<ByteString> nonce =
                block.transactions().getFirst().inputs().getFirst().witness();
        if (nonce.size() != 1 || nonce.getFirst().size() != Hash256.SIZE) {
            return Finding.failed(
                    Rule.WITNESS_COMMITMENT,
                    "bad-witness-nonce-size",
                    "the witness of the coinbase is not one item of 32 bytes (" + nonce.size() + " items)");
        }
        Hash256 computed = commitmentOf(block.witnessTree().root(), nonce.getFirst());
        return Finding.of(
                Rule.WITNESS_COMMITMENT,
                promised.equals(computed),
                "bad-witness-merkle-match",
                "the coinbase contains the commitment " + promised.bytes() + ", but the witnesses have "
                        + computed.bytes(),
                "the coinbase contains the commitment " + promised.bytes());
    }

    /// Computes a witness commitment.
    ///
    /// @param root of the tree of transaction hashes with witnesses
    /// @param nonce the witness of the coinbase
    public static Hash256 commitmentOf(Hash256 root, ByteString nonce) {
        return Hash256.ofContent(new ChainWriter().putHash(root).putBytes(nonce).toByteArray());
    }

    /// The index of the coinbase output with the witness commitment: the last one that has the form; -1 if there is
    /// none.
    public static int commitmentIndex(Block block) {
        if (block.transactions().isEmpty()
                || block.transactions().getFirst().inputs().isEmpty()) {
            return -1;
        }
        Transaction coinbase = block.transactions().getFirst();
        int index = -1;
        for (int i = 0; i < coinbase.outputs().size(); i++) {
            if (isCommitment(coinbase.outputs().get(i))) {
                index = i;
            }
        }
        return index;
    }

    private static boolean isCommitment(TxOut output) {
        byte[] bytes = output.script().bytes().toByteArray();
        return bytes.length >= COMMITMENT.size() + Hash256.SIZE
                && COMMITMENT.equals(ByteString.of(bytes, 0, COMMITMENT.size()));
    }

    private static Optional<Hash256> commitment(Block block) {
        int index = commitmentIndex(block);
        if (index < 0) {
            return Optional.empty();
        }
        byte[] bytes = block.transactions()
                .getFirst()
                .outputs()
                .get(index)
                .script()
                .bytes()
                .toByteArray();
        return Optional.of(new Hash256(ByteString.of(bytes, COMMITMENT.size(), Hash256.SIZE)));
    }
}
