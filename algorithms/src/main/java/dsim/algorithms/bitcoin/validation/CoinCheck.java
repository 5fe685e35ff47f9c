package dsim.algorithms.bitcoin.validation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Sets;
import dsim.algorithms.bitcoin.chain.Amount;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.script.ScriptFault;
import dsim.algorithms.bitcoin.script.ScriptRule;
import dsim.algorithms.bitcoin.script.Spending;
import dsim.algorithms.bitcoin.validation.Finding.Result;
import java.util.Optional;
import java.util.OptionalLong;

/// Checks the spent outputs: existence, amounts, scripts and signatures.
final class CoinCheck {

    /// Number of blocks before an output of a coinbase may be spent.
    private static final int RIPE_AFTER = 100;

    /// Two blocks of 2010 that repeat the coinbase of an earlier block.
    private static final ImmutableSet<Integer> REPEATED = ImmutableSet.of(91_842, 91_880);

    /// From this height on, a coinbase can equal one from before BIP 34, whose script happens to start like a height.
    private static final int REPEATS_FROM = 1_983_702;

    private final Block block;
    private final ImmutableList<Hash256> txids;
    private final ChainContext context;
    private final ImmutableSet<ScriptRule> rules;
    private final ChainCoins coins;
    private final ImmutableList.Builder<Reason> outputReasons = ImmutableList.builder();
    private final ImmutableList.Builder<Reason> inputReasons = ImmutableList.builder();
    private final ImmutableList.Builder<Reason> scriptReasons = ImmutableList.builder();
    private int unknownOutputs;
    private long sigopCost;
    private boolean isSigopCostWhole = true;
    private int inputs;
    private int unknown;
    private int shown;
    private int unjudged;
    private int missing;
    private long fees;

    CoinCheck(Block block, ImmutableList<Hash256> txids, ChainContext context) {
        this.block = block;
        this.txids = txids;
        this.context = context;
        this.rules = rules(block, context);
        this.coins = new ChainCoins(context.coins(), false);
    }

    /// A block without its witnesses is checked by the rules of nodes that do not support them.
    private static ImmutableSet<ScriptRule> rules(Block block, ChainContext context) {
        ImmutableSet<ScriptRule> rules = ScriptRule.inForce(
                context.network(), context.height(), block.header().time());
        boolean cameWithout = Validation.commitmentIndex(block) >= 0 && !block.hasWitness();
        return cameWithout ? ImmutableSet.copyOf(Sets.difference(rules, ImmutableSet.of(ScriptRule.WITNESS))) : rules;
    }

    ImmutableList<Finding> findings() {
        for (int i = 0; i < block.transactions().size(); i++) {
            Transaction transaction = block.transactions().get(i);
            sigopCost += (long) SigopCost.WITHOUT_WITNESS * SigopCost.inScripts(transaction);
            outputs(i, transaction);
            if (!transaction.isCoinbase()) {
                transaction(i, transaction);
            }
            coins.add(transaction, txids.get(i), context.height());
        }
        return ImmutableList.of(newOutputs(), inputs(), signatureChecks(), coinbaseValue(), scripts());
    }

    /// Checks for unspent outputs with the same transaction id in earlier blocks.
    private void outputs(int index, Transaction transaction) {
        for (int i = 0; i < transaction.outputs().size(); i++) {
            OutPoint at = new OutPoint(txids.get(index), i);
            if (context.coins().coin(at).isEmpty()) {
                unknownOutputs += context.coins().isMissing(at) ? 0 : 1;
            } else if (context.coins().spender(at).isEmpty()) {
                outputReasons.add(new Reason(
                        "bad-txns-BIP30",
                        "transaction " + index + " exists in an earlier block, and its output " + at + " is unspent"));
            }
        }
    }

