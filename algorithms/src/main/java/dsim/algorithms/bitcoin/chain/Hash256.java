package dsim.algorithms.bitcoin.chain;

import com.google.common.primitives.Bytes;
import dsim.actor.ByteString;
import java.math.BigInteger;
import java.util.Collections;
import java.util.HexFormat;

/// The hash of a block or transaction: SHA-256 applied twice. Displayed in reverse byte order, as a little-endian
/// number.
///
/// @param bytes 32 bytes in the order of transmission
public record Hash256(ByteString bytes) {

    public static final int SIZE = 32;

    /// All bits zero: no block or transaction.
    public static final Hash256 ZERO = new Hash256(ByteString.of(new byte[SIZE]));

    /// @throws IllegalArgumentException if there are not 32 bytes
    public Hash256 {
        if (bytes.size() != SIZE) {
            throw new IllegalArgumentException("a hash must have " + SIZE + " bytes, not " + bytes.size());
        }
    }

    /// Parses a hash as displayed.
    ///
    /// @param digits 64 hexadecimal digits
    /// @throws IllegalArgumentException if the text has another form
    public static Hash256 of(String digits) {
        return new Hash256(ByteString.of(reversed(HexFormat.of().parseHex(digits))));
    }

    /// The double SHA-256 of an array.
    public static Hash256 ofContent(byte... content) {
        return new DoubleSha256().of(content);
    }

    /// The number that is compared with a target.
    public BigInteger toNumber() {
        return new BigInteger(1, reversed(bytes.toByteArray()));
    }

    private static byte[] reversed(byte[] bytes) {
        Collections.reverse(Bytes.asList(bytes));
        return bytes;
    }

    /// The hash as displayed: 64 hexadecimal digits.
    @Override
    public String toString() {
        return HexFormat.of().formatHex(reversed(bytes.toByteArray()));
    }
}
