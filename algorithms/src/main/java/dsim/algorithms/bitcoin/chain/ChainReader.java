package dsim.algorithms.bitcoin.chain;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;

/// Reads the Bitcoin encoding: little-endian numbers, and counts as CompactSize. Allocates memory in proportion to the
/// bytes that are present, whatever a count claims. Not thread-safe.
public final class ChainReader {

    /// Reads an element of a list.
    public interface Element<T> {
        T read(ChainReader in) throws MalformedMessageException;
    }

    private final byte[] bytes;
    private final ByteBuffer in;

    /// Reads from an array, which must not change.
    public ChainReader(byte... bytes) {
        this.bytes = bytes;
        this.in = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    /// The number of bytes read.
    public int position() {
        return in.position();
    }

    public int remaining() {
        return in.remaining();
    }

    /// The next byte, from 0 to 255.
    public int takeByte() throws MalformedMessageException {
        return Byte.toUnsignedInt(need(1).get());
    }

    public int takeInt() throws MalformedMessageException {
        return need(Integer.BYTES).getInt();
    }

    public long takeUnsignedInt() throws MalformedMessageException {
        return Integer.toUnsignedLong(takeInt());
    }

    public long takeLong() throws MalformedMessageException {
        return need(Long.BYTES).getLong();
    }

    public Hash256 takeHash() throws MalformedMessageException {
        return new Hash256(takeBytes(Hash256.SIZE));
    }

    public ByteString takeBytes(int count) throws MalformedMessageException {
        int from = in.position();
        need(count).position(from + count);
        return ByteString.of(bytes, from, count);
    }

    /// A CompactSize and as many bytes.
    public ByteString takeCountedBytes() throws MalformedMessageException {
        return takeBytes(takeCount(1));
    }

    /// The next CompactSize, as the number of elements that follow.
    ///
    /// @param least the minimal size of an element, at least 1
    /// @throws MalformedMessageException if the encoding is not the shortest, or there are too few bytes left
    public int takeCount(int least) throws MalformedMessageException {
        int from = position();
        long count = takeCompactSize();
        if (count < 0 || count > remaining() / least) {
            throw new MalformedMessageException("a count of " + Long.toUnsignedString(count) + " at byte " + from
                    + ", but only " + remaining() + " bytes are left");
        }
        return (int) count;
    }

    /// The next CompactSize: 64 bits, unsigned.
    public long takeCompactSize() throws MalformedMessageException {
        int from = position();
        int first = takeByte();
        long value;
        long least;
        if (first < 0xfd) {
            return first;
        } else if (first == 0xfd) {
            value = Short.toUnsignedLong(need(Short.BYTES).getShort());
            least = 0xfd;
        } else if (first == 0xfe) {
            value = takeUnsignedInt();
            least = 0x1_0000;
        } else {
            value = takeLong();
            least = 0x1_0000_0000L;
        }
        if (Long.compareUnsigned(value, least) < 0) {
            throw new MalformedMessageException(
                    "the number " + value + " at byte " + from + " is not in its shortest encoding");
        }
        return value;
    }

    /// A list with its size.
    ///
    /// @param least the minimal size of an element, at least 1
    public <T> ImmutableList<T> takeList(int least, Element<T> element) throws MalformedMessageException {
        int count = takeCount(least);
        ImmutableList.Builder<T> list = ImmutableList.builderWithExpectedSize(count);
        for (int i = 0; i < count; i++) {
            list.add(element.read(this));
        }
        return list.build();
    }

    /// The last element. No bytes may follow it.
    public <T> T takeLast(Element<T> element) throws MalformedMessageException {
        T last = element.read(this);
        end();
        return last;
    }

    public void end() throws MalformedMessageException {
        if (in.hasRemaining()) {
            throw new MalformedMessageException(remaining() + " bytes are left after byte " + position());
        }
    }

    private ByteBuffer need(int count) throws MalformedMessageException {
        if (count > in.remaining()) {
            throw new MalformedMessageException("the end at byte " + bytes.length + " where " + count
                    + " bytes are needed from byte " + position());
        }
        return in;
    }
}
