package dsim.codec;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.random.Mix;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// A sealed interface: the tag of the value's type, then the value. Tags follow the order of simple names, [Appended]
/// types last.
final class UnionCodec extends Schema {

    private final Class<?> type;
    private final Class<?>[] types;
    private final Schema[] schemas;

    /// A codec of a sealed interface.
    ///
    /// @param types the records and enums below it, in the order of their tags
    UnionCodec(Class<?> type, ImmutableList<Class<?>> types, ImmutableList<Schema> schemas) {
        super(
                type.getSimpleName(),
                type.getSimpleName()
                        + schemas.stream().map(Schema::signature).collect(Collectors.joining("|", "[", "]")),
                1 + schemas.stream().mapToInt(Schema::minSize).min().orElse(0),
                addMaxSizes(
                        ByteSink.varintSize(schemas.size() - 1),
                        schemas.stream().mapToInt(Schema::maxSize).max().orElse(0)));
        this.type = type;
        this.types = types.toArray(Class<?>[]::new);
        this.schemas = schemas.toArray(Schema[]::new);
    }

    @Override
    public void write(Object value, ByteSink out) {
        int tag = tag(value);
        out.putVarint(tag);
        schemas[tag].write(value, out);
    }

    @Override
    Object replace(Object value, UnaryOperator<Address> replacement) {
        return schemas[tag(value)].replaceAddresses(value, replacement);
    }

    @Override
    public int size(Object value) {
        int tag = tag(value);
        return Math.addExact(ByteSink.varintSize(tag), schemas[tag].size(value));
    }

    /// The fingerprint by the value's own type, so that it does not depend on the other permitted types.
    @Override
    public long fingerprint(Object value) {
        return schemas[tag(value)].fingerprint(value);
    }

    @Override
    long hash(long state, Object value) {
        return Mix.step(state, fingerprint(value));
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        int tag = in.takeVarint();
        if (tag >= schemas.length) {
            throw new MalformedMessageException(
                    "tag " + tag + " where " + type.getSimpleName() + " has " + schemas.length + " types");
        }
        return schemas[tag].parse(in);
    }

    private int tag(Object value) {
        Class<?> valueType = value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass();
        for (int tag = 0; tag < types.length; tag++) {
            if (types[tag] == valueType) {
                return tag;
            }
        }
        throw new IllegalArgumentException(valueType.getName() + " does not implement " + type.getName());
    }
}
