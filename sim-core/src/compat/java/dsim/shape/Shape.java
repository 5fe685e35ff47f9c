package dsim.shape;

import dsim.codec.Schema;

/** @deprecated use {@link Schema} */
@Deprecated(since = "0.2.0")
public record Shape(Schema current) {

    public static final int ENDLESS = Schema.UNBOUNDED;

    public static Shape of(Class<?> type) {
        return new Shape(Schema.of(type));
    }

    public static long fingerprintOf(Object value) {
        return Schema.fingerprintOf(value);
    }

    public String schema() {
        return current.signature();
    }

    public void write(Object value, ByteSink out) {
        current.write(value, out);
    }

    public Object read(ByteSource in) throws MalformedMessageException {
        return MalformedMessageException.translating(() -> current.read(in.source()));
    }

    public int size(Object value) {
        return current.size(value);
    }

    public long fingerprint(Object value) {
        return current.fingerprint(value);
    }

    public int most() {
        return current.maxSize();
    }

    @Override
    public String toString() {
        return schema();
    }
}
