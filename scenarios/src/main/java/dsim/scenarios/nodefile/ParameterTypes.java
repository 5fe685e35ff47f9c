package dsim.scenarios.nodefile;

import static com.google.common.base.Preconditions.checkArgument;

import dsim.scenarios.schema.ConfigSchema;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Refuses parameters whose values only the user's code could read. `dsim check` runs no such code, and has to accept
/// the same values as a run.
final class ParameterTypes {

    private ParameterTypes() {}

    /// Checks a record of parameters.
    ///
    /// @throws IllegalArgumentException with a sentence for the user
    static void check(Class<?> record) {
        check(record, List.of());
    }

    private static void check(Class<?> record, List<Class<?>> outer) {
        checkArgument(!outer.contains(record), "the record %s contains itself", record.getSimpleName());
        List<Class<?>> chain = new ArrayList<>(outer);
        chain.add(record);
        for (RecordComponent component : record.getRecordComponents()) {
            if (ConfigSchema.isNested(component)) {
                check(component.getType(), chain);
            } else {
                checkValue(component.getGenericType(), component.getName());
            }
        }
    }

    private static void checkValue(Type type, String name) {
        if (type instanceof ParameterizedType generic) {
            checkValue(generic.getRawType(), name);
            Stream.of(generic.getActualTypeArguments()).forEach(argument -> checkValue(argument, name));
            return;
        }
        checkArgument(type instanceof Class<?>, "the parameter '%s' cannot have the type %s", name, type);
        Class<?> value = (Class<?>) type;
        checkArgument(
                !(value.getClassLoader() instanceof FileClassLoader) || (value.isEnum() && !hasOwnToString(value)),
                "the parameter '%s' cannot have the type %s: use a String, or an enum without toString",
                name,
                value.getSimpleName());
    }

    /// The constants of an enum that have bodies are its permitted subclasses.
    private static boolean hasOwnToString(Class<?> type) {
        return Stream.of(type.getDeclaredMethods())
                        .anyMatch(method -> method.getName().equals("toString") && method.getParameterCount() == 0)
                || (type.isSealed()
                        && Stream.of(type.getPermittedSubclasses()).anyMatch(ParameterTypes::hasOwnToString));
    }
}
