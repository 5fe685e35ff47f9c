package dsim.codec;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Reads bytes, and refuses to read beyond their end. Numbers are big-endian.
///
/// Not thread safe.
public final class ByteSource {

    private final byte[] bytes;
    private final int start;
    private final int end;
    private int at;

    private ByteSource(byte[] bytes, int start, int end) {
        this.bytes = bytes;
        this.start = start;
        this.end = end;
        this.at = start;
    }

    /// Reads a buffer from its position to its limit, without moving its position. The buffer must not change
    /// meanwhile.
    public static ByteSource of(ByteBuffer buffer) {
        if (buffer.hasArray()) {
            int start = buffer.arrayOffset() + buffer.position();
            return new ByteSource(buffer.array(), start, start + buffer.remaining());
        }
        byte[] copy = new byte[buffer.remaining()];
        buffer.duplicate().get(copy);
        return of(copy);
    }

    /// Reads an array, which must not change meanwhile.
    public static ByteSource of(byte[] bytes) {
        return new ByteSource(bytes, 0, bytes.length);
    }

    /// The number of bytes read.
    public int position() {
        return at - start;
    }

    /// The number of bytes left.
    public int remaining() {
        return end - at;
    }

    /// Reads a byte.
    public byte takeByte() throws MalformedMessageException {
        return bytes[take(1)];
    }

    /// Reads 16 bits.
    public short takeShort() throws MalformedMessageException {
        return (short) takeNumber(Short.BYTES);
    }

    /// Reads 32 bits.
    public int takeInt() throws MalformedMessageException {
        return (int) takeNumber(Integer.BYTES);
    }

    /// Reads 64 bits.
    public long takeLong() throws MalformedMessageException {
        return takeNumber(Long.BYTES);
    }

    private long takeNumber(int size) throws MalformedMessageException {
        long number = 0;
        for (int i = take(size); i < at; i++) {
            number = number << Byte.SIZE | Byte.toUnsignedLong(bytes[i]);
        }
        return number;
    }

    /// Reads a number written by [ByteSink#putVarint].
    public int takeVarint() throws MalformedMessageException {
        int from = position();
        long value = 0;
        for (int shift = 0; shift <= 28; shift += 7) {
            byte group = takeByte();
            value |= (long) (group & 0x7f) << shift;
            if (group >= 0 && value <= Integer.MAX_VALUE) {
                return (int) value;
            }
        }
        throw new MalformedMessageException("a number with more than 31 bits at byte " + from);
    }

    /// Reads a varint that is the number of the elements that follow.
    ///
    /// @param minSize the smallest size of an element in bytes, at least 1
    /// @throws MalformedMessageException also if the bytes left are too few for these elements
    public int takeCount(int minSize) throws MalformedMessageException {
        int from = position();
        int count = takeVarint();
        if ((long) count * minSize > remaining()) {
            throw new MalformedMessageException(
                    "a count of " + count + " at byte " + from + " where " + remaining() + " bytes are left");
        }
        return count;
    }

    /// Reads some bytes.
    public byte[] takeBytes(int count) throws MalformedMessageException {
        int from = take(count);
        return Arrays.copyOfRange(bytes, from, from + count);
    }

    /// Reads some bytes as UTF-8.
    String takeText(int count) throws MalformedMessageException {
        return new String(bytes, take(count), count, StandardCharsets.UTF_8);
    }

    /// Checks that no bytes are left.
    public void end() throws MalformedMessageException {
        if (at < end) {
            throw new MalformedMessageException(remaining() + " bytes are left after byte " + position());
        }
    }

    /// Checks that the bytes read since a position are the encoding that the schema writes for the value.
    void requireCanonical(int from, Schema schema, Object value, ByteSink rewritten) throws MalformedMessageException {
        rewritten.clear();
        try {
            schema.write(value, rewritten);
        } catch (RuntimeException e) {
            throw new MalformedMessageException(
                    "the value at byte " + from + " cannot be encoded: " + e.getMessage(), e);
        }
        int difference = rewritten.mismatch(bytes, start + from, at);
        if (difference >= 0) {
            throw new MalformedMessageException("byte " + (from + difference) + " is not the canonical encoding");
        }
    }

    private int take(int count) throws MalformedMessageException {
        int from = at;
        if (Integer.compareUnsigned(count, end - from) > 0) {
            throw new MalformedMessageException("the end at byte " + (end - start) + " where "
                    + Integer.toUnsignedLong(count) + " bytes are needed from byte " + position());
        }
        at = from + count;
        return from;
    }
}
