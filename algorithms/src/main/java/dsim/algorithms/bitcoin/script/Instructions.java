package dsim.algorithms.bitcoin.script;

import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Script;

/// Iterates over the instructions of a script. The last one may be incomplete. Not thread-safe.
final class Instructions {

    private final byte[] bytes;
    private int at;
    private int op;
    private int pushFrom;
    private boolean isBroken;

    Instructions(Script script) {
        this(script.bytes().toByteArray());
    }

    Instructions(byte[] bytes) {
        this.bytes = bytes;
    }

    /// Moves to the next instruction. False at the end, and if the next one is incomplete.
    boolean next() {
        if (at == bytes.length || isBroken) {
            return false;
        }
        op = Byte.toUnsignedInt(bytes[at++]);
        int size = 0;
        if (op < Op.PUSHDATA1) {
            size = op;
        } else if (op <= Op.PUSHDATA4) {
            int digits = 1 << (op - Op.PUSHDATA1);
            if (digits > bytes.length - at) {
                isBroken = true;
                return false;
            }
            for (int i = digits - 1; i >= 0; i--) {
                size = size << Byte.SIZE | Byte.toUnsignedInt(bytes[at + i]);
            }
            at += digits;
        }
        if (size < 0 || size > bytes.length - at) {
            isBroken = true;
            return false;
        }
        pushFrom = at;
        at += size;
        return true;
    }

    int op() {
        return op;
    }

    /// Whether the instruction pushes the bytes that follow it.
    boolean isPush() {
        return op <= Op.PUSHDATA4;
    }

    /// The number 1 to 16 that the instruction pushes; otherwise -1.
    int small() {
        return op >= Op.PUSH_1 && op <= Op.PUSH_16 ? op - Op.PUSH_1 + 1 : -1;
    }

    ByteString pushed() {
        return ByteString.of(bytes, pushFrom, at - pushFrom);
    }

    int pushedSize() {
        return at - pushFrom;
    }

    int position() {
        return at;
    }

    void goTo(int position) {
        at = position;
    }

    /// Whether the script ends within an instruction. Known at its end.
    boolean isBroken() {
        return isBroken;
    }
}
