package dsim.scenarios.schema;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.Corrects;
import dsim.algorithm.Param;
import dsim.algorithm.Param.Unit;
import dsim.algorithm.Range;
import dsim.algorithm.SetByDsim;
import dsim.scenarios.yaml.Tree;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;

/// The parameters that a configuration record declares with [Param]. Creates the record from their values.
///
/// @param <C> the type of the record
public final class ConfigSchema<C extends Record> {

    private static final ClassValue<ConfigSchema<?>> KNOWN = new ClassValue<>() {
        @Override
        protected ConfigSchema<?> computeValue(Class<?> type) {
            return new ConfigSchema<>(type.asSubclass(Record.class));
        }
    };

    private final Constructor<C> constructor;
    private final ImmutableList<Part> parts;
    private final ImmutableList<Parameter<?>> parameters;
    private final ImmutableList<Parameter<?>> shared;
    private final ImmutableMap<String, String> limits;
    private final ImmutableMap<String, Integer> switches;

    /// A component: a parameter, the switch of a correction, or a nested record of parameters.
    private sealed interface Part {

        /// The value of the component.
        Object valueIn(Values values);

        /// A parameter.
        record Single(Parameter<?> parameter, Param declaration, Class<?> type, Type generic, boolean isSetByDsim)
                implements Part {
            @Override
            public Object valueIn(Values values) {
                return converted(values.get(parameter), type);
            }
        }

        /// The switch of a correction that is no parameter. Only the definitions of earlier runs contain its key.
        record Switch(Parameter<Boolean> key) implements Part {
            @Override
            public Object valueIn(Values values) {
                return !values.contains(key) || values.get(key);
            }
        }

        /// A record of parameters at the same level.
        record Nested(ConfigSchema<?> record) implements Part {
            @Override
            public Object valueIn(Values values) {
                return record.make(values);
            }
        }
    }

    private ConfigSchema(Class<C> type) {
        RecordComponent[] components = type.getRecordComponents();
        this.constructor = constructor(type, components);
        this.parts = Arrays.stream(components).map(ConfigSchema::part).collect(ImmutableList.toImmutableList());
        ImmutableList.Builder<Parameter<?>> all = ImmutableList.builder();
        ImmutableList.Builder<Parameter<?>> equal = ImmutableList.builder();
        ImmutableMap.Builder<String, String> bounds = ImmutableMap.builder();
        for (Part part : parts) {
            if (part instanceof Part.Single single) {
                all.add(single.parameter());
                bounds.put(single.parameter().name(), limits(single.declaration()));
                if (single.declaration().shared()) {
                    equal.add(single.parameter());
                }
            } else if (part instanceof Part.Nested nested) {
                all.addAll(nested.record().parameters());
                equal.addAll(nested.record().shared());
                bounds.putAll(nested.record().limits);
            }
        }
        this.parameters = all.build();
        this.shared = equal.build();
        this.limits = bounds.buildOrThrow();
        this.switches = switches(components);
    }

    private static ImmutableMap<String, Integer> switches(RecordComponent[] components) {
        ImmutableMap.Builder<String, Integer> switches = ImmutableMap.builder();
        for (RecordComponent component : components) {
            Corrects correction = component.getAnnotation(Corrects.class);
            if (correction != null) {
                switches.put(Parameter.nameOf(component), correction.revision());
            } else if (isNested(component)) {
                switches.putAll(of(component.getType().asSubclass(Record.class)).switches);
            }
        }
        return switches.buildOrThrow();
    }

    /// Whether a component is a record of further parameters.
    public static boolean isNested(RecordComponent component) {
        return component.getAnnotation(Param.class) == null
                && component.getType().isRecord();
    }

    /// The parameters whose value is a table that a file can provide, with their readers.
    public ImmutableMap<Parameter<?>, TableReader> tables() {
        ImmutableMap.Builder<Parameter<?>, TableReader> tables = ImmutableMap.builder();
        for (Part part : parts) {
            if (part instanceof Part.Nested nested) {
                tables.putAll(nested.record().tables());
            } else if (part instanceof Part.Single single
                    && single.declaration().file()) {
                Type content = single.generic() instanceof ParameterizedType optional
                        ? optional.getActualTypeArguments()[0]
                        : single.generic();
                if (content instanceof Class<?> type) {
                    TableReader.of(type).ifPresent(reader -> tables.put(single.parameter(), reader));
                }
            }
        }
        return tables.buildOrThrow();
    }

