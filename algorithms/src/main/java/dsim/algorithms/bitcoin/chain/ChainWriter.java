package dsim.algorithms.bitcoin.chain;

import dsim.actor.ByteString;
import dsim.codec.ByteSink;
import java.util.List;
import java.util.function.BiConsumer;

/// Writes the Bitcoin encoding: little-endian numbers, and counts as CompactSize. Not thread-safe.
public final class ChainWriter {

    private final ByteSink out = new ByteSink();

    /// Writes the lowest 8 bits.
    public ChainWriter putByte(int value) {
        out.putByte(value);
        return this;
    }

    /// Writes the lowest 32 bits.
    public ChainWriter putInt(long value) {
        out.putInt(Integer.reverseBytes((int) value));
        return this;
    }

    public ChainWriter putLong(long value) {
        out.putLong(Long.reverseBytes(value));
        return this;
    }

    public ChainWriter putHash(Hash256 hash) {
        return putBytes(hash.bytes());
    }

    public ChainWriter putBytes(ByteString bytes) {
        out.putBytes(bytes);
        return this;
    }

    public ChainWriter putCountedBytes(ByteString bytes) {
        return putCompactSize(bytes.size()).putBytes(bytes);
    }

    /// Writes a count, which must not be negative.
    public ChainWriter putCompactSize(long value) {
        if (value < 0xfd) {
            return putByte((int) value);
        } else if (value <= 0xffff) {
            putByte(0xfd);
            out.putShort(Short.reverseBytes((short) value));
            return this;
        } else if (value <= 0xffff_ffffL) {
            return putByte(0xfe).putInt(value);
        }
        return putByte(0xff).putLong(value);
    }

    /// Writes the size of a list, then its elements.
    public <T> ChainWriter putList(List<T> list, BiConsumer<T, ChainWriter> write) {
        putCompactSize(list.size());
        list.forEach(each -> write.accept(each, this));
        return this;
    }

    public byte[] toByteArray() {
        return out.toByteArray();
    }

    public ByteString toByteString() {
        return ByteString.of(out.toByteArray());
    }
}
