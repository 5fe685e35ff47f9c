package dsim.codec;

import com.google.common.base.Suppliers;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.reflect.TypeToken;
import dsim.codec.RecordCodec.Component;
import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.net.InetAddress;
import java.net.SocketAddress;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.Deque;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Finds the schemas of types by reflection.
///
/// The codecs reach reflection and method handles only through [#schemaOf]. On a platform without these, a generated
/// class with that method can replace this one.
final class SchemaInspector {

    private static final ClassValue<Schema> SCHEMAS = new ClassValue<>() {
        @Override
        protected Schema computeValue(Class<?> type) {
            return new SchemaInspector(type).inspect(type);
        }
    };

    private static final ImmutableList<Class<?>> GENERIC =
            ImmutableList.of(Optional.class, ImmutableList.class, ImmutableSet.class, ImmutableMap.class);

    private final Class<?> root;
    private final Deque<Class<?>> enclosing = new ArrayDeque<>();

    /// The way from the root to the inspected type, for error messages.
    private final Deque<String> path = new ArrayDeque<>();

    private SchemaInspector(Class<?> root) {
        this.root = root;
    }

    /// The schema of a type. Each type is inspected once.
    ///
    /// @throws IllegalArgumentException if it has none
    static Schema schemaOf(Class<?> type) {
        return SCHEMAS.get(type);
    }

    /// The schema of a field's type, which may be mutable like the component of a [Copied] record.
    static Schema schemaOf(Field field) {
        SchemaInspector inspector = new SchemaInspector(field.getDeclaringClass());
        inspector.enclosing.add(Copied.class);
        return inspector.inside(field.getName(), field.getGenericType());
    }

    private Schema inspect(Type type) {
        Optional<Schema> mutable = allowsMutable() ? inspectMutable(type) : Optional.empty();
        if (mutable.isPresent()) {
            return mutable.get();
        } else if (type instanceof Class<?> plain) {
            return inspectClass(plain);
        } else if (type instanceof ParameterizedType generic) {
            return inspectGeneric((Class<?>) generic.getRawType(), generic.getActualTypeArguments());
        }
        throw refusal(
                type.getTypeName() + " is not a concrete type", "declare it without type variables and wildcards");
    }

    private Schema inspectClass(Class<?> type) {
        Optional<Schema> standard = StandardCodecs.of(type);
        if (standard.isPresent()) {
            return standard.get();
        } else if (type.isEnum()) {
            return EnumCodec.ofConstants(type);
        } else if (isConstantWithBody(type)) {
            return EnumCodec.ofConstants(type.getSuperclass());
        } else if (isComposite(type) && type.getTypeParameters().length == 0) {
            return inspectComposite(type);
        }
        throw refusal(type);
    }

    private Schema inspectGeneric(Class<?> type, Type[] arguments) {
        if (type == Optional.class) {
            return StandardCodecs.optional(inside("value", arguments[0]));
        } else if (type == ImmutableList.class) {
            return StandardCodecs.list(element(arguments[0]));
        } else if (type == ImmutableSet.class) {
            return StandardCodecs.set(element(arguments[0]));
        } else if (type == ImmutableSortedSet.class) {
            requireComparable(arguments[0]);
            return StandardCodecs.sortedSet(element(arguments[0]));
        } else if (type == ImmutableMap.class) {
            return StandardCodecs.map(inside("key", arguments[0]), inside("value", arguments[1]));
        } else if (type == ImmutableSortedMap.class) {
            requireComparable(arguments[0]);
            return StandardCodecs.sortedMap(inside("key", arguments[0]), inside("value", arguments[1]));
        }
        throw refusal(type);
    }

