package dsim.codec;

import com.google.common.collect.ImmutableList;
import dsim.codec.RecordCodec.Component;
import java.io.InputStream;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.Objects;

/// Makes hashers of a record type. The hashes of all components, also of nested records, are composed to one method
/// handle, which neither boxes values nor looks anything up.
///
/// A hasher is generated only for frequent message types, because generating a class for each rare type would slow down
/// the start.
///
/// @param accessors one for each component: `(type) component`
record CompiledHasher(Class<?> type, ImmutableList<MethodHandle> accessors) implements RecordCodec.HasherFactory {

    private static final MethodHandles.Lookup LOOKUP = MethodHandles.lookup();

    @Override
    public RecordCodec.Hasher create(ImmutableList<Component> components) {
        MethodHandle hash = compose(components).asType(MethodType.methodType(long.class, long.class, Object.class));
        try (InputStream template = CompiledHasher.class.getResourceAsStream("HasherTemplate.class")) {
            byte[] bytes = Objects.requireNonNull(template).readAllBytes();
            MethodHandles.Lookup hidden = LOOKUP.defineHiddenClassWithClassData(bytes, hash, true);
            return (RecordCodec.Hasher) hidden.findConstructor(hidden.lookupClass(), MethodType.methodType(void.class))
                    .invoke();
        } catch (Throwable e) {
            throw new AssertionError(e);
        }
    }

    /// `(long, type) long`.
    private MethodHandle compose(ImmutableList<Component> components) {
        MethodHandle all = MethodHandles.dropArguments(MethodHandles.identity(long.class), 1, type);
        for (int i = 0; i < components.size(); i++) {
            MethodHandle accessor = accessors.get(i);
            Class<?> componentType = accessor.type().returnType();
            MethodHandle read = componentType.isPrimitive()
                    ? accessor
                    : MethodHandles.filterReturnValue(accessor, presence(components.get(i), componentType));
            MethodHandle one =
                    MethodHandles.filterArguments(hash(components.get(i).schema(), componentType), 1, read);
            all = MethodHandles.foldArguments(MethodHandles.dropArguments(one, 1, long.class), all);
        }
        return all;
    }

    /// `(type) type`: refuses null.
    private static MethodHandle presence(Component component, Class<?> type) {
        return method(Component.class, "requirePresent", Object.class, Object.class)
                .bindTo(component)
                .asType(MethodType.methodType(type, type));
    }

    /// `(long, type) long`.
    private static MethodHandle hash(Schema schema, Class<?> type) {
        MethodType asHash = MethodType.methodType(long.class, long.class, type);
        if (type.isPrimitive()) {
            boolean isFloating = type == float.class || type == double.class;
            return MethodHandles.explicitCastArguments(
                    isFloating ? scalar("hashDouble", double.class) : scalar("hashBits", long.class), asHash);
        } else if (schema instanceof RecordCodec nested && nested.hasherFactory() instanceof CompiledHasher compiled) {
            return compiled.compose(nested.components()).asType(asHash);
        }
        return method(Schema.class, "hash", long.class, long.class, Object.class)
                .bindTo(schema)
                .asType(asHash);
    }

    private static MethodHandle scalar(String name, Class<?> type) {
        try {
            return LOOKUP.findStatic(ScalarCodec.class, name, MethodType.methodType(long.class, long.class, type));
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }

    private static MethodHandle method(Class<?> owner, String name, Class<?> result, Class<?>... parameters) {
        try {
            return LOOKUP.findVirtual(owner, name, MethodType.methodType(result, parameters));
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(e);
        }
    }
}