    private static String limits(Param declaration) {
        String min = declaration.min();
        String max = declaration.max();
        if (!min.isEmpty() && !max.isEmpty()) {
            return min + " to " + max;
        } else if (!max.isEmpty()) {
            return "at most " + max;
        } else if (min.isEmpty()) {
            return "";
        }
        return min.equals("1ns") ? "more than 0s" : "at least " + min;
    }

    /// The parameters of a record.
    ///
    /// @throws IllegalArgumentException if a component has an unsupported type or an invalid default
    @SuppressWarnings("unchecked") // a schema is that of its class
    public static <C extends Record> ConfigSchema<C> of(Class<C> type) {
        return (ConfigSchema<C>) KNOWN.get(type);
    }

    static <C extends Record> Constructor<C> constructor(Class<C> type, RecordComponent[] components) {
        try {
            Constructor<C> found = type.getDeclaredConstructor(
                    Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
            found.setAccessible(true);
            return found;
        } catch (NoSuchMethodException e) {
            throw new AssertionError("a record has a canonical constructor: " + type, e);
        }
    }

    private static Part part(RecordComponent component) {
        Param declaration = component.getAnnotation(Param.class);
        if (declaration != null) {
            return new Part.Single(
                    parameter(component, declaration),
                    declaration,
                    component.getType(),
                    component.getGenericType(),
                    component.getAnnotation(SetByDsim.class) != null);
        } else if (component.getAnnotation(Corrects.class) != null) {
            return new Part.Switch(switchKey(Parameter.nameOf(component)));
        } else if (isNested(component)) {
            return new Part.Nested(of(component.getType().asSubclass(Record.class)));
        }
        throw new IllegalArgumentException(
                component.getDeclaringRecord().getSimpleName() + "." + component.getName() + " has no @Param");
    }

    private static Parameter<Boolean> switchKey(String name) {
        return Parameter.of(name, ValueTypes.BOOLEAN, "the switch of a correction");
    }

    private static Parameter<?> parameter(RecordComponent component, Param declaration) {
        ValueType<?> type;
        try {
            type = valueType(component.getGenericType(), declaration);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + Parameter.nameOf(component) + "': " + e.getMessage(), e);
        }
        String byDefault = declaration.byDefault().isEmpty() ? declaration.absent() : declaration.byDefault();
        return new Parameter<>(
                Parameter.nameOf(component),
                type,
                byDefault.isEmpty() ? Optional.empty() : Optional.of(byDefault),
                declaration.value());
    }

    /// The parameters, in the order of the components.
    public ImmutableList<Parameter<?>> parameters() {
        return parameters;
    }

    /// The revision of each [switch of a correction][Corrects], by the switch's key.
    public ImmutableMap<String, Integer> switches() {
        return switches;
    }

    /// The keys to read from a mapping: all parameters, and the further switches that the mapping contains.
    public Parameters keysOf(Tree.Mapping mapping) {
        Parameters declared = new Parameters(parameters);
        return declared.and(switches.keySet().stream()
                .filter(name ->
                        mapping.value(name).isPresent() && !declared.names().contains(name))
                .map(ConfigSchema::switchKey)
                .toList());
    }

    /// The parameters that are not [set by dsim][SetByDsim].
    public ImmutableList<Parameter<?>> setByUsers() {
        ImmutableList.Builder<Parameter<?>> setByUsers = ImmutableList.builder();
        for (Part part : parts) {
            if (part instanceof Part.Nested nested) {
                setByUsers.addAll(nested.record().setByUsers());
            } else if (part instanceof Part.Single single && !single.isSetByDsim()) {
                setByUsers.add(single.parameter());
            }
        }
        return setByUsers.build();
    }

    /// The minimum and maximum of a parameter, such as `at least 1ms`; empty if it has none.
    public String limits(Parameter<?> parameter) {
        return limits.getOrDefault(parameter.name(), "");
    }

    /// The parameters that must be equal in all groups that run the algorithm.
    public ImmutableList<Parameter<?>> shared() {
        return shared;
    }

    /// Creates the record.
    ///
    /// @throws IllegalArgumentException if the record rejects the values
    public C make(Values values) {
        return create(
                constructor, parts.stream().map(part -> part.valueIn(values)).toArray());
    }

