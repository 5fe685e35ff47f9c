package dsim.codec;

import dsim.actor.ByteString;
import dsim.random.Mix;
import java.math.BigInteger;

/// A byte string, or a big integer as its shortest two's complement: the number of bytes, then the bytes.
final class BytesCodec extends Schema {

    private final boolean isInteger;

    private BytesCodec(Class<?> type, int minSize, boolean isInteger) {
        super(type.getName(), type.getSimpleName(), minSize, UNBOUNDED);
        this.isInteger = isInteger;
    }

    static BytesCodec ofByteString() {
        return new BytesCodec(ByteString.class, 1, false);
    }

    static BytesCodec ofBigInteger() {
        return new BytesCodec(BigInteger.class, 2, true);
    }

    @Override
    public void write(Object value, ByteSink out) {
        ByteString bytes = bytes(value);
        out.putVarint(bytes.size());
        out.putBytes(bytes);
    }

    @Override
    public int size(Object value) {
        int size = isInteger ? ((BigInteger) value).bitLength() / Byte.SIZE + 1 : ((ByteString) value).size();
        return Math.addExact(ByteSink.varintSize(size), size);
    }

    @Override
    long hash(long before, Object value) {
        ByteString bytes = bytes(value);
        return bytes.addTo(Mix.step(before, bytes.size()));
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        byte[] bytes = in.takeBytes(in.takeCount(1));
        if (!isInteger) {
            return ByteString.of(bytes);
        } else if (bytes.length == 0) {
            throw new MalformedMessageException("an empty integer before byte " + in.position());
        }
        return new BigInteger(bytes);
    }

    private ByteString bytes(Object value) {
        return isInteger ? ByteString.of(((BigInteger) value).toByteArray()) : (ByteString) value;
    }
}