    /// The schema of an array, or of a collection of the JDK; empty for any other type.
    private Optional<Schema> inspectMutable(Type type) {
        TypeToken<?> token = TypeToken.of(type);
        Class<?> raw = token.getRawType();
        TypeToken<?> component = token.getComponentType();
        boolean isMap = Map.class.isAssignableFrom(raw);
        if (component != null) {
            return Optional.of(MutableCodecs.array(raw, element(component.getType())));
        } else if (!raw.getName().startsWith("java.util.") || !(isMap || Collection.class.isAssignableFrom(raw))) {
            return Optional.empty();
        }
        if (!(type instanceof ParameterizedType generic)) {
            throw refusal(raw.getName() + " has no type arguments", "add them, as in List<Integer>");
        }
        Type[] arguments = generic.getActualTypeArguments();
        Optional<Schema> schema = isMap
                ? MutableCodecs.map(raw, inside("key", arguments[0]), inside("value", arguments[1]))
                : MutableCodecs.collection(raw, element(arguments[0]));
        return Optional.of(
                schema.orElseThrow(() -> refusal(raw.getName() + " cannot be copied", "use List, Set or Map")));
    }

    private boolean allowsMutable() {
        return !enclosing.isEmpty() && Copied.class.isAssignableFrom(enclosing.getLast());
    }

    // ---- records and sealed interfaces

    private Schema inspectComposite(Class<?> type) {
        if (enclosing.contains(type)) {
            throw refusal(
                    type.getSimpleName() + " contains itself", "use a list of parts that refer to each other by index");
        }
        enclosing.addLast(type);
        Schema schema = type.isRecord() ? inspectRecord(type) : inspectSealed(type);
        enclosing.removeLast();
        return schema;
    }

    private Schema inspectRecord(Class<?> type) {
        RecordComponent[] declared = type.getRecordComponents();
        ImmutableList.Builder<Component> components = ImmutableList.builder();
        ImmutableList.Builder<MethodHandle> accessors = ImmutableList.builder();
        Class<?>[] types = Stream.of(declared).map(RecordComponent::getType).toArray(Class<?>[]::new);
        try {
            MethodHandles.Lookup lookup = MethodHandles.privateLookupIn(type, MethodHandles.lookup());
            for (RecordComponent each : declared) {
                MethodHandle accessor = lookup.unreflect(each.getAccessor());
                accessors.add(accessor);
                components.add(component(each, accessor));
            }
            MethodHandle direct = lookup.findConstructor(type, MethodType.methodType(void.class, types));
            Supplier<MethodHandle> constructor = Suppliers.memoize(() -> direct.asSpreader(Object[].class, types.length)
                    .asType(MethodType.methodType(Object.class, Object[].class))); // most types are only written
            return new RecordCodec(
                    type,
                    components.build(),
                    values -> (Object) constructor.get().invokeExact(values),
                    new CompiledHasher(type, accessors.build()));
        } catch (IllegalAccessException e) {
            throw refusal(
                    "module " + type.getModule().getName() + " does not open " + type.getPackageName() + " ("
                            + e.getMessage() + ")",
                    "add 'opens " + type.getPackageName() + "' to its module-info");
        } catch (NoSuchMethodException e) {
            throw new AssertionError("missing canonical constructor", e);
        }
    }

    private Component component(RecordComponent declared, MethodHandle accessor) {
        MethodHandle generic = accessor.asType(MethodType.methodType(Object.class, Object.class));
        return new Component(
                declared.getDeclaringRecord(),
                declared.getName(),
                value -> {
                    try {
                        return (Object) generic.invokeExact(value);
                    } catch (Throwable e) {
                        throw unchecked(e);
                    }
                },
                inside(declared.getName(), declared.getGenericType()));
    }

    /// Returns an exception that an accessor threw, which cannot be a checked one.
    static RuntimeException unchecked(Throwable thrown) {
        if (thrown instanceof Error error) {
            throw error;
        }
        return thrown instanceof RuntimeException runtime ? runtime : new IllegalStateException(thrown);
    }

    private Schema inspectSealed(Class<?> type) {
        ImmutableList<Class<?>> permitted = permittedTypes(type)
                .distinct()
                .sorted(Comparator.<Class<?>, Boolean>comparing(Appended.class::isAssignableFrom)
                        .thenComparing(Class::getSimpleName))
                .collect(ImmutableList.toImmutableList());
        for (int i = 1; i < permitted.size(); i++) {
            String name = permitted.get(i).getSimpleName();
            if (name.equals(permitted.get(i - 1).getSimpleName())) {
                throw refusal(type.getSimpleName() + " has two types named " + name, "rename one");
            }
        }
        ImmutableList.Builder<Schema> schemas = ImmutableList.builder();
        for (Class<?> each : permitted) {
            schemas.add(inside(each.getSimpleName(), each));
        }
        return new UnionCodec(type, permitted, schemas.build());
    }