    private Finding newOutputs() {
        int height = context.network() == BitcoinNetwork.MAIN ? context.height().orElse(0) : 0;
        if (REPEATED.contains(height)) {
            return Finding.of(Rule.NEW_OUTPUTS, Result.NOT_APPLICABLE, "this block is older than the rule");
        }
        boolean hasSeenAll = unknownOutputs == 0 || context.height().orElse(-1) == 0;
        boolean cannotRepeat = height > 0 && height >= context.network().rules().bip34() && height < REPEATS_FROM;
        if (!hasSeenAll && !cannotRepeat) {
            return Finding.of(
                    Rule.NEW_OUTPUTS, outputReasons.build(), Result.NOT_CHECKED, "earlier blocks are unknown");
        }
        return Finding.of(
                Rule.NEW_OUTPUTS,
                outputReasons.build(),
                Result.PASSED,
                hasSeenAll
                        ? "no transaction repeats an earlier one with unspent outputs"
                        : "coinbases contain their heights (BIP 34), so transactions cannot repeat");
    }

    private Finding signatureChecks() {
        return Finding.of(
                Rule.SIGNATURE_CHECKS,
                sigopCost <= SigopCost.MAX
                        ? ImmutableList.of()
                        : ImmutableList.of(new Reason(
                                "bad-blk-sigops",
                                "the signature checks cost " + sigopCost + ", the limit is " + SigopCost.MAX)),
                isSigopCostWhole ? Result.PASSED : Result.PASSED_IN_PART,
                "the signature checks cost " + sigopCost + " of " + SigopCost.MAX
                        + (isSigopCostWhole ? "" : ", without those of unknown outputs"));
    }

    private void transaction(int index, Transaction transaction) {
        Spending spending = new Spending(transaction, spent(transaction), rules);
        OptionalLong spent = OptionalLong.of(0);
        for (int i = 0; i < transaction.inputs().size(); i++) {
            TxIn input = transaction.inputs().get(i);
            Optional<Coin> coin = coins.coin(input.spends());
            inputs++;
            Optional<Script> answered = coins.script(input.spends());
            if (answered.isPresent()) {
                sigopCost += SigopCost.ofSpending(input, answered.get(), rules);
            } else {
                isSigopCostWhole = false;
            }
            boolean isSpent = coins.spender(input.spends()).isPresent();
            if (isSpent || coins.isMissing(input.spends())) {
                inputReasons.add(new Reason(
                        "bad-txns-inputs-missingorspent",
                        "input " + i + " of transaction " + index + " spends " + input.spends()
                                + (isSpent ? ", which is already spent" : ", which does not exist")));
                missing++;
                spent = OptionalLong.empty();
            } else if (coin.isEmpty()) {
                unknown++;
                spent = OptionalLong.empty();
                if (answered.isPresent()) {
                    shown++;
                    script(index, i, input, spending, new TxOut(0, answered.get()));
                }
            } else {
                ripeness(index, i, coin.get());
                script(index, i, input, spending, coin.get().output());
                spent = add(spent, coin.get().output().value());
            }
        }
        OptionalLong paid = total(transaction);
        if (spent.isPresent() && paid.isPresent()) {
            long fee = spent.getAsLong() - paid.getAsLong();
            if (fee < 0) {
                inputReasons.add(new Reason(
                        "bad-txns-in-belowout",
                        "transaction " + index + " pays " + Amount.inBitcoins(paid.getAsLong()) + " BTC, but spends "
                                + Amount.inBitcoins(spent.getAsLong())));
            }
            fees += Math.max(0, fee);
        }
    }

    /// The outputs that a transaction spends; empty if not all are known.
    private ImmutableList<TxOut> spent(Transaction transaction) {
        ImmutableList<TxOut> known = transaction.inputs().stream()
                .flatMap(input -> coins.coin(input.spends()).stream())
                .map(Coin::output)
                .collect(ImmutableList.toImmutableList());
        return known.size() == transaction.inputs().size() ? known : ImmutableList.of();
    }

    private static OptionalLong add(OptionalLong sum, long value) {
        return sum.isPresent() && Amount.isInRange(value) && Amount.isInRange(sum.getAsLong() + value)
                ? OptionalLong.of(sum.getAsLong() + value)
                : OptionalLong.empty();
    }

    /// The sum of all outputs; empty if an amount is out of range.
    private static OptionalLong total(Transaction transaction) {
        OptionalLong total = OptionalLong.of(0);
        for (TxOut output : transaction.outputs()) {
            total = add(total, output.value());
        }
        return total;
    }

