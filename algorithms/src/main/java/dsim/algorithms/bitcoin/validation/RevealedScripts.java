package dsim.algorithms.bitcoin.validation;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.OutPoint;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.crypto.Digests;
import dsim.algorithms.bitcoin.script.ScriptRule;
import dsim.algorithms.bitcoin.script.Scripts;
import dsim.algorithms.bitcoin.script.Spending;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds scripts of unknown outputs that their inputs reveal: a key for P2PKH, a script for P2SH. A script is accepted
/// only if the signature is valid with it, which proves it, because the signature covers the script. Witness signatures
/// also cover the unknown amount, so they prove nothing here.
public final class RevealedScripts {
    private RevealedScripts() {}

    /// The scripts that the inputs of a transaction reveal.
    ///
    /// @param context of the block that contains the transaction
    public static ImmutableMap<OutPoint, Script> of(Transaction transaction, ChainContext context, long time) {
        ImmutableSet<ScriptRule> rules = ScriptRule.inForce(context.network(), context.height(), time);
        Spending spending = new Spending(transaction, ImmutableList.of(), rules);
        ImmutableMap.Builder<OutPoint, Script> shown = ImmutableMap.builder();
        for (int i = 0; i < transaction.inputs().size(); i++) {
            TxIn input = transaction.inputs().get(i);
            if (context.coins().coin(input.spends()).isEmpty()) {
                for (Script script : candidates(input, rules)) {
                    if (spending.faultOf(i, new TxOut(0, script)).isEmpty()) {
                        shown.put(input.spends(), script);
                        break;
                    }
                }
            }
        }
        return shown.buildKeepingLast();
    }

    private static List<Script> candidates(TxIn input, ImmutableSet<ScriptRule> rules) {
        List<Script> candidates = new ArrayList<>();
        Optional<Script> last = input.witness().isEmpty() ? Scripts.lastPush(input.script()) : Optional.empty();
        if (last.isPresent()) {
            ByteString hash = Digests.hash160(last.get().bytes());
            candidates.add(Scripts.toKeyHash(hash));
            if (rules.contains(ScriptRule.SCRIPT_HASH)
                    && !Scripts.multisigKeys(last.get()).isEmpty()) {
                candidates.add(Scripts.toScriptHash(hash));
            }
        }
        return candidates;
    }
}
