package dsim.algorithms.bitcoin.script;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.chain.Transaction;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.chain.TxOut;
import dsim.algorithms.bitcoin.crypto.Digests;
import dsim.algorithms.bitcoin.crypto.Secp256k1;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Verifies that the inputs of a transaction may spend their outputs: runs the scripts and checks the signatures, as
/// Bitcoin Core's `VerifyScript` does. Not checked: script paths of taproot (BIP 342).
///
/// Immutable; one object for all inputs of a transaction.
public final class Spending {

    private static final int WITNESS_ITEM_MAX = 520;

    private final SignedTransaction signed;
    private final ImmutableSet<ScriptRule> rules;

    /// A transaction and the rules of its block.
    ///
    /// @param spent the outputs that it spends, in the order of its inputs; empty if not all are known
    public Spending(Transaction transaction, ImmutableList<TxOut> spent, ImmutableSet<ScriptRule> rules) {
        this.signed = new SignedTransaction(transaction, spent);
        this.rules = rules;
    }

    /// Whether an input can be checked. Script paths of taproot cannot. A key path signature usually covers all spent
    /// outputs, so all of them must be known.
    public boolean canCheck(int input, TxOut coin) {
        if (!isTaproot(coin)) {
            return true;
        }
        TaprootWitness witness = taprootWitness(input);
        return !witness.isScriptPath() && (signed.hasSpentOutputs() || witness.coversOwnInputOnly());
    }

    private boolean isTaproot(TxOut coin) {
        return rules.contains(ScriptRule.TAPROOT) && ScriptType.PAY_TO_TAPROOT.matches(coin.script());
    }

    private TaprootWitness taprootWitness(int input) {
        return TaprootWitness.of(signed.transaction().inputs().get(input).witness());
    }

    /// Why an input must not spend its output; empty if it may.
    ///
    /// @param coin the output
    public Optional<ScriptFault> faultOf(int input, TxOut coin) {
        TxIn spending = signed.transaction().inputs().get(input);
        SignatureCheck check = new SignatureCheck(signed, input, coin.value(), rules, false);
        try {
            verify(spending, coin.script(), check);
            return isTaproot(coin) ? taprootFault(input, coin, taprootWitness(input)) : Optional.empty();
        } catch (ScriptFaultException e) {
            return Optional.of(e.fault());
        }
    }

    private Optional<ScriptFault> taprootFault(int input, TxOut coin, TaprootWitness witness) {
        if (witness.isScriptPath()) {
            return Optional.empty();
        }
        return witness.fault().or(() -> {
            ByteString key = Scripts.targetOf(coin.script()).orElseThrow();
            boolean isSigned = signed.taprootSignatureHash(input, coin, witness)
                    .filter(hash -> Secp256k1.verifiesSchnorr(key, witness.signature(), hash))
                    .isPresent();
            return isSigned ? Optional.empty() : Optional.of(ScriptFault.SCHNORR_SIG);
        });
    }

    private void verify(TxIn spending, Script script, SignatureCheck check) throws ScriptFaultException {
        List<ByteString> stack = new ArrayList<>();
        ScriptMachine.run(spending.script(), stack, check);
        List<ByteString> answer = new ArrayList<>(stack);
        ScriptMachine.run(script, stack, check);
        requireTrue(stack);
        boolean isWitnessUsed =
                verifyWitness(spending, script, ByteString.empty(), ScriptFault.WITNESS_MALLEATED, check);
        if (rules.contains(ScriptRule.SCRIPT_HASH) && ScriptType.PAY_TO_SCRIPT_HASH.matches(script)) {
            ScriptMachine.require(Scripts.lastPush(spending.script()).isPresent(), ScriptFault.SIG_PUSHONLY);
            ByteString inner = answer.removeLast();
            ScriptMachine.run(new Script(inner), answer, check);
            requireTrue(answer);
            isWitnessUsed |= verifyWitness(
                    spending, new Script(inner), Scripts.pushOf(inner), ScriptFault.WITNESS_MALLEATED_P2SH, check);
        }
        ScriptMachine.require(
                isWitnessUsed
                        || !rules.contains(ScriptRule.WITNESS)
                        || spending.witness().isEmpty(),
                ScriptFault.WITNESS_UNEXPECTED);
    }

    /// Checks the witness, if the output script requires one.
    ///
    /// @param expected the required script of the input
    /// @return whether a witness is required
    private boolean verifyWitness(
            TxIn spending, Script script, ByteString expected, ScriptFault otherwise, SignatureCheck check)
            throws ScriptFaultException {
        Optional<WitnessProgram> program = WitnessProgram.of(script);
        if (!rules.contains(ScriptRule.WITNESS) || program.isEmpty()) {
            return false;
        }
        ScriptMachine.require(spending.script().bytes().equals(expected), otherwise);
        if (program.get().version() == 0) { // taproot is checked separately; other versions are undefined
            verifyWitness(spending.witness(), program.get().program(), check.ofWitness());
        }
        return true;
    }

    private static void verifyWitness(ImmutableList<ByteString> witness, ByteString program, SignatureCheck check)
            throws ScriptFaultException {
        List<ByteString> stack = new ArrayList<>(witness);
        Script script;
        if (Scripts.isHash256(program)) {
            ScriptMachine.require(!stack.isEmpty(), ScriptFault.WITNESS_PROGRAM_WITNESS_EMPTY);
            ByteString inner = stack.removeLast();
            ScriptMachine.require(Digests.sha256(inner).equals(program), ScriptFault.WITNESS_PROGRAM_MISMATCH);
            script = new Script(inner);
        } else {
            ScriptMachine.require(Scripts.isHash160(program), ScriptFault.WITNESS_PROGRAM_WRONG_LENGTH);
            ScriptMachine.require(stack.size() == 2, ScriptFault.WITNESS_PROGRAM_MISMATCH);
            script = Scripts.toKeyHash(program);
        }
        ScriptMachine.require(stack.stream().allMatch(item -> item.size() <= WITNESS_ITEM_MAX), ScriptFault.PUSH_SIZE);
        ScriptMachine.run(script, stack, check);
        ScriptMachine.require(stack.size() == 1, ScriptFault.CLEANSTACK);
        requireTrue(stack);
    }

    private static void requireTrue(List<ByteString> stack) throws ScriptFaultException {
        ScriptMachine.require(!stack.isEmpty() && ScriptNumber.isTrue(stack.getLast()), ScriptFault.EVAL_FALSE);
    }
}
