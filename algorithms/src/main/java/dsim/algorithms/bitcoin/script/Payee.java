package dsim.algorithms.bitcoin.script;

import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.crypto.Digests;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Pattern;

/// The recipient of an output as text: an address or a script.
public final class Payee {

    private static final Pattern HEXADECIMAL = Pattern.compile("(?:[0-9a-fA-F]{2})+");
    private static final int HASH_SIZE = 20;

    private Payee() {}

    /// Type and address of an output script, such as `P2PKH 1Q2TWH…`.
    public static String describe(Script script, BitcoinNetwork network) {
        ScriptType type = Scripts.typeOf(script);
        return switch (type) {
            case PAY_TO_KEY ->
                type + " " + addressOfKey(Scripts.targetOf(script).orElseThrow(), network);
            case MULTISIG ->
                Scripts.multisigNeeds(script) + " of "
                        + Scripts.multisigKeys(script).size() + " keys";
            case DATA -> {
                String text = CoinbaseScript.textOf(script);
                yield text.isEmpty() ? "data" : "data \"" + text + "\"";
            }
            case OTHER -> script.size() == 0 ? "anyone (empty script)" : "other script";
            default -> type + " " + addressOf(script, network).orElseThrow();
        };
    }

    /// The address of a script, if its type has one.
    public static Optional<String> addressOf(Script script, BitcoinNetwork network) {
        return switch (Scripts.typeOf(script)) {
            case PAY_TO_KEY_HASH ->
                Scripts.targetOf(script).map(hash -> base58(network.addresses().keyHash(), hash));
            case PAY_TO_SCRIPT_HASH ->
                Scripts.targetOf(script).map(hash -> base58(network.addresses().scriptHash(), hash));
            default ->
                WitnessProgram.of(script)
                        .map(witness -> Bech32.print(network.addresses().segwit(), witness));
        };
    }

    /// The address of a public key's hash.
    public static String addressOfKey(ByteString key, BitcoinNetwork network) {
        return base58(network.addresses().keyHash(), Digests.hash160(key));
    }

    private static String base58(int prefix, ByteString hash) {
        return Base58.print(new ChainWriter().putByte(prefix).putBytes(hash).toByteString());
    }

    /// Parses an address, or a script in hexadecimal digits.
    ///
    /// @throws IllegalArgumentException if the text is neither
    public static Script parse(String text, BitcoinNetwork network) {
        if (HEXADECIMAL.matcher(text).matches()) {
            return Script.ofHex(text);
        }
        try {
            return parseAddress(text, network);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is neither an address of " + network + " nor a script in hexadecimal digits: "
                            + e.getMessage(),
                    e);
        }
    }

    private static Script parseAddress(String text, BitcoinNetwork network) {
        if (text.isEmpty()) {
            throw new IllegalArgumentException("it is empty");
        }
        for (BitcoinNetwork each : BitcoinNetwork.values()) {
            String prefix = each.addresses().segwit();
            if (Bech32.beginsWith(prefix, text)) {
                WitnessProgram witness = Bech32.parse(prefix, text);
                if (!prefix.equals(network.addresses().segwit())) {
                    throw new IllegalArgumentException("it is an address of " + each);
                }
                return Scripts.toWitness(witness.version(), witness.program());
            }
        }
        ByteString content = Base58.parse(text);
        if (content.size() != HASH_SIZE + 1) {
            throw new IllegalArgumentException(
                    "it contains " + content.size() + " bytes instead of " + (HASH_SIZE + 1));
        }
        int prefix = Scripts.opAt(content, 0);
        ByteString hash = Scripts.part(content, 1, HASH_SIZE);
        if (prefix == network.addresses().keyHash()) {
            return Scripts.toKeyHash(hash);
        } else if (prefix == network.addresses().scriptHash()) {
            return Scripts.toScriptHash(hash);
        }
        throw new IllegalArgumentException(Arrays.stream(BitcoinNetwork.values())
                .filter(each -> prefix == each.addresses().keyHash()
                        || prefix == each.addresses().scriptHash())
                .findFirst()
                .map(each -> "it is an address of " + each)
                .orElse("its first byte is " + prefix + ", which no network uses"));
    }
}