    static <C extends Record> C create(Constructor<C> constructor, Object[] arguments) {
        try {
            return constructor.newInstance(arguments);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof RuntimeException refused) {
                throw refused;
            }
            throw new AssertionError(e.getCause());
        } catch (InstantiationException | IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    private static Object converted(Object value, Class<?> type) {
        if (type == OptionalInt.class) {
            return ((Optional<?>) value)
                    .map(number -> OptionalInt.of((Integer) number))
                    .orElse(OptionalInt.empty());
        }
        return value;
    }

    private static ValueType<?> valueType(Type type, Param declaration) {
        Class<?> raw = rawType(type);
        if (raw == Optional.class || raw == OptionalInt.class) {
            ValueType<?> present = valueType(raw == Optional.class ? argument(type) : Integer.class, declaration);
            return present instanceof Scalar<?> scalar && !declaration.absent().isEmpty()
                    ? scalar.orNone(declaration.absent())
                    : new OptionalType<>(present, declaration.absent());
        } else if (raw == ImmutableList.class) {
            return rawType(argument(type)) == Address.class
                    ? ValueTypes.NODES
                    : ValueTypes.list(valueType(argument(type), declaration));
        } else if (raw == Range.class) {
            return range(valueType(argument(type), declaration));
        } else if (raw == Address.class) {
            return ValueTypes.NODE;
        } else if (raw == int.class || raw == Integer.class) {
            return ValueTypes.count(
                    declaration.min().isEmpty() ? Integer.MIN_VALUE : Integer.parseInt(declaration.min()),
                    declaration.max().isEmpty() ? Integer.MAX_VALUE : Integer.parseInt(declaration.max()));
        }
        return scalar(raw, declaration);
    }

    private static Scalar<?> scalar(Class<?> type, Param declaration) {
        if (type == boolean.class || type == Boolean.class) {
            return ValueTypes.BOOLEAN;
        } else if (type == String.class) {
            return ValueTypes.TEXT;
        } else if (type == ByteString.class) {
            return ValueTypes.BYTES;
        } else if (type == Duration.class) {
            boolean isSigned = declaration.min().startsWith("-");
            return bounded(isSigned ? ValueTypes.SIGNED_DURATION : ValueTypes.DURATION, declaration);
        } else if (type == double.class || type == Double.class) {
            return bounded(declaration.unit() == Unit.RATIO ? ValueTypes.RATIO : ValueTypes.NUMBER, declaration);
        } else if (type == long.class || type == Long.class) {
            return bounded(
                    switch (declaration.unit()) {
                        case BYTES -> ValueTypes.SIZE;
                        case BITS_PER_SECOND -> ValueTypes.RATE;
                        default -> ValueTypes.WHOLE_NUMBER;
                    },
                    declaration);
        } else if (type.isEnum()) {
            return oneOf(type);
        }
        return parsed(type);
    }

    private static <T extends Comparable<T>> Scalar<T> bounded(Scalar<T> type, Param declaration) {
        Scalar<T> above = declaration.min().isEmpty() ? type : ValueTypes.atLeast(type, declaration.min());
        return declaration.max().isEmpty() ? above : ValueTypes.atMost(above, declaration.max());
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // the class is that of an enum
    private static Scalar<?> oneOf(Class<?> type) {
        return ValueTypes.oneOf((Class) type);
    }

    @SuppressWarnings({"unchecked", "rawtypes"}) // a range has ends that can be compared
    private static ValueType<?> range(ValueType<?> end) {
        return ValueTypes.range((Scalar) end);
    }

    /// The type of a class that parses its own values.
    private static Scalar<Object> parsed(Class<?> type) {
        try {
            Method parse = type.getMethod("parse", String.class);
            if (!Modifier.isStatic(parse.getModifiers())) {
                throw new NoSuchMethodException("parse is not static");
            }
            parse.setAccessible(true);
            return ValueTypes.TEXT.map(ValueTypes.TEXT.name(), text -> invoked(parse, text));
        } catch (NoSuchMethodException e) {
            throw new IllegalArgumentException(
                    "a parameter cannot be a " + type.getName()
                            + ": use a type that Param lists, or add 'public static " + type.getSimpleName()
                            + " parse(String)'",
                    e);
        }
    }

    static Object invoked(Method parse, String text) {
        try {
            return parse.invoke(null, text);
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refused) {
                throw refused;
            } else if (e.getCause() instanceof OutOfMemoryError full) {
                throw full;
            }
            throw new AssertionError(e.getCause());
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /// The class of a type, without its type arguments.
    public static Class<?> rawType(Type type) {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    private static Type argument(Type type) {
        return ((ParameterizedType) type).getActualTypeArguments()[0];
    }
}
