package dsim.scenarios.request.editing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.Param;
import dsim.scenarios.compile.value.OldWords;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.ValueTypes;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Stream;

/// A parameter as an option or argument of a command.
///
/// @param type the type of one value
/// @param isList whether several values are possible
/// @param isOptional whether the value may be absent
public record ParamOption(
        Parameter<?> parameter, Param declaration, Class<?> type, boolean isList, boolean isOptional) {

    private static final ImmutableSet<Class<?>> NUMBERS =
            ImmutableSet.of(int.class, Integer.class, OptionalInt.class, long.class, Long.class);

    private static final int LABEL_MAX = 24;

    /// The parameters of a record, including the parameters of nested records.
    public static ImmutableList<ParamOption> of(Class<? extends Record> record) {
        ImmutableList<Parameter<?>> parameters = ConfigSchema.of(record).parameters();
        ImmutableList<RecordComponent> components = components(record).collect(ImmutableList.toImmutableList());
        ImmutableList.Builder<ParamOption> options = ImmutableList.builder();
        for (int i = 0; i < parameters.size(); i++) {
            RecordComponent component = components.get(i);
            Type type = component.getGenericType();
            boolean isOptional = ConfigSchema.rawType(type) == OptionalInt.class;
            boolean isList = false;
            while (ConfigSchema.rawType(type) == Optional.class || ConfigSchema.rawType(type) == ImmutableList.class) {
                isOptional |= ConfigSchema.rawType(type) == Optional.class;
                isList |= ConfigSchema.rawType(type) == ImmutableList.class;
                type = ((ParameterizedType) type).getActualTypeArguments()[0];
            }
            options.add(new ParamOption(
                    parameters.get(i),
                    component.getAnnotation(Param.class),
                    ConfigSchema.rawType(type),
                    isList,
                    isOptional));
        }
        return options.build();
    }

    private static Stream<RecordComponent> components(Class<?> record) {
        return Arrays.stream(record.getRecordComponents())
                .flatMap(component ->
                        ConfigSchema.isNested(component) ? components(component.getType()) : Stream.of(component))
                .filter(component -> component.getAnnotation(Param.class) != null);
    }

    public String name() {
        return parameter.name();
    }

    /// Whether commands offer this parameter of an algorithm. Otherwise, only scenarios contain it.
    public boolean isOfferedBy(AlgorithmDefinition<?, ?, ?> algorithm) {
        return OldWords.currentParameters(algorithm).contains(parameter);
    }

    /// Whether the parameter is a positional argument.
    public boolean isArgument() {
        return declaration.position() > 0;
    }

    /// The option or argument with its value, such as `--gcd HOST:PORT`.
    public String label() {
        return (isArgument() ? "" : "--" + name() + " ") + placeholder();
    }

    /// Whether the value is the address of a remote endpoint.
    public boolean isPeer() {
        return type == Address.class && !isOptional;
    }

    public boolean isRequired() {
        return !isOptional && parameter.byDefault().isEmpty();
    }

    /// Whether a text means that there is no value.
    public boolean isNone(String text) {
        return isOptional && text.equals(declaration.absent());
    }

    /// The possible values of an enum; none for other types.
    public List<String> choices() {
        return type.isEnum()
                ? Arrays.stream(type.getEnumConstants())
                        .map(constant -> ValueTypes.word((Enum<?>) constant))
                        .toList()
                : List.of();
    }

    /// The [#choices] as the help shows them.
    public String words() {
        return String.join("|", choices());
    }

    /// Whether the choices are too many for the [#placeholder].
    public boolean hasManyChoices() {
        return words().length() > LABEL_MAX;
    }

    /// Whether this argument takes the place of a file when further arguments follow.
    public boolean replaces(ParamOption file) {
        return isArgument()
                && !declaration.file()
                && file.declaration.file()
                && declaration.position() == file.declaration.position();
    }

    public String placeholder() {
        if (!declaration.label().isEmpty()) {
            return declaration.label();
        } else if (declaration.file()) {
            return "FILE";
        } else if (type == Address.class) {
            return "HOST:PORT";
        } else if (type == Duration.class) {
            return "TIME";
        } else if (type.isEnum()) {
            return hasManyChoices() ? "WORD" : words();
        } else if (NUMBERS.contains(type)) {
            return "N";
        }
        return type == String.class ? "TEXT" : "VALUE";
    }
}
