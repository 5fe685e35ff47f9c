package dsim.actor;

import dsim.random.Mix;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Objects;

/// An immutable sequence of bytes. Messages use it instead of an array.
public final class ByteString {

    private static final ByteString EMPTY = new ByteString(new byte[0]);

    /// Reads 8 bytes at a time.
    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private final byte[] bytes;

    private ByteString(byte[] bytes) {
        this.bytes = bytes;
    }

    public static ByteString empty() {
        return EMPTY;
    }

    /// A copy of the given bytes.
    public static ByteString of(byte... bytes) {
        return bytes.length == 0 ? EMPTY : new ByteString(bytes.clone());
    }

    /// A copy of a part of the given bytes.
    ///
    /// @throws IndexOutOfBoundsException if the part is not inside
    public static ByteString of(byte[] bytes, int from, int length) {
        Objects.checkFromIndexSize(from, length, bytes.length);
        return length == 0 ? EMPTY : new ByteString(Arrays.copyOfRange(bytes, from, from + length));
    }

    /// Reads hexadecimal digits, two for each byte, lower or upper case.
    ///
    /// @throws IllegalArgumentException if the text is not of that form
    public static ByteString ofHex(String digits) {
        return new ByteString(HexFormat.of().parseHex(digits));
    }

    public int size() {
        return bytes.length;
    }

    /// The byte at an index.
    ///
    /// @throws IndexOutOfBoundsException if the index is out of range
    public byte at(int index) {
        return bytes[index];
    }

    /// A copy of the bytes.
    public byte[] toByteArray() {
        return bytes.clone();
    }

    /// Writes the bytes into an array, from an index on.
    ///
    /// @throws IndexOutOfBoundsException if they do not fit
    public void copyTo(byte[] target, int from) {
        System.arraycopy(bytes, 0, target, from, bytes.length);
    }

    /// Adds the bytes to the state of a hash.
    public long addTo(long hash) {
        long state = hash;
        int at = 0;
        for (; at + Long.BYTES <= bytes.length; at += Long.BYTES) {
            state = Mix.step(state, (long) WORDS.get(bytes, at));
        }
        if (at == bytes.length) {
            return state;
        }
        long word = 0;
        for (; at < bytes.length; at++) {
            word = word << Byte.SIZE | Byte.toUnsignedLong(bytes[at]);
        }
        return Mix.step(state, word);
    }

    /// Lower case hexadecimal digits, two for each byte.
    public String toHex() {
        return HexFormat.of().formatHex(bytes);
    }

    @Override
    public boolean equals(Object other) {
        return this == other || (other instanceof ByteString that && Arrays.equals(bytes, that.bytes));
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(bytes);
    }

    @Override
    public String toString() {
        return toHex();
    }
}
