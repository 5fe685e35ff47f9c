package dsim.algorithms.bitcoin.validation;

import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.script.ScriptRule;
import dsim.algorithms.bitcoin.script.ScriptType;
import dsim.algorithms.bitcoin.script.Scripts;
import java.util.Optional;
import java.util.Set;

/// The cost of signature checks, which is limited per block: 1 in a witness, 4 elsewhere (BIP 141).
final class SigopCost {

    static final int MAX = 80_000;

    static final int WITHOUT_WITNESS = 4;

    private SigopCost() {}

    /// The number of signature checks in the scripts of a transaction, without the checks in spent outputs.
    static int inScripts(Transaction transaction) {
        int count = 0;
        for (TxIn input : transaction.inputs()) {
            count += Scripts.sigops(input.script(), false);
        }
        for (TxOut output : transaction.outputs()) {
            count += Scripts.sigops(output.script(), false);
        }
        return count;
    }

    /// The additional cost of an input: scripts that are paid by their hash, and witnesses.
    static int ofSpending(TxIn input, Script spent, Set<ScriptRule> rules) {
        int cost = 0;
        Optional<Script> inner =
                rules.contains(ScriptRule.SCRIPT_HASH) && Scripts.typeOf(spent) == ScriptType.PAY_TO_SCRIPT_HASH
                        ? Scripts.lastPush(input.script())
                        : Optional.empty();
        if (inner.isPresent()) {
            cost += WITHOUT_WITNESS * Scripts.sigops(inner.get(), true);
        }
        return rules.contains(ScriptRule.WITNESS) ? cost + inWitness(input, inner.orElse(spent)) : cost;
    }

    private static int inWitness(TxIn input, Script program) {
        ScriptType type = Scripts.typeOf(program);
        if (type == ScriptType.PAY_TO_WITNESS_KEY_HASH) {
            return 1;
        } else if (type == ScriptType.PAY_TO_WITNESS_SCRIPT_HASH
                && !input.witness().isEmpty()) {
            ByteString script = input.witness().getLast();
            return Scripts.sigops(new Script(script), true);
        }
        return 0;
    }
}
