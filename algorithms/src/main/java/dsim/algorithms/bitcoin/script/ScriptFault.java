package dsim.algorithms.bitcoin.script;

/// Why an input must not spend its output. The messages are the same as in Bitcoin Core.
public enum ScriptFault {
    EVAL_FALSE("Script evaluated without error but finished with a false/empty top stack element"),
    VERIFY("Script failed an OP_VERIFY operation"),
    EQUALVERIFY("Script failed an OP_EQUALVERIFY operation"),
    CHECKMULTISIGVERIFY("Script failed an OP_CHECKMULTISIGVERIFY operation"),
    CHECKSIGVERIFY("Script failed an OP_CHECKSIGVERIFY operation"),
    NUMEQUALVERIFY("Script failed an OP_NUMEQUALVERIFY operation"),
    SCRIPT_SIZE("Script is too big"),
    PUSH_SIZE("Push value size limit exceeded"),
    OP_COUNT("Operation limit exceeded"),
    STACK_SIZE("Stack size limit exceeded"),
    SIG_COUNT("Signature count negative or greater than pubkey count"),
    PUBKEY_COUNT("Pubkey count negative or limit exceeded"),
    BAD_OPCODE("Opcode missing or not understood"),
    DISABLED_OPCODE("Attempted to use a disabled opcode"),
    INVALID_STACK_OPERATION("Operation not valid with the current stack size"),
    INVALID_ALTSTACK_OPERATION("Operation not valid with the current altstack size"),
    OP_RETURN("OP_RETURN was encountered"),
    UNBALANCED_CONDITIONAL("Invalid OP_IF construction"),
    NEGATIVE_LOCKTIME("Negative locktime"),
    UNSATISFIED_LOCKTIME("Locktime requirement not satisfied"),
    SIG_DER("Non-canonical DER signature"),
    SIG_PUSHONLY("Only push operators allowed in signatures"),
    SIG_NULLDUMMY("Dummy CHECKMULTISIG argument must be zero"),
    WITNESS_PROGRAM_WRONG_LENGTH("Witness program has incorrect length"),
    WITNESS_PROGRAM_WITNESS_EMPTY("Witness program was passed an empty witness"),
    WITNESS_PROGRAM_MISMATCH("Witness program hash mismatch"),
    WITNESS_MALLEATED("Witness requires empty scriptSig"),
    WITNESS_MALLEATED_P2SH("Witness requires only-redeemscript scriptSig"),
    WITNESS_UNEXPECTED("Witness provided for non-witness script"),
    CLEANSTACK("Stack size must be exactly one after execution"),
    SCHNORR_SIG_SIZE("Invalid Schnorr signature size"),
    SCHNORR_SIG_HASHTYPE("Invalid Schnorr signature hash type"),
    SCHNORR_SIG("Invalid Schnorr signature"),
    SCRIPT_NUM("Script number overflowed or is non-minimally encoded");

    private final String sentence;

    ScriptFault(String sentence) {
        this.sentence = sentence;
    }

    public String sentence() {
        return sentence;
    }
}
