package dsim.algorithms.bitcoin.script;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import java.util.Optional;

/// The witness of an input that spends a taproot output (BIP 341).
///
/// @param stack without the annex: a signature (key path), or the arguments of a script, the script and its proof
///     (script path)
/// @param annex signed data without a meaning yet
record TaprootWitness(ImmutableList<ByteString> stack, Optional<ByteString> annex) {

    private static final int ANNEX = 0x50;
    private static final int SIGNATURE_SIZE = 64;

    static TaprootWitness of(ImmutableList<ByteString> witness) {
        int last = witness.size() - 1;
        boolean hasAnnex = last >= 1 && witness.get(last).size() > 0 && Scripts.opAt(witness.get(last), 0) == ANNEX;
        return hasAnnex
                ? new TaprootWitness(witness.subList(0, last), Optional.of(witness.get(last)))
                : new TaprootWitness(witness, Optional.empty());
    }

    /// Whether it contains a script (BIP 342).
    boolean isScriptPath() {
        return stack.size() > 1;
    }

    ByteString signature() {
        return Scripts.part(
                stack.getFirst(), 0, Math.min(SIGNATURE_SIZE, stack.getFirst().size()));
    }

    /// The type of the signature, which determines the covered parts; 0 by default.
    int type() {
        return stack.isEmpty() || stack.getFirst().size() <= SIGNATURE_SIZE
                ? 0
                : Scripts.opAt(stack.getFirst(), SIGNATURE_SIZE);
    }

    /// Whether the signature covers only the output that its own input spends.
    boolean coversOwnInputOnly() {
        return (type() & SignedTransaction.ANYONE_CAN_PAY) != 0;
    }

    /// Checks the form of a key path signature.
    Optional<ScriptFault> fault() {
        if (stack.isEmpty()) {
            return Optional.of(ScriptFault.WITNESS_PROGRAM_WITNESS_EMPTY);
        }
        int size = stack.getFirst().size();
        if (size != SIGNATURE_SIZE && size != SIGNATURE_SIZE + 1) {
            return Optional.of(ScriptFault.SCHNORR_SIG_SIZE);
        }
        int kind = type() & ~SignedTransaction.ANYONE_CAN_PAY;
        boolean isType = size == SIGNATURE_SIZE || (kind >= SignedTransaction.ALL && kind <= SignedTransaction.SINGLE);
        return isType ? Optional.empty() : Optional.of(ScriptFault.SCHNORR_SIG_HASHTYPE);
    }
}
