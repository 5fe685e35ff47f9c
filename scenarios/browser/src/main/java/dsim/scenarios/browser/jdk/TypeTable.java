package dsim.scenarios.browser.jdk;

import com.google.common.collect.ImmutableList;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The results of reflection on the records and sealed interfaces of algorithms.
public final class TypeTable {

    /// Between the components of a record.
    static final String COMPONENT = "\u0001";

    /// Between the parts of a component: its name, its type, its number, and the values of [dsim.algorithm.Param].
    static final String PART = "\u0002";

    /// A class, and its index in the generated part.
    private record Entry(Class<?> type, GeneratedTypes part, int index, String description) {}

    private static final Map<Integer, Entry> ENTRIES = new HashMap<>();
    private static final Map<Class<?>, Integer> NUMBERS = new HashMap<>();

    private TypeTable() {}

    /// Adds a part.
    public static void add(GeneratedTypes part) {
        Class<?>[] types = part.types();
        int[] numbers = part.numbers();
        String[] descriptions = part.descriptions();
        for (int i = 0; i < types.length; i++) {
            ENTRIES.put(numbers[i], new Entry(types[i], part, i, descriptions[i]));
            NUMBERS.put(types[i], numbers[i]);
        }
    }

    static boolean contains(Class<?> type) {
        return NUMBERS.containsKey(type);
    }

    static int numberOf(Class<?> type) {
        Integer number = NUMBERS.get(type);
        if (number == null) {
            throw new IllegalArgumentException(type.getName() + " is missing in the table of types");
        }
        return number;
    }

    private static Entry entry(int number) {
        return Objects.requireNonNull(ENTRIES.get(number), "a type of an algorithm that this page does not have");
    }

    static Class<?>[] permitted(Class<?> type) {
        return Arrays.stream(parts(type))
                .map(index -> entry(Integer.parseInt(index)).type())
                .toArray(Class<?>[]::new);
    }

    static RecordComponent[] components(Class<?> type) {
        return Arrays.stream(parts(type)).map(part -> component(type, part)).toArray(RecordComponent[]::new);
    }

    private static String[] parts(Class<?> type) {
        String description = entry(numberOf(type)).description();
        return description.isEmpty() ? new String[0] : description.split(COMPONENT);
    }

    private static RecordComponent component(Class<?> owner, String description) {
        String[] parts = description.split(PART, -1);
        int number = Integer.parseInt(parts[2]);
        GeneratedTypes part = entry(numberOf(owner)).part();
        Type type = new TypeReader(parts[1]).read();
        Method accessor = new Method(type instanceof GenericType generic ? generic.type() : (Class<?>) type) {
            @Override
            Object call(@Nullable Object target, Object... arguments) {
                return part.get(number, target);
            }
        };
        return new RecordComponent(owner, parts[0], type, annotation(parts), accessor);
    }

    /// After the three parts that every component has, a switch has its revision, and a parameter has several values.
    private static @Nullable Annotation annotation(String[] parts) {
        return switch (parts.length) {
            case 3 -> null;
            case 4 -> new CorrectsValues(Integer.parseInt(parts[3]));
            default -> ParamValues.of(parts);
        };
    }

    static Object create(int type, Object... components) {
        return entry(type).part().create(entry(type).index(), components);
    }

    static Object parse(int type, String text) {
        return entry(type).part().parse(entry(type).index(), text);
    }

    /// Reads types such as `12<3,4>`: indexes of classes.
    private static final class TypeReader {

        private final String text;
        private int at;

        TypeReader(String text) {
            this.text = text;
        }

        Type read() {
            int begin = at;
            while (at < text.length() && Character.isDigit(text.charAt(at))) {
                at++;
            }
            Class<?> type = entry(Integer.parseInt(text.substring(begin, at))).type();
            if (at == text.length() || text.charAt(at) != '<') {
                return type;
            }
            ImmutableList.Builder<Type> arguments = ImmutableList.builder();
            do {
                at++;
                arguments.add(read());
            } while (text.charAt(at) == ',');
            at++;
            return new GenericType(type, arguments.build());
        }
    }
}
