package dsim.algorithm.node;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.Streams;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.Node;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Collection;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Writes a user's value as text. It reads fields, and calls no method of the user's classes.
final class FieldText {

    private static final int SHOWN_DEPTH = 3;
    private static final int SHOWN_ELEMENTS = 8;
    private static final int SHOWN_CHARACTERS = 80;
    private static final int SHOWN_BITS = 256;
    private static final MathContext SHOWN_DIGITS = new MathContext(6);

    /// A deeper value probably contains itself.
    private static final int WHOLE_DEPTH = 50;

    private static final ClassValue<ImmutableList<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected ImmutableList<Field> computeValue(Class<?> type) {
            if (!isUsers(type)) {
                return ImmutableList.of();
            }
            return ImmutableList.<Field>builder()
                    .addAll(get(type.getSuperclass()))
                    .addAll(Stream.of(type.getDeclaredFields())
                            .filter(field -> !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                            .filter(Field::trySetAccessible)
                            .iterator())
                    .build();
        }
    };

    private final Function<Address, String> names;
    private final boolean isWhole;

    private FieldText(Function<Address, String> names, boolean isWhole) {
        this.names = names;
        this.isWhole = isWhole;
    }

    /// Texts for people. Their length, and the time to write them, are bounded.
    static FieldText shortened(Function<Address, String> names) {
        return new FieldText(names, false);
    }

    /// Texts that are equal if the values are equal. Digests cover the texts of decisions, so this is a stored format.
    static FieldText whole(Function<Address, String> names) {
        return new FieldText(names, true);
    }

    /// The fields of the objects of a user's class, with the inherited fields first.
    static ImmutableList<Field> fieldsOf(Class<?> type) {
        return FIELDS.get(type);
    }

    static boolean isShown(Field field) {
        return !Modifier.isTransient(field.getModifiers());
    }

    static @Nullable Object read(Field field, Object owner) {
        try {
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new AssertionError(e);
        }
    }

    /// A user's file has a class loader of its own, which is neither dsim's nor the JDK's.
    private static boolean isUsers(Class<?> type) {
        return !type.getModule().isNamed()
                && !type.isArray()
                && !type.getClassLoader().equals(Node.class.getClassLoader());
    }

    /// Writes a value.
    ///
    /// @throws IllegalArgumentException if the text must be whole, but cannot be
    String of(@Nullable Object value) {
        return of(value, 0);
    }

    /// Writes a value in at most one line.
    String inOneLine(@Nullable Object value) {
        return cut(of(value));
    }

    private String of(@Nullable Object value, int depth) {
        return switch (value) {
            case null -> "null";
            case Address address -> names.apply(address);
            case Enum<?> constant -> constant.name();
            case String text -> isWhole && depth > 0 ? quoted(text) : cut(text);
            case Integer _, Long _, Boolean _, Character _, Duration _, Instant _ -> value.toString();
            case Double number
            when !isWhole && Double.isFinite(number) ->
                String.valueOf(new BigDecimal(number, SHOWN_DIGITS).doubleValue());
            case Object _ when depth > (isWhole ? WHOLE_DEPTH : SHOWN_DEPTH) -> unknown("…", "that contains itself");
            case Object lambda when lambda.getClass().isHidden() -> unknown("function", "with a function");
            case Object own when isUsers(own.getClass()) -> ofOwn(own, depth);
            default -> ofLibrary(value, depth);
        };
    }

    /// The state of a subclass of a library's class is not in the user's fields, and its methods may be the user's.
    private String ofOwn(Object own, int depth) {
        Class<?> base = own.getClass();
        while (isUsers(base)) {
            base = base.getSuperclass();
        }
        if (base == Object.class || base == Record.class) {
            return ofFields(own, depth + 1);
        }
        return isWhole ? ofLibrary(own, depth) : ofFields(own, depth + 1) + " and its " + base.getSimpleName();
    }

    private String ofFields(Object owner, int depth) {
        ImmutableList<Field> fields = fieldsOf(owner.getClass());
        Iterator<String> texts = Iterators.transform(
                Iterators.filter(fields.iterator(), FieldText::isShown),
                field -> field.getName() + "=" + of(read(field, owner), depth));
        return owner.getClass().getSimpleName() + list(texts, fields.size());
    }

    private String ofLibrary(Object value, int depth) {
        return switch (value) {
            case Optional<?> optional ->
                optional.map(present -> of(present, depth + 1)).orElse("none");
            case Map.Entry<?, ?> entry -> of(entry.getKey(), depth + 1) + ": " + of(entry.getValue(), depth + 1);
            case Map<?, ?> map when isPlain(map) -> elements(map.entrySet(), depth);
            case Collection<?> collection when isPlain(collection) -> elements(collection, depth + 1);
            case Object array
            when array.getClass().isArray() -> {
                int length = Array.getLength(array);
                yield list(
                        IntStream.range(0, length)
                                .mapToObj(i -> of(Array.get(array, i), depth + 1))
                                .iterator(),
                        length);
            }
            case BigInteger number when !isWhole && number.bitLength() > SHOWN_BITS -> number.bitLength() + " bits";
            case BitSet bits -> list(bits.stream().mapToObj(String::valueOf).iterator(), bits.cardinality());
            case CharSequence text -> cut(text);
            case Number _, AtomicBoolean _, ByteString _, OptionalInt _, OptionalLong _, OptionalDouble _ ->
                cut(value.toString());
            default ->
                unknown(
                        value.getClass().getSimpleName(),
                        "with a " + value.getClass().getSimpleName());
        };
    }

    /// A view, such as a sublist, a range of a sorted set or a transformed list, may call the user's code or throw.
    private boolean isPlain(Object collection) {
        String name = collection.getClass().getName();
        return isWhole || !(name.contains("Sub") || name.contains("Transform") || name.contains("Filter"));
    }

    private String elements(Collection<?> elements, int depth) {
        Iterator<String> texts = Iterators.transform(elements.iterator(), each -> of(each, depth));
        return list(
                isWhole && elements instanceof Set
                        ? Streams.stream(texts).sorted().iterator()
                        : texts,
                elements.size());
    }

    private String list(Iterator<String> remaining, int size) {
        StringJoiner list = new StringJoiner(", ", "[", "]");
        for (int count = 0; remaining.hasNext(); count++) {
            if (!isWhole && (count == SHOWN_ELEMENTS || list.length() > SHOWN_CHARACTERS)) {
                return list.add("… " + (size - count) + " more").toString();
            }
            list.add(remaining.next());
        }
        return list.toString();
    }

    /// Tells the list of `"a, b"` from the list of `"a"` and `"b"`.
    private static String quoted(String text) {
        return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    private String cut(CharSequence text) {
        return isWhole ? text.toString() : Ascii.truncate(text, SHOWN_CHARACTERS, "…");
    }

    private String unknown(String shown, String reason) {
        checkArgument(!isWhole, "dsim cannot compare a value %s: decide a number, a string or a record", reason);
        return shown;
    }
}
