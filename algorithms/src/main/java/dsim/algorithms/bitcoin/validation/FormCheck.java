package dsim.algorithms.bitcoin.validation;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.bitcoin.chain.Amount;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.RuleHeights;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.script.CoinbaseScript;
import dsim.algorithms.bitcoin.validation.Finding.Result;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Set;

/// Checks sizes, counts and ranges, which need no other block.
final class FormCheck {

    private static final int WEIGHT_MAX = 4_000_000;
    private static final int WEIGHT_PER_BYTE = 4;
    private static final int SIGOPS_MAX = SigopCost.MAX / SigopCost.WITHOUT_WITNESS;
    private static final int COINBASE_SCRIPT_MIN = 2;
    private static final int COINBASE_SCRIPT_MAX = 100;
    private static final long LOCK_TIME_IS_TIME = 500_000_000;

    private final Block block;
    private final ChainContext context;
    private final long size;
    private final long stripped;
    private final long weight;
    private final ImmutableList.Builder<Reason> reasons = ImmutableList.builder();

    private FormCheck(Block block, ChainContext context) {
        this.block = block;
        this.context = context;
        this.size = block.size();
        this.stripped = block.withoutWitness().size();
        this.weight = (WEIGHT_PER_BYTE - 1) * stripped + size;
    }

    static Finding of(Block block, ChainContext context) {
        FormCheck check = new FormCheck(block, context);
        check.block();
        return Finding.of(
                Rule.SIZE_AND_FORM,
                check.reasons.build(),
                Result.PASSED,
                check.size + " bytes, " + block.transactions().size()
                        + (block.transactions().size() == 1 ? " transaction" : " transactions") + ", weight "
                        + check.weight + " of " + WEIGHT_MAX);
    }

    private void block() {
        int count = block.transactions().size();
        if (count == 0) {
            violated("bad-blk-length", "the block has no transactions");
            return;
        } else if (stripped * WEIGHT_PER_BYTE > WEIGHT_MAX) {
            violated(
                    "bad-blk-length",
                    stripped + " bytes without witnesses, the limit is " + WEIGHT_MAX / WEIGHT_PER_BYTE);
        }
        if (!block.transactions().getFirst().isCoinbase()) {
            violated("bad-cb-missing", "the first transaction is not a coinbase");
        }
        int sigops = 0;
        for (int i = 0; i < count; i++) {
            Transaction transaction = block.transactions().get(i);
            if (i > 0 && transaction.isCoinbase()) {
                violated("bad-cb-multiple", "transaction " + i + " is also a coinbase");
            }
            transaction(i, transaction);
            sigops += SigopCost.inScripts(transaction);
        }
        if (sigops > SIGOPS_MAX) {
            violated("bad-blk-sigops", sigops + " signature checks, the limit is " + SIGOPS_MAX);
        }
        version();
        height();
        if (weight > WEIGHT_MAX) {
            violated("bad-blk-weight", "a weight of " + weight + ", the limit is " + WEIGHT_MAX);
        }
    }

    private void transaction(int index, Transaction transaction) {
        String name = "transaction " + index;
        if (transaction.inputs().isEmpty()) {
            violated("bad-txns-vin-empty", name + " has no inputs");
        }
        if (transaction.outputs().isEmpty()) {
            violated("bad-txns-vout-empty", name + " has no outputs");
        }
        long stripped = transaction.withoutWitness().size();
        if (stripped * WEIGHT_PER_BYTE > WEIGHT_MAX) {
            violated("bad-txns-oversize", name + " has " + stripped + " bytes");
        }
        outputs(name, transaction);
        inputs(name, transaction);
        if (!isFinal(transaction)) {
            violated("bad-txns-nonfinal", name + " is locked until " + transaction.lockTime());
        }
    }

    private void outputs(String name, Transaction transaction) {
        long total = 0;
        for (int i = 0; i < transaction.outputs().size(); i++) {
            TxOut output = transaction.outputs().get(i);
            String which = "output " + i + " of " + name + " has " + Amount.inBitcoins(output.value()) + " BTC";
            if (output.value() < 0) {
                violated("bad-txns-vout-negative", which);
                return;
            } else if (!Amount.isInRange(output.value())) {
                violated("bad-txns-vout-toolarge", which);
                return;
            }
            total += output.value();
            if (!Amount.isInRange(total)) {
                violated(
                        "bad-txns-txouttotal-toolarge",
                        "the outputs of " + name + " add up to " + Amount.inBitcoins(total) + " BTC or more");
                return;
            }
        }
    }

    private void inputs(String name, Transaction transaction) {
        Set<OutPoint> spent = new HashSet<>();
        for (TxIn input : transaction.inputs()) {
            if (!spent.add(input.spends())) {
                violated("bad-txns-inputs-duplicate", name + " spends " + input.spends() + " twice");
            }
        }
        boolean spendsNothing =
                transaction.inputs().stream().anyMatch(input -> input.spends().equals(OutPoint.NONE));
        if (spendsNothing && !transaction.isCoinbase()) {
            violated("bad-txns-prevout-null", name + " spends no output, but is not a coinbase");
        }
        int size = transaction.isCoinbase()
                ? transaction.inputs().getFirst().script().size()
                : COINBASE_SCRIPT_MIN;
        if (size < COINBASE_SCRIPT_MIN || size > COINBASE_SCRIPT_MAX) {
            violated(
                    "bad-cb-length",
                    "the script of the coinbase has " + size + " bytes, not " + COINBASE_SCRIPT_MIN + " to "
                            + COINBASE_SCRIPT_MAX);
        }
    }

    /// Whether the lock time has passed: compared with the time of the block or, since BIP 113, the median time before
    /// it.
    private boolean isFinal(Transaction transaction) {
        long lockTime = transaction.lockTime();
        boolean isTime = lockTime >= LOCK_TIME_IS_TIME;
        if (lockTime == 0 || (!isTime && context.height().isEmpty())) {
            return true;
        }
        long now = isTime ? time() : context.height().getAsInt();
        return lockTime < now || transaction.inputs().stream().allMatch(input -> input.sequence() == TxIn.FINAL);
    }

    private long time() {
        boolean isOfChain = context.isFrom(context.network().rules().csv());
        return isOfChain
                ? context.medianTime().orElse(block.header().time())
                : block.header().time();
    }

    private void version() {
        int least = leastVersion();
        int version = block.header().version();
        if (version < least) {
            violated(
                    "bad-version",
                    "version 0x" + HexFormat.of().toHexDigits(version) + ", the minimum at this height is " + least);
        }
    }

    private int leastVersion() {
        RuleHeights from = context.network().rules();
        if (context.isFrom(from.bip65())) {
            return 4;
        }
        if (context.isFrom(from.bip66())) {
            return 3;
        }
        return context.isFrom(from.bip34()) ? 2 : Integer.MIN_VALUE;
    }

    private void height() {
        Transaction first = block.transactions().getFirst();
        if (context.isFrom(context.network().rules().bip34()) && !first.inputs().isEmpty()) {
            int height = context.height().getAsInt();
            if (!CoinbaseScript.names(height, first.inputs().getFirst().script())) {
                violated("bad-cb-height", "the script of the coinbase does not start with height " + height);
            }
        }
    }

    private void violated(String rejectName, String evidence) {
        reasons.add(new Reason(rejectName, evidence));
    }
}
