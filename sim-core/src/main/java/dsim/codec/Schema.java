package dsim.codec;

import dsim.actor.Address;
import dsim.random.Mix;
import java.util.function.UnaryOperator;

/**
 * The binary encoding of a type, with the sizes and the fingerprints of its values. Messages, timers, observations and
 * persisted states must have a type with a schema; other types are refused with a message that names a replacement.
 *
 * <p>The encoding is canonical: each value has exactly one, and reading refuses all others. A fingerprint is a hash of the
 * type's name and the encoded content. Neither depends on {@code hashCode}, {@code toString}, object identity or the machine.
 *
 * <p>Schemas are immutable and thread safe.
 */
public abstract class Schema {

    /** The {@link #maxSize} of a type without a largest encoding. */
    public static final int UNBOUNDED = Integer.MAX_VALUE;

    private final String signature;
    private final long nameHash;
    private final int minSize;
    private final int maxSize;
    private final boolean mayHaveAddresses;

    /**
     * A schema.
     *
     * @param name the name of the type, which is part of fingerprints
     * @param signature see {@link #signature}
     * @param minSize the size of the smallest encoding in bytes
     * @param maxSize the size of the largest encoding in bytes, or {@link #UNBOUNDED}
     */
    Schema(String name, String signature, int minSize, int maxSize) {
        this.signature = signature;
        this.nameHash = TextCodec.hashText(0, name);
        this.minSize = minSize;
        this.maxSize = maxSize;
        this.mayHaveAddresses = signature.contains(Address.class.getSimpleName());
    }

    /**
     * The schema of a type.
     *
     * @throws IllegalArgumentException if it is not composed of immutable values; the message names the component and a
     *     replacement
     */
    public static Schema of(Class<?> type) {
        return SchemaInspector.schemaOf(type);
    }

    /**
     * The fingerprint of a value, by the schema of its class.
     *
     * @throws IllegalArgumentException as {@link #of}
     */
    public static long fingerprintOf(Object value) {
        return SchemaInspector.schemaOf(value.getClass()).fingerprint(value);
    }

    /** The type in one line: its name, components, constants and permitted types, in the order of the encoding. */
    public final String signature() {
        return signature;
    }

    /**
     * Writes the encoding of a value.
     *
     * @throws IllegalArgumentException if a component is null, a string has an unpaired surrogate, or a sorted collection is
     *     not in natural order
     */
    public abstract void write(Object value, ByteSink out);

    /**
     * Reads a value.
     *
     * @throws MalformedMessageException if the bytes are not the encoding of a value, or incomplete
     */
    public final Object read(ByteSource in) throws MalformedMessageException {
        return read(in, new ByteSink());
    }

    /** Reads a value, and overwrites a buffer to check its encoding. */
    final Object read(ByteSource in, ByteSink buffer) throws MalformedMessageException {
        int from = in.position();
        Object value = parse(in);
        in.requireCanonical(from, this, value, buffer);
        return value;
    }

    /**
     * Replaces the addresses in a value.
     *
     * @param replacement gives different addresses for different addresses
     * @return the value itself if it has no addresses, or if its type refuses the new ones
     */
    public final Object replaceAddresses(Object value, UnaryOperator<Address> replacement) {
        return mayHaveAddresses ? replace(value, replacement) : value;
    }

    /** Replaces the addresses in a value of a type that may have some. */
    Object replace(Object value, UnaryOperator<Address> replacement) {
        return value;
    }

    /** The size of a value's encoding in bytes. */
    public abstract int size(Object value);

    /** A hash of the type's name and the value. Equal encodings of a type have equal fingerprints. */
    public long fingerprint(Object value) {
        return Mix.finish(hash(nameHash, value));
    }

    abstract long hash(long state, Object value);

    /** Reads a value from an encoding that may not be canonical. */
    abstract Object parse(ByteSource in) throws MalformedMessageException;

    /** The size of the smallest encoding in bytes. */
    final int minSize() {
        return minSize;
    }

    /** The size of the largest encoding in bytes, or {@link #UNBOUNDED}. */
    public final int maxSize() {
        return maxSize;
    }

    final boolean hasFixedSize() {
        return minSize == maxSize;
    }

    /** Adds two largest sizes, each of which may be {@link #UNBOUNDED}. */
    static int addMaxSizes(int one, int other) {
        return (int) Math.min((long) one + other, UNBOUNDED);
    }

    @Override
    public final String toString() {
        return signature;
    }
}
