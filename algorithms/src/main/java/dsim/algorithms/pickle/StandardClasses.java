package dsim.algorithms.pickle;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.ByteString;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// Knows how Python pickles and prints its built-in classes, and the classes of `datetime`.
final class StandardClasses {

    private static final Pickled ZERO = Pickled.of(0);

    /// The widths of the numbers in the bytes of a date or time.
    private static final ImmutableMap<String, ImmutableList<Integer>> WIDTHS = ImmutableMap.of(
            "datetime.date", ImmutableList.of(2, 1, 1),
            "datetime.time", ImmutableList.of(1, 1, 1, 3),
            "datetime.datetime", ImmutableList.of(2, 1, 1, 1, 1, 1, 3));

    private static final ImmutableList<String> DURATION = ImmutableList.of("days", "seconds", "microseconds");

    /// An item of a set with the keys by which it is sorted.
    private record Item(BigInteger number, String text) {}

    private StandardClasses() {}

    /// Describes an object in the same way for all protocols. The older protocols use functions to create some values.
    static Pickled instance(Pickled.Global type, ImmutableList<Pickled> arguments, Pickled state, boolean isCall) {
        String name = fullName(type);
        Pickled first = arguments.isEmpty() ? Pickled.none() : arguments.getFirst();
        if (name.equals("_codecs.encode") && first instanceof Pickled.Text text) {
            return new Pickled.Bytes(ByteString.of(text.value().getBytes(StandardCharsets.ISO_8859_1)));
        } else if ((name.equals("bytes") || name.equals("bytearray")) && arguments.size() <= 1) {
            return arguments.isEmpty() ? new Pickled.Bytes(ByteString.empty()) : first;
        } else if (type.name().equals("_reconstructor") && first instanceof Pickled.Global own) {
            return new Pickled.Instance(
                    own,
                    arguments.stream()
                            .skip(2)
                            .filter(each -> !each.equals(Pickled.none()))
                            .collect(ImmutableList.toImmutableList()),
                    state,
                    false);
        }
        return new Pickled.Instance(type, arguments, state, isCall);
    }

    private static String fullName(Pickled.Global type) {
        boolean isBuiltIn = type.module().equals("builtins") || type.module().equals("__builtin__");
        return isBuiltIn ? type.name() : type.module() + "." + type.name();
    }

    /// The `repr` of an object; empty if its class has no form of its own.
    static Optional<String> repr(Pickled.Instance object) {
        List<Pickled> arguments = object.arguments();
        String name = fullName(object.type());
        return switch (name) {
            case "set", "frozenset" -> set(name, arguments);
            case "range", "xrange" ->
                Optional.of(call(
                        "range",
                        reprs(
                                arguments.size() == 3 && arguments.get(2).equals(Pickled.of(1))
                                        ? arguments.subList(0, 2)
                                        : arguments)));
            case "complex" ->
                Optional.of(arguments).filter(parts -> parts.size() == 2).map(StandardClasses::complex);
            case "datetime.date", "datetime.time", "datetime.datetime" -> dateOrTime(object);
            case "datetime.timedelta" ->
                Optional.of(arguments)
                        .filter(parts -> parts.size() == DURATION.size())
                        .map(parts -> call(name, duration(parts)));
            case "datetime.timezone" -> {
                List<String> offset = reprs(arguments);
                yield Optional.of(offset.equals(List.of("datetime.timedelta(0)")) ? name + ".utc" : call(name, offset));
            }
            default -> Optional.empty();
        };
    }

    /// The items are sorted, so that equal sets have the same text in all processes.
    private static Optional<String> set(String name, List<Pickled> arguments) {
        if (arguments.size() != 1 || !(arguments.getFirst() instanceof Pickled.Sequence list)) {
            return Optional.empty();
        } else if (list.items().isEmpty()) {
            return Optional.of(name + "()");
        }
        String items = list.items().stream()
                .map(each -> new Item(
                        each instanceof Pickled.Int number ? number.value() : BigInteger.ZERO, PythonText.repr(each)))
                .sorted(Comparator.comparing(Item::number).thenComparing(Item::text))
                .map(Item::text)
                .collect(Collectors.joining(", ", "{", "}"));
        return Optional.of(name.equals("set") ? items : name + "(" + items + ")");
    }

    private static String complex(List<Pickled> parts) {
        String real = PythonText.repr(parts.get(0)).replaceFirst("\\.0$", "");
        String imaginary = PythonText.repr(parts.get(1)).replaceFirst("\\.0$", "") + "j";
        if (real.equals("0")) {
            return imaginary;
        }
        return "(" + real + (imaginary.startsWith("-") ? "" : "+") + imaginary + ")";
    }

    private static Optional<String> dateOrTime(Pickled.Instance object) {
        List<Integer> widths = Objects.requireNonNull(WIDTHS.get(fullName(object.type())));
        if (object.arguments().isEmpty()
                || !(object.arguments().getFirst() instanceof Pickled.Bytes packed)
                || packed.value().size()
                        != widths.stream().mapToInt(width -> width).sum()) {
            return Optional.empty();
        }
        byte[] bytes = packed.value().toByteArray();
        int foldAt = object.type().name().equals("time")
                ? 0
                : 2; // the top bit of the hour or the month marks a repeated hour
        boolean isFolded = bytes[foldAt] < 0;
        bytes[foldAt] &= Byte.MAX_VALUE;
        List<String> parts = new ArrayList<>();
        int at = 0;
        for (int width : widths) {
            parts.add(new BigInteger(1, Arrays.copyOfRange(bytes, at, at + width)).toString());
            at += width;
        }
        while (parts.size() > widths.size() - 2 && "0".equals(parts.getLast())) {
            parts.removeLast(); // Python leaves out microseconds and seconds that are zero
        }
        object.arguments().stream().skip(1).forEach(zone -> parts.add("tzinfo=" + PythonText.repr(zone)));
        if (isFolded) {
            parts.add("fold=1");
        }
        return Optional.of(call(fullName(object.type()), parts));
    }

    private static List<String> duration(List<Pickled> numbers) {
        List<String> parts = new ArrayList<>();
        for (int i = 0; i < numbers.size(); i++) {
            if (!numbers.get(i).equals(ZERO)) {
                parts.add(DURATION.get(i) + "=" + PythonText.repr(numbers.get(i)));
            }
        }
        return parts.isEmpty() ? List.of("0") : parts;
    }

    private static List<String> reprs(List<Pickled> values) {
        return values.stream().map(PythonText::repr).toList();
    }

    private static String call(String name, List<String> arguments) {
        return name + "(" + String.join(", ", arguments) + ")";
    }
}
