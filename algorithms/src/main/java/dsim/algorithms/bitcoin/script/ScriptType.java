package dsim.algorithms.bitcoin.script;

import dsim.algorithms.bitcoin.chain.Script;
import java.util.regex.Pattern;

/// Types of output scripts.
public enum ScriptType {
    PAY_TO_KEY("P2PK", "(?:21(?=0[23].{64}ac$)|41(?=0[467].{128}ac$))(.*)ac"),
    PAY_TO_KEY_HASH("P2PKH", "76a914(.{40})88ac"),
    /// To the hash of a script (BIP 16).
    PAY_TO_SCRIPT_HASH("P2SH", "a914(.{40})87"),
    /// To the hash of a public key, with the signature in the witness (BIP 141).
    PAY_TO_WITNESS_KEY_HASH("P2WPKH", "0014(.{40})"),
    /// To the hash of a script, with its arguments in the witness (BIP 141).
    PAY_TO_WITNESS_SCRIPT_HASH("P2WSH", "0020(.{64})"),
    /// To a taproot key (BIP 341).
    PAY_TO_TAPROOT("P2TR", "5120(.{64})"),
    /// Data that cannot be spent.
    DATA("data", "6a.*"),
    /// To a witness program of an undefined version.
    WITNESS_UNKNOWN("witness", ScriptType.NO_FORM),
    /// To several public keys, of which a number must sign.
    MULTISIG("multisig", ScriptType.NO_FORM),
    OTHER("other", ScriptType.NO_FORM);

    private static final String NO_FORM = "(?!)";

    private final String word;
    private final Pattern form;

    ScriptType(String word, String form) {
        this.word = word;
        this.form = Pattern.compile(form);
    }

    /// The scripts of this type in hexadecimal digits. The group is the key, hash or program.
    Pattern form() {
        return form;
    }

    /// Whether a script has the form of this type.
    boolean matches(Script script) {
        return form.matcher(script.toString()).matches();
    }

    @Override
    public String toString() {
        return word;
    }
}
