package dsim.algorithms.bitcoin.script;

import com.google.common.primitives.Bytes;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.chain.Hash256;
import java.math.BigInteger;
import java.util.Arrays;
import org.bouncycastle.util.BigIntegers;

/// The Base58Check encoding of addresses, with a checksum of 4 bytes.
final class Base58 {

    private static final String DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
    private static final BigInteger BASE = BigInteger.valueOf(DIGITS.length());
    private static final int CHECKSUM = 4;
    private static final int LENGTH_MAX = 64;

    private Base58() {}

    /// Encodes bytes with a checksum.
    static String print(ByteString content) {
        byte[] bytes = Bytes.concat(content.toByteArray(), checksum(content.toByteArray()));
        StringBuilder digits = new StringBuilder();
        BigInteger rest = new BigInteger(1, bytes);
        while (rest.signum() > 0) {
            BigInteger[] parts = rest.divideAndRemainder(BASE);
            digits.append(DIGITS.charAt(parts[1].intValue()));
            rest = parts[0];
        }
        for (int i = 0; i < bytes.length && bytes[i] == 0; i++) {
            digits.append(DIGITS.charAt(0));
        }
        return digits.reverse().toString();
    }

    /// Decodes a text and checks its checksum.
    ///
    /// @throws IllegalArgumentException if the text is invalid
    static ByteString parse(String text) {
        if (text.length() > LENGTH_MAX) {
            throw new IllegalArgumentException("it is too long: " + text.length() + " characters");
        }
        BigInteger number = BigInteger.ZERO;
        int zeros = 0;
        for (int i = 0; i < text.length(); i++) {
            int digit = DIGITS.indexOf(text.charAt(i));
            if (digit < 0) {
                throw new IllegalArgumentException("'" + text.charAt(i) + "' at place " + (i + 1) + " is not allowed");
            }
            number = number.multiply(BASE).add(BigInteger.valueOf(digit));
            zeros += number.signum() == 0 ? 1 : 0;
        }
        byte[] magnitude = number.signum() == 0 ? new byte[0] : BigIntegers.asUnsignedByteArray(number);
        byte[] bytes = Bytes.concat(new byte[zeros], magnitude);
        int size = Math.max(0, bytes.length - CHECKSUM);
        byte[] content = Arrays.copyOf(bytes, size);
        if (!Arrays.equals(checksum(content), Arrays.copyOfRange(bytes, size, bytes.length))) {
            throw new IllegalArgumentException("its checksum is wrong, check for missing characters");
        }
        return ByteString.of(content);
    }

    private static byte[] checksum(byte[] content) {
        return Arrays.copyOf(Hash256.ofContent(content).bytes().toByteArray(), CHECKSUM);
    }
}
