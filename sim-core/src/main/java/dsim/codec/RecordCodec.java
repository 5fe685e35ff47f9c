package dsim.codec;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import java.util.Arrays;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A record, or a type that is encoded like one: its components in order.
final class RecordCodec extends Schema {

    /// A component of a type: how to read it from a value, and its schema.
    record Component(Class<?> owner, String name, Function<Object, @Nullable Object> accessor, Schema schema) {

        Object of(Object value) {
            return requirePresent(accessor.apply(value));
        }

        Object requirePresent(@Nullable Object component) {
            if (component == null) {
                throw new IllegalArgumentException(owner.getSimpleName() + "." + name + " is null: use an Optional");
            }
            return component;
        }

        private String signature() {
            return name + ":" + schema;
        }
    }

    /// Creates a value from its components.
    interface Constructor {
        Object create(Object[] components) throws Throwable;
    }

    /// Adds the components of a value to a hash.
    interface Hasher {
        long hash(long state, Object value);
    }

    /// Makes a faster hasher for a type of which many values are hashed.
    interface HasherFactory {
        Hasher create(ImmutableList<Component> components);
    }

    /// A hasher is made after this many values. Most types of a short run have fewer.
    static final int MANY = 100;

    private final Class<?> type;
    private final ImmutableList<Component> components;
    private final Constructor constructor;
    private final @Nullable HasherFactory hasherFactory;
    private final int fixedSize;
    private final Component[] variableComponents;

    // Races between threads are harmless: they change only the time at which a hasher is made.
    private int hashed;
    private @Nullable Hasher hasher;

    /// A codec of a type.
    ///
    /// @param hasherFactory null if the components are always hashed one by one
    RecordCodec(
            Class<?> type,
            ImmutableList<Component> components,
            Constructor constructor,
            @Nullable HasherFactory hasherFactory) {
        super(
                type.getSimpleName(),
                type.getSimpleName()
                        + components.stream().map(Component::signature).collect(Collectors.joining(",", "{", "}")),
                components.stream().mapToInt(each -> each.schema().minSize()).reduce(0, Math::addExact),
                components.stream().mapToInt(each -> each.schema().maxSize()).reduce(0, Schema::addMaxSizes));
        this.type = type;
        this.components = components;
        this.constructor = constructor;
        boolean isUnhashed = Unhashed.class.isAssignableFrom(type);
        this.hasherFactory = isUnhashed ? null : hasherFactory;
        this.hasher = isUnhashed ? (state, _) -> state : null;
        this.variableComponents = components.stream()
                .filter(each -> !each.schema().hasFixedSize())
                .toArray(Component[]::new);
        this.fixedSize = minSize()
                - Arrays.stream(variableComponents)
                        .mapToInt(each -> each.schema().minSize())
                        .sum();
    }

    ImmutableList<Component> components() {
        return components;
    }

    @Nullable
    HasherFactory hasherFactory() {
        return hasherFactory;
    }

    @Override
    public void write(Object value, ByteSink out) {
        for (Component component : components) {
            component.schema().write(component.of(value), out);
        }
    }

    @Override
    Object replace(Object value, UnaryOperator<Address> replacement) {
        Object[] values = components.stream()
                .map(component -> component.schema().replaceAddresses(component.of(value), replacement))
                .toArray();
        try {
            return constructor.create(values);
        } catch (Error e) {
            throw e;
        } catch (Throwable _) {
            return value;
        }
    }

    @Override
    public int size(Object value) {
        int size = fixedSize;
        for (Component component : variableComponents) {
            size = Math.addExact(size, component.schema().size(component.of(value)));
        }
        return size;
    }

    @Override
    long hash(long state, Object value) {
        Hasher fast = hasher;
        return fast == null ? hashEach(state, value) : fast.hash(state, value);
    }

    private long hashEach(long before, Object value) {
        if (hasherFactory != null && ++hashed > MANY) {
            hasher = hasherFactory.create(components);
        }
        long state = before;
        for (Component component : components) {
            state = component.schema().hash(state, component.of(value));
        }
        return state;
    }

    @Override
    Object parse(ByteSource in) throws MalformedMessageException {
        int from = in.position();
        Object[] values = new Object[components.size()];
        for (int i = 0; i < values.length; i++) {
            values[i] = components.get(i).schema().parse(in);
        }
        try {
            return constructor.create(values);
        } catch (Error e) {
            throw e;
        } catch (Throwable e) {
            throw new MalformedMessageException(
                    "no " + type.getSimpleName() + " at byte " + from + ": " + e.getMessage(), e);
        }
    }
}
