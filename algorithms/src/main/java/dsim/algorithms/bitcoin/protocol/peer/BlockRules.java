package dsim.algorithms.bitcoin.protocol.peer;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.validation.ChainContext;
import dsim.algorithms.bitcoin.validation.Coins;
import dsim.algorithms.bitcoin.validation.Reason;
import dsim.algorithms.bitcoin.validation.Rule;
import dsim.algorithms.bitcoin.validation.Validation;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/// The consensus rules, checked in the order of a node implementation.
final class BlockRules {

    private static final ImmutableMap<Rule, Misbehavior> MISBEHAVIORS = ImmutableMap.<Rule, Misbehavior>builder()
            .put(Rule.MERKLE_ROOT, Misbehavior.MERKLE_ROOT)
            .put(Rule.PROOF_OF_WORK, Misbehavior.PROOF_OF_WORK)
            .put(Rule.PREVIOUS_BLOCK, Misbehavior.UNKNOWN_PREVIOUS)
            .put(Rule.HEADER_TIME, Misbehavior.HEADER_TIME)
            .put(Rule.WITNESS_COMMITMENT, Misbehavior.WITNESS_COMMITMENT)
            .put(Rule.SIZE_AND_FORM, Misbehavior.FORM)
            .put(Rule.NEW_OUTPUTS, Misbehavior.INPUTS)
            .put(Rule.SPENT_OUTPUTS, Misbehavior.INPUTS)
            .put(Rule.SIGNATURE_CHECKS, Misbehavior.FORM)
            .put(Rule.COINBASE_VALUE, Misbehavior.COINBASE_VALUE)
            .put(Rule.SCRIPTS, Misbehavior.SCRIPTS)
            .buildOrThrow();

    /// Rules that concern a block alone, in the order of nodes that check its content first, and of the others.
    private static final ImmutableList<Rule> CONTENT_FIRST = ImmutableList.of(
            Rule.MERKLE_ROOT, Rule.WITNESS_COMMITMENT, Rule.PROOF_OF_WORK, Rule.HEADER_TIME, Rule.SIZE_AND_FORM);

    private static final ImmutableList<Rule> WORK_FIRST = ImmutableList.of(
            Rule.PROOF_OF_WORK, Rule.HEADER_TIME, Rule.MERKLE_ROOT, Rule.SIZE_AND_FORM, Rule.WITNESS_COMMITMENT);

    private static final ImmutableList<Rule> SPENDING_RULES = ImmutableList.of(
            Rule.NEW_OUTPUTS, Rule.SPENT_OUTPUTS, Rule.SIGNATURE_CHECKS, Rule.COINBASE_VALUE, Rule.SCRIPTS);

    private final BitcoinNetwork network;
    private final ImmutableList<Rule> blockRules;

    BlockRules(BitcoinNetwork network, NodeProfile profile) {
        this.network = network;
        this.blockRules = profile.checksContentFirst() ? CONTENT_FIRST : WORK_FIRST;
    }

    /// Checks a block without its spent outputs. Returns the first error.
    ///
    /// @param height of the block, if known
    /// @param previous the previous header, if known
    /// @param medianTime of the previous blocks, if known
    Optional<Verdict.Rejected> checkBlock(
            Block block, OptionalInt height, Optional<BlockHeader> previous, OptionalLong medianTime) {
        return first(
                blockRules, Validation.of(block, new ChainContext(network, height, previous, medianTime, Coins.NONE)));
    }

    /// Checks what a block spends. Returns the first error.
    Optional<Verdict.Rejected> checkSpending(Block block, int height, BlockHeader previous, Coins coins) {
        return first(
                SPENDING_RULES,
                Validation.of(
                        block,
                        new ChainContext(
                                network, OptionalInt.of(height), Optional.of(previous), OptionalLong.empty(), coins)));
    }

    private static Optional<Verdict.Rejected> first(ImmutableList<Rule> rules, Validation validation) {
        for (Rule rule : rules) {
            ImmutableList<Reason> reasons = validation.finding(rule).reasons();
            if (!reasons.isEmpty()) {
                Reason reason = reasons.getFirst();
                return Optional.of(new Verdict.Rejected(
                        Objects.requireNonNull(MISBEHAVIORS.get(rule)), reason.rejectName(), reason.evidence()));
            }
        }
        return Optional.empty();
    }
}
