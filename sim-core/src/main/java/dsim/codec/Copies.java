package dsim.codec;

import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Optional;
import java.util.stream.Stream;

/// Copies values that may contain arrays or mutable collections. A copy is what a receiver would decode from a real
/// socket. Internal: may change in any release.
public final class Copies {

    private static final ClassValue<Boolean> IS_MUTABLE = new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
            Schema.of(type); // refuses a type that contains itself
            return isMutable(type);
        }
    };

    private Copies() {}

    /// A value that shares nothing mutable with the given value. An immutable value is returned as it is.
    ///
    /// @throws IllegalArgumentException if the value has no [Schema]
    @SuppressWarnings("unchecked") // the schema creates values of the same class
    public static <T> T of(T value) {
        if (!IS_MUTABLE.get(value.getClass())) {
            return value;
        }
        Schema schema = Schema.of(value.getClass());
        return (T) schema.decode(schema.encode(value));
    }

    /// The schema of a field's type, which may be mutable like the component of a [Copied] record.
    ///
    /// @throws IllegalArgumentException if the type has no schema
    public static Schema schemaOf(Field field) {
        return SchemaInspector.schemaOf(field);
    }

    private static boolean isMutable(Type type) {
        return switch (type) {
            case Class<?> plain
            when plain.isRecord() ->
                Stream.of(plain.getRecordComponents())
                        .map(RecordComponent::getGenericType)
                        .anyMatch(Copies::isMutable);
            case Class<?> plain
            when plain.isInterface() && plain.isSealed() ->
                Stream.of(plain.getPermittedSubclasses()).anyMatch(Copies::isMutable);
            case Class<?> plain -> plain.isArray();
            case ParameterizedType generic
            when generic.getRawType() == Optional.class -> isMutable(generic.getActualTypeArguments()[0]);
            default -> true; // a collection, whose elements may be mutable even if it is immutable
        };
    }
}
