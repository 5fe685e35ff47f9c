package dsim.algorithms.bitcoin.chain;

import java.math.BigInteger;
import java.util.HexFormat;

/// The upper limit for the hash of a block, in the compact form of the header: the lowest three bytes times 256 to the
/// power of the highest byte minus three.
///
/// @param bits the 32 bits in the header
public record Target(int bits) {

    private static final int MANTISSA = 0x7f_ffff;
    private static final int SIGN = 0x80_0000;
    private static final int HASH_BITS = Hash256.SIZE * Byte.SIZE;
    private static final BigInteger ALL_HASHES = BigInteger.ONE.shiftLeft(HASH_BITS);

    /// The target of difficulty 1, the easiest of the main network.
    public static final Target DIFFICULTY_1 = new Target(0x1d00ffff);

    /// The compact form of a number, which keeps the highest bits only.
    public static Target of(BigInteger number) {
        int size = (number.bitLength() + 7) / Byte.SIZE;
        int mantissa = number.shiftRight(Byte.SIZE * (size - 3)).intValue();
        if ((mantissa & SIGN) != 0) {
            mantissa >>= Byte.SIZE;
            size++;
        }
        return new Target(size << 24 | mantissa);
    }

    /// The number. Invalid bits give zero, a negative number or one above all hashes.
    public BigInteger toNumber() {
        int mantissa = bits & MANTISSA;
        int shift = Byte.SIZE * ((bits >>> 24) - 3);
        BigInteger magnitude = BigInteger.valueOf(shift < 0 ? mantissa >>> Math.min(-shift, 31) : mantissa)
                .shiftLeft(Math.max(0, shift));
        return (bits & SIGN) == 0 ? magnitude : magnitude.negate();
    }

    /// Whether the number is positive and not above all hashes.
    public boolean isValid() {
        BigInteger number = toNumber();
        return number.signum() > 0 && number.bitLength() <= HASH_BITS;
    }

    /// Whether a hash is at most the target.
    public boolean isMetBy(Hash256 hash) {
        return isValid() && hash.toNumber().compareTo(toNumber()) <= 0;
    }

    /// The expected number of hashes to meet the target, which is the work that a block adds to its chain; 0 if
    /// invalid.
    public BigInteger work() {
        return isValid() ? ALL_HASHES.divide(toNumber().add(BigInteger.ONE)) : BigInteger.ZERO;
    }

    /// The number as 64 hexadecimal digits, like a hash.
    public String digits() {
        String digits = toNumber().toString(16);
        return "0".repeat(Math.max(0, 2 * Hash256.SIZE - digits.length())) + digits;
    }

    /// The compact form as 8 hexadecimal digits.
    @Override
    public String toString() {
        return HexFormat.of().toHexDigits(bits);
    }
}
