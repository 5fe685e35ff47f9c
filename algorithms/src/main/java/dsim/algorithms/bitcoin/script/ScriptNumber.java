package dsim.algorithms.bitcoin.script;

import com.google.common.primitives.Bytes;
import dsim.actor.ByteString;
import java.math.BigInteger;
import java.util.Collections;

/// Numbers on the stack: little-endian, the highest bit is the sign, without superfluous bytes.
final class ScriptNumber {

    private static final int SIGN = 0x80;

    private ScriptNumber() {}

    /// Parses a number.
    ///
    /// @param sizeMax maximum number of bytes: 4, or 5 for lock times
    /// @throws ScriptFaultException if it is longer
    static long parse(ByteString bytes, int sizeMax) throws ScriptFaultException {
        int size = bytes.size();
        if (size > sizeMax) {
            throw new ScriptFaultException(ScriptFault.SCRIPT_NUM);
        } else if (size == 0) {
            return 0;
        }
        long magnitude = 0;
        for (int i = size - 1; i >= 0; i--) {
            int digit = Scripts.opAt(bytes, i);
            magnitude = magnitude << Byte.SIZE | (i == size - 1 ? digit & ~SIGN : digit);
        }
        return (Scripts.opAt(bytes, size - 1) & SIGN) == 0 ? magnitude : -magnitude;
    }

    static ByteString of(long number) {
        if (number == 0) {
            return ByteString.empty();
        }
        byte[] bytes = BigInteger.valueOf(Math.abs(number)).toByteArray(); // the highest bit is free
        bytes[0] |= (byte) (number < 0 ? SIGN : 0);
        Collections.reverse(Bytes.asList(bytes));
        return ByteString.of(bytes);
    }

    /// Whether bytes are true: any bit except the sign is set.
    static boolean isTrue(ByteString bytes) {
        for (int i = 0; i < bytes.size(); i++) {
            if (bytes.at(i) != 0) {
                return i < bytes.size() - 1 || Scripts.opAt(bytes, i) != SIGN;
            }
        }
        return false;
    }
}