    /// The records, enums and others below a sealed interface.
    private static Stream<Class<?>> permittedTypes(Class<?> type) {
        return isSealedInterface(type)
                ? Stream.of(type.getPermittedSubclasses()).flatMap(SchemaInspector::permittedTypes)
                : Stream.of(type);
    }

    private static boolean isComposite(Class<?> type) {
        return type.isRecord() || isSealedInterface(type);
    }

    private static boolean isSealedInterface(Class<?> type) {
        return type.isInterface() && type.isSealed();
    }

    private static boolean isConstantWithBody(Class<?> type) {
        return type.getSuperclass() != null && type.getSuperclass().isEnum();
    }

    // ---- parts and refusals

    private Schema inside(String part, Type type) {
        path.addLast(part);
        Schema schema = inspect(type);
        path.removeLast();
        return schema;
    }

    /// An element of a collection. It needs at least one byte, so that the bytes that follow a count limit the count.
    private Schema element(Type type) {
        Schema schema = inside("element", type);
        if (schema.minSize() == 0) {
            throw refusal("a collection of " + schema + " has no content but its size", "use an int");
        }
        return schema;
    }

    private void requireComparable(Type type) {
        if (!(type instanceof Class<?> plain && Comparable.class.isAssignableFrom(plain))) {
            throw refusal(type.getTypeName() + " is not Comparable", "use an unsorted collection");
        }
    }

    private IllegalArgumentException refusal(Class<?> type) {
        String name = type.getTypeName();
        if (isComposite(type)) {
            return refusal(
                    name + " has the type parameter " + type.getTypeParameters()[0], "use a type without parameters");
        } else if (type == byte[].class) {
            return refusal("byte[] is mutable", "use ByteString");
        } else if (type == int[].class || type == long[].class) {
            String elements = type == int[].class ? "Int" : "Long";
            return refusal(name + " is mutable", "use Immutable" + elements + "Array");
        } else if (type.isArray()) {
            return refusal(name + " is mutable", "use ImmutableList");
        } else if (GENERIC.stream().anyMatch(generic -> generic.isAssignableFrom(type))) {
            return refusal(name + " has no type arguments", "declare a record component with type arguments");
        } else if (Map.class.isAssignableFrom(type)) {
            return refusal(name + " is mutable", "use ImmutableMap or ImmutableSortedMap");
        } else if (Set.class.isAssignableFrom(type)) {
            return refusal(name + " is mutable", "use ImmutableSet or ImmutableSortedSet");
        } else if (Iterable.class.isAssignableFrom(type)) {
            return refusal(name + " is mutable", "use ImmutableList");
        } else if (CharSequence.class.isAssignableFrom(type)) {
            return refusal(name + " is mutable", "use String");
        } else if (Date.class.isAssignableFrom(type)) {
            return refusal(name + " is mutable", "use Instant");
        } else if (SocketAddress.class.isAssignableFrom(type) || InetAddress.class.isAssignableFrom(type)) {
            return refusal(name + " may query a name service", "use Address");
        } else if (Number.class.isAssignableFrom(type)) {
            return refusal(name + " is not supported", "use long, double or BigInteger");
        } else if (type.isInterface()) {
            return refusal(name + " is not sealed", "seal it and permit records and enums only");
        }
        return refusal(name + " is not a record", "make it a record of immutable values");
    }

    private IllegalArgumentException refusal(String problem, String remedy) {
        String where = path.isEmpty() ? root.getName() : root.getName() + ", in " + String.join(".", path);
        return new IllegalArgumentException(where + ": " + problem + ": " + remedy
                + " (messages, timers, observations and persisted states must be immutable values)");
    }
}
