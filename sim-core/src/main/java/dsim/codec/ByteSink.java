package dsim.codec;

import dsim.actor.ByteString;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Objects;

/// A growing buffer that bytes are written to. It can be used again after [#clear()]. Numbers are big-endian.
///
/// Not thread safe.
public class ByteSink {

    private static final int INITIAL_CAPACITY = 64;
    private static final int MAX_CAPACITY = Integer.MAX_VALUE - 8;

    private byte[] bytes = new byte[INITIAL_CAPACITY];

    /// Writes numbers to [#bytes].
    private ByteBuffer numbers = ByteBuffer.wrap(bytes);

    private int length;

    /// The number of bytes written.
    public int length() {
        return length;
    }

    /// Removes all bytes, and keeps the capacity.
    public void clear() {
        length = 0;
    }

    /// Removes all bytes after the first ones.
    ///
    /// @throws IndexOutOfBoundsException if there are fewer
    public void truncate(int newLength) {
        length = Objects.checkIndex(newLength, length + 1);
    }

    /// Writes the lowest 8 bits.
    public void putByte(int value) {
        int at = grow(1);
        bytes[at] = (byte) value;
    }

    /// Writes the lowest 16 bits.
    public void putShort(int value) {
        int at = grow(Short.BYTES);
        numbers.putShort(at, (short) value);
    }

    /// Writes 32 bits.
    public void putInt(int value) {
        int at = grow(Integer.BYTES);
        numbers.putInt(at, value);
    }

    /// Writes 64 bits.
    public void putLong(long value) {
        int at = grow(Long.BYTES);
        numbers.putLong(at, value);
    }

    /// Writes the 64 bits of a double. All NaN values are written as the canonical one.
    public void putDouble(double value) {
        putLong(Double.doubleToLongBits(value));
    }

    /// Writes the 32 bits of a float. All NaN values are written as the canonical one.
    public void putFloat(float value) {
        putInt(Float.floatToIntBits(value));
    }

    /// Writes a number in as few bytes as possible: seven bits in each, the lowest first, with the eighth bit set in
    /// all bytes but the last.
    ///
    /// @param value not negative
    public void putVarint(long value) {
        long rest = value;
        while (rest >= 0x80) {
            putByte((int) rest | 0x80);
            rest >>>= 7;
        }
        putByte((int) rest);
    }

    /// The number of bytes that [#putVarint] writes for an int: 1 to 5.
    public static int varintSize(int value) {
        return (38 - Integer.numberOfLeadingZeros(value | 1)) / 7;
    }

    /// Writes an array.
    public void putBytes(byte[] value) {
        int at = grow(value.length);
        System.arraycopy(value, 0, bytes, at, value.length);
    }

    /// Writes a byte string.
    public void putBytes(ByteString value) {
        int at = grow(value.size());
        value.copyTo(bytes, at);
    }

    /// Writes a string of ASCII characters, one byte for each.
    void putAscii(String value) {
        int at = grow(value.length());
        for (int i = 0; i < value.length(); i++) {
            bytes[at + i] = (byte) value.charAt(i);
        }
    }

    /// Overwrites 32 bits.
    ///
    /// @throws IndexOutOfBoundsException if they were not written before
    public void setInt(int at, int value) {
        Objects.checkFromIndexSize(at, Integer.BYTES, length);
        numbers.putInt(at, value);
    }

    /// A copy of the bytes.
    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, length);
    }

    /// The first index at which the bytes differ from a range of an array, or -1.
    int mismatch(byte[] other, int from, int to) {
        return Arrays.mismatch(bytes, 0, length, other, from, to);
    }

    private int grow(int by) {
        int at = length;
        int needed = Math.addExact(at, by);
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(needed, (int) Math.min(2L * bytes.length, MAX_CAPACITY)));
            numbers = ByteBuffer.wrap(bytes);
        }
        length = needed;
        return at;
    }
}
