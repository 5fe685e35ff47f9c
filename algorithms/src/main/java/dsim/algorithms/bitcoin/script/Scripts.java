package dsim.algorithms.bitcoin.script;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.chain.Script;
import dsim.algorithms.bitcoin.crypto.Secp256k1;
import java.util.Arrays;
import java.util.Optional;
import java.util.regex.Matcher;

/// Types of scripts, their payees, and their instructions as text.
public final class Scripts {

    private static final int HASH160 = 20;
    private static final int HASH256 = 32;
    private static final int KEYS_MAX = 20;

    private Scripts() {}

    /// Pays to a key hash of 20 bytes.
    public static Script toKeyHash(ByteString hash) {
        return Script.ofHex("76a914" + hash + "88ac");
    }

    /// Pays to a script hash of 20 bytes.
    public static Script toScriptHash(ByteString hash) {
        return Script.ofHex("a914" + hash + "87");
    }

    /// Pays to a witness program.
    ///
    /// @param version 0 to 16
    public static Script toWitness(int version, ByteString program) {
        return new Script(new ChainWriter()
                .putByte(version == 0 ? 0 : Op.PUSH_1 + version - 1)
                .putCountedBytes(program)
                .toByteString());
    }

    public static ScriptType typeOf(Script script) {
        String digits = script.toString();
        return Arrays.stream(ScriptType.values())
                .filter(type -> type.form().matcher(digits).matches())
                .findFirst()
                .orElseGet(() -> typeWithoutFixedForm(script));
    }

    private static ScriptType typeWithoutFixedForm(Script script) {
        if (WitnessProgram.of(script).isPresent()) {
            return ScriptType.WITNESS_UNKNOWN;
        }
        return multisigKeys(script).isEmpty() ? ScriptType.OTHER : ScriptType.MULTISIG;
    }

    /// The key, hash or program in an output script, if its type has one.
    public static Optional<ByteString> targetOf(Script script) {
        Matcher form = typeOf(script).form().matcher(script.toString());
        return form.matches() && form.groupCount() > 0
                ? Optional.of(ByteString.ofHex(form.group(1)))
                : WitnessProgram.of(script).map(WitnessProgram::program);
    }

    /// The keys of a multisig script; empty for other scripts.
    public static ImmutableList<ByteString> multisigKeys(Script script) {
        ByteString bytes = script.bytes();
        int last = bytes.size() - 1;
        if (last < 3 || opAt(bytes, last) != 0xae) {
            return ImmutableList.of();
        }
        ImmutableList.Builder<ByteString> keys = ImmutableList.builder();
        Instructions instructions = new Instructions(script);
        int count = 0;
        if (!instructions.next() || instructions.small() < 1) {
            return ImmutableList.of();
        }
        int needed = instructions.small();
        while (instructions.next() && Secp256k1.isKey(instructions.pushed())) {
            keys.add(instructions.pushed());
            count++;
        }
        boolean isWhole = instructions.small() == count
                && instructions.position() == last
                && count <= KEYS_MAX
                && needed <= count;
        return isWhole ? keys.build() : ImmutableList.of();
    }

    /// The required number of signatures of a multisig script.
    public static int multisigNeeds(Script script) {
        Instructions instructions = new Instructions(script);
        return instructions.next() ? instructions.small() : 0;
    }

    /// The shortest script that pushes some bytes.
    static ByteString pushOf(ByteString pushed) {
        ChainWriter out = new ChainWriter();
        int size = pushed.size();
        if (size >= Op.PUSHDATA1 && size <= 0xff) {
            out.putByte(Op.PUSHDATA1);
        } else if (size > 0xff) {
            return out.putByte(Op.PUSHDATA1 + 1)
                    .putByte(size)
                    .putByte(size >>> Byte.SIZE)
                    .putBytes(pushed)
                    .toByteString();
        }
        return out.putByte(size).putBytes(pushed).toByteString();
    }

    /// The number of signature checks of a script, as counted for the limit of a block.
    ///
    /// @param countsKeys whether a multisig counts as its number of keys, if known; otherwise as 20
    public static int sigops(Script script, boolean countsKeys) {
        int count = 0;
        int before = -1;
        Instructions instructions = new Instructions(script);
        while (instructions.next()) {
            switch (Op.name(instructions.op())) {
                case "OP_CHECKSIG", "OP_CHECKSIGVERIFY" -> count++;
                case "OP_CHECKMULTISIG", "OP_CHECKMULTISIGVERIFY" ->
                    count += countsKeys && before > 0 ? before : KEYS_MAX;
                default -> {}
            }
            before = instructions.small();
        }
        return count;
    }

    /// The bytes that the last instruction pushes, if the script only pushes data: in an input, the script of a script
    /// hash.
    public static Optional<Script> lastPush(Script script) {
        Optional<Script> last = Optional.empty();
        Instructions instructions = new Instructions(script);
        while (instructions.next()) {
            if (instructions.op() > Op.PUSH_16) {
                return Optional.empty();
            }
            last = Optional.of(new Script(instructions.pushed()));
        }
        return instructions.isBroken() ? Optional.empty() : last;
    }

    /// The instructions as text, such as `OP_DUP OP_HASH160 62e907b1… OP_EQUALVERIFY OP_CHECKSIG`, with all digits.
    public static String inWords(Script script) {
        StringBuilder words = new StringBuilder();
        Instructions instructions = new Instructions(script);
        while (instructions.next()) {
            words.append(words.length() > 0 ? " " : "");
            words.append(instructions.pushedSize() > 0 ? instructions.pushed().toHex() : Op.name(instructions.op()));
        }
        if (instructions.isBroken()) {
            words.append(words.length() > 0 ? " " : "").append("[incomplete]");
        }
        return words.toString();
    }

    static int opAt(ByteString bytes, int index) {
        return Byte.toUnsignedInt(bytes.at(index));
    }

    static ByteString part(ByteString bytes, int from, int length) {
        return ByteString.of(bytes.toByteArray(), from, length);
    }

    static boolean isHash160(ByteString program) {
        return program.size() == HASH160;
    }

    static boolean isHash256(ByteString program) {
        return program.size() == HASH256;
    }
}