    private void ripeness(int index, int input, Coin coin) {
        if (coin.isCoinbase() && coin.height().isPresent() && context.height().isPresent()) {
            int ripeAt = coin.height().getAsInt() + RIPE_AFTER;
            if (context.height().getAsInt() < ripeAt) {
                inputReasons.add(new Reason(
                        "bad-txns-premature-spend-of-coinbase",
                        "input " + input + " of transaction " + index + " spends the coinbase of height "
                                + coin.height().getAsInt() + ", which may be spent from height " + ripeAt));
            }
        }
    }

    private void script(int index, int input, TxIn spends, Spending spending, TxOut coin) {
        if (!spending.canCheck(input, coin)) {
            unjudged++;
            return;
        }
        Optional<ScriptFault> fault = spending.faultOf(input, coin);
        fault.ifPresent(it -> scriptReasons.add(new Reason(
                "block-script-verify-flag-failed",
                it.sentence() + ", input " + input + " of transaction " + index + " (" + txids.get(index)
                        + ") spending " + spends.spends())));
    }

    private Finding inputs() {
        int known = inputs - unknown - missing;
        return Finding.of(
                Rule.SPENT_OUTPUTS,
                inputReasons.build(),
                coverage(unknown == 0, known),
                inputs == 0 ? "the coinbase, the only transaction, spends nothing" : howMany(known, 0));
    }

    private Finding scripts() {
        int judged = inputs - unknown + shown - missing - unjudged;
        return Finding.of(
                Rule.SCRIPTS,
                scriptReasons.build(),
                coverage(judged == inputs, judged),
                inputs == 0 ? "the coinbase, the only transaction, has no signature" : howMany(judged, unjudged));
    }

    /// The result of a rule for inputs that has found no violation in the checked ones.
    private Result coverage(boolean isComplete, int checked) {
        if (inputs == 0) {
            return Result.NOT_APPLICABLE;
        }
        if (isComplete) {
            return Result.PASSED;
        }
        return checked == 0 ? Result.NOT_CHECKED : Result.PASSED_IN_PART;
    }

    private String howMany(int checked, int taproot) {
        return checked + " of " + inputs + (inputs == 1 ? " input" : " inputs") + " checked"
                + part("; ", unknown, " spends unknown outputs", " spend unknown outputs")
                + (checked > inputs - unknown - missing
                        ? part(", ", shown, " of which reveals its script", " of which reveal their scripts")
                        : "")
                + part("; ", missing, " spends outputs that do not exist", " spend outputs that do not exist")
                + (taproot == 0
                        ? ""
                        : "; " + taproot + " spent by taproot not checked: script path (BIP 342) or unknown outputs");
    }

    private static String part(String before, int count, String one, String many) {
        if (count == 0) {
            return "";
        }
        return before + count + (count == 1 ? one : many);
    }

    private Finding coinbaseValue() {
        if (block.coinbase().isEmpty()) {
            return Finding.of(Rule.COINBASE_VALUE, Result.NOT_APPLICABLE, "there is no coinbase");
        }
        OptionalLong paid = total(block.coinbase().get());
        if (context.height().isEmpty()) {
            return notComputable("the height of the block is unknown, which determines the subsidy");
        } else if (unknown > 0) {
            return notComputable(
                    "the fees are unknown: " + unknown + " of " + inputs + " inputs spend unknown outputs");
        } else if (missing > 0) {
            return notComputable(
                    "the fees are unknown: " + missing + " of " + inputs + " inputs spend outputs that do not exist");
        } else if (paid.isEmpty()) {
            return notComputable("an amount is out of range");
        }
        long subsidy = context.network().subsidy(context.height().getAsInt());
        String limit = Amount.inBitcoins(subsidy) + " subsidy and " + Amount.inBitcoins(fees) + " in fees";
        return Finding.of(
                Rule.COINBASE_VALUE,
                paid.getAsLong() <= subsidy + fees,
                "bad-cb-amount",
                "the coinbase pays " + Amount.inBitcoins(paid.getAsLong()) + " BTC, but may pay "
                        + Amount.inBitcoins(subsidy + fees) + ": " + limit,
                "the coinbase pays " + Amount.inBitcoins(paid.getAsLong()) + " BTC of " + limit);
    }

    private static Finding notComputable(String why) {
        return Finding.of(Rule.COINBASE_VALUE, Result.NOT_CHECKED, why);
    }
}
