package dsim.algorithms.bitcoin.script;

import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Script;
import java.util.Optional;

/// A witness program in an output script (BIP 141).
///
/// @param version 0 to 16
/// @param program 2 to 40 bytes
record WitnessProgram(int version, ByteString program) {

    static Optional<WitnessProgram> of(Script script) {
        ByteString bytes = script.bytes();
        if (bytes.size() < 4 || bytes.size() > 42 || Scripts.opAt(bytes, 1) != bytes.size() - 2) {
            return Optional.empty();
        }
        int op = Scripts.opAt(bytes, 0);
        if (op != 0 && (op < Op.PUSH_1 || op > Op.PUSH_16)) {
            return Optional.empty();
        }
        int version = op == 0 ? 0 : op - Op.PUSH_1 + 1;
        return Optional.of(new WitnessProgram(version, Scripts.part(bytes, 2, bytes.size() - 2)));
    }
}
