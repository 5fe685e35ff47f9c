package dsim.algorithms.bitcoin.script;

import com.google.common.collect.ImmutableSet;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.TxIn;
import dsim.algorithms.bitcoin.crypto.EcdsaSignature;
import dsim.algorithms.bitcoin.crypto.Secp256k1;

/// The transaction context of a script.
///
/// @param signed the transaction
/// @param input index of the input that the script belongs to
/// @param value of the spent output, in satoshi
/// @param rules the active rules
/// @param isWitness whether the script is in a witness, whose signatures cover other data
record SignatureCheck(
        SignedTransaction signed, int input, long value, ImmutableSet<ScriptRule> rules, boolean isWitness) {

    private static final long LOCK_TIME_IS_TIME = 500_000_000;
    private static final long SEQUENCE_DISABLED = 1L << 31;
    private static final long SEQUENCE_IS_TIME = 1L << 22;
    private static final long SEQUENCE_MASK = 0xffff;

    boolean isInForce(ScriptRule rule) {
        return rules.contains(rule);
    }

    SignatureCheck ofWitness() {
        return new SignatureCheck(signed, input, value, rules, true);
    }

    /// Verifies a signature of the transaction.
    ///
    /// @param signature with its type byte
    /// @param code the executed script
    /// @throws ScriptFaultException if the encoding of the signature is invalid
    boolean check(ByteString signature, ByteString key, ByteString code) throws ScriptFaultException {
        if (signature.size() == 0) {
            return false;
        } else if (isInForce(ScriptRule.STRICT_DER) && !EcdsaSignature.isStrict(signature)) {
            throw new ScriptFaultException(ScriptFault.SIG_DER);
        }
        int last = signature.size() - 1;
        int type = Scripts.opAt(signature, last);
        return Secp256k1.isKey(key)
                && EcdsaSignature.parse(Scripts.part(signature, 0, last))
                        .map(it -> Secp256k1.verifies(key, it, hash(code, type).bytes()))
                        .orElse(false);
    }

    private Hash256 hash(ByteString code, int type) {
        return isWitness
                ? signed.witnessSignatureHash(input, code, value, type)
                : signed.signatureHash(input, code, type);
    }

    /// Whether the transaction's lock time is at least the wanted one (BIP 65).
    boolean reachesLockTime(long wanted) {
        long lockTime = signed.transaction().lockTime();
        return (lockTime < LOCK_TIME_IS_TIME) == (wanted < LOCK_TIME_IS_TIME)
                && wanted <= lockTime
                && spending().sequence() != TxIn.FINAL;
    }

    /// Whether the input's relative lock time is at least the wanted one (BIP 112).
    boolean reachesSequence(long wanted) {
        if ((wanted & SEQUENCE_DISABLED) != 0) {
            return true;
        }
        long sequence = spending().sequence();
        return signed.transaction().version() >>> 1 != 0 // at least 2 as an unsigned number
                && (sequence & SEQUENCE_DISABLED) == 0
                && (sequence & SEQUENCE_IS_TIME) == (wanted & SEQUENCE_IS_TIME)
                && (wanted & SEQUENCE_MASK) <= (sequence & SEQUENCE_MASK);
    }

    private TxIn spending() {
        return signed.transaction().inputs().get(input);
    }
}
