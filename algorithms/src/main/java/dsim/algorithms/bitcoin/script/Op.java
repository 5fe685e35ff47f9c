package dsim.algorithms.bitcoin.script;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/// Opcodes. The lowest ones push as many of the following bytes.
final class Op {

    static final int PUSHDATA1 = 0x4c;
    static final int PUSHDATA4 = 0x4e;
    static final int PUSH_1 = 0x51;
    static final int PUSH_16 = 0x60;

    static final int IF = 0x63;
    static final int ENDIF = 0x68;

    static final int TOALTSTACK = 0x6b;
    static final int PICK = 0x79;
    static final int SIZE = 0x82;

    static final int ADD_1 = 0x8b;
    static final int NOTEQUAL_0 = 0x92;
    static final int WITHIN = 0xa5;

    static final int CODESEPARATOR = 0xab;

    static final int NOP4 = 0xb3;
    static final int NOP10 = 0xb9;

    /// Disabled since 2010: a script that contains one of them is invalid, even if it is not executed.
    static final ImmutableSet<Integer> DISABLED =
            ImmutableSet.of(0x7e, 0x7f, 0x80, 0x81, 0x83, 0x84, 0x85, 0x86, 0x8d, 0x8e, 0x95, 0x96, 0x97, 0x98, 0x99);

    private static final String WORDS = """
        4c PUSHDATA1 4d PUSHDATA2 4e PUSHDATA4 4f 1NEGATE 50 RESERVED 61 NOP 62 VER 63 IF 64 NOTIF
        65 VERIF 66 VERNOTIF 67 ELSE 68 ENDIF 69 VERIFY 6a RETURN 6b TOALTSTACK 6c FROMALTSTACK 6d 2DROP
        6e 2DUP 6f 3DUP 70 2OVER 71 2ROT 72 2SWAP 73 IFDUP 74 DEPTH 75 DROP 76 DUP 77 NIP 78 OVER
        79 PICK 7a ROLL 7b ROT 7c SWAP 7d TUCK 7e CAT 7f SUBSTR 80 LEFT 81 RIGHT 82 SIZE 83 INVERT
        84 AND 85 OR 86 XOR 87 EQUAL 88 EQUALVERIFY 89 RESERVED1 8a RESERVED2 8b 1ADD 8c 1SUB 8d 2MUL
        8e 2DIV 8f NEGATE 90 ABS 91 NOT 92 0NOTEQUAL 93 ADD 94 SUB 95 MUL 96 DIV 97 MOD 98 LSHIFT
        99 RSHIFT 9a BOOLAND 9b BOOLOR 9c NUMEQUAL 9d NUMEQUALVERIFY 9e NUMNOTEQUAL 9f LESSTHAN
        a0 GREATERTHAN a1 LESSTHANOREQUAL a2 GREATERTHANOREQUAL a3 MIN a4 MAX a5 WITHIN a6 RIPEMD160
        a7 SHA1 a8 SHA256 a9 HASH160 aa HASH256 ab CODESEPARATOR ac CHECKSIG ad CHECKSIGVERIFY
        ae CHECKMULTISIG af CHECKMULTISIGVERIFY b0 NOP1 b1 CHECKLOCKTIMEVERIFY b2 CHECKSEQUENCEVERIFY
        b3 NOP4 b4 NOP5 b5 NOP6 b6 NOP7 b7 NOP8 b8 NOP9 b9 NOP10
        """;

    private static final ImmutableList<String> NAMES = names();

    private Op() {}

    private static ImmutableList<String> names() {
        String[] names = new String[1 << Byte.SIZE];
        Arrays.setAll(names, op -> "OP_UNKNOWN_" + HexFormat.of().toHexDigits((byte) op));
        names[0] = "OP_0";
        for (int op = PUSH_1; op <= PUSH_16; op++) {
            names[op] = "OP_" + (op - PUSH_1 + 1);
        }
        List<String> words =
                Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().splitToList(WORDS);
        for (int i = 0; i < words.size(); i += 2) {
            names[HexFormat.fromHexDigits(words.get(i))] = "OP_" + words.get(i + 1);
        }
        return ImmutableList.copyOf(names);
    }

    /// The name of an opcode that pushes no following bytes.
    static String name(int op) {
        return NAMES.get(op);
    }
}
