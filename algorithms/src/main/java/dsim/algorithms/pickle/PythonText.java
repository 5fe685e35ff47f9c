package dsim.algorithms.pickle;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableMap;
import com.google.common.primitives.Bytes;
import dsim.algorithms.pickle.Pickled.Bool;
import dsim.algorithms.pickle.Pickled.Dict;
import dsim.algorithms.pickle.Pickled.Int;
import dsim.algorithms.pickle.Pickled.None;
import dsim.algorithms.pickle.Pickled.Real;
import dsim.algorithms.pickle.Pickled.Sequence;
import dsim.algorithms.pickle.Pickled.Text;
import dsim.algorithms.pickle.Pickled.Tuple;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/// Prints values as Python does.
public final class PythonText {

    private static final BigInteger LONG_NUMBER = BigInteger.TEN.pow(4300);

    private static final ImmutableMap<Class<?>, String> TYPES = ImmutableMap.of(
            None.class, "NoneType",
            Bool.class, "bool",
            Int.class, "int",
            Real.class, "float",
            Text.class, "str",
            Pickled.Bytes.class, "bytes",
            Tuple.class, "tuple",
            Sequence.class, "list",
            Dict.class, "dict");

    private PythonText() {}

    /// The name of the Python type, such as `int`.
    public static String typeOf(Pickled value) {
        return Objects.requireNonNull(TYPES.get(value.getClass()));
    }

    /// `str(value)`: a text is printed without quotes.
    public static String str(Pickled value) {
        return value instanceof Text text ? text.value() : repr(value);
    }

    public static String repr(Pickled value) {
        return repr(value, Integer.MAX_VALUE);
    }

    /// Returns a text whose first characters, at least so many, are the beginning of `repr(value)`.
    public static String repr(Pickled value, int length) {
        StringBuilder out = new StringBuilder();
        write(value, out, length);
        return out.toString();
    }

    /// A text in one line, with invisible characters escaped as by `repr`.
    public static String line(String text) {
        StringBuilder out = new StringBuilder();
        text.codePoints().forEach(character -> {
            if (isPrintable(character)) {
                out.appendCodePoint(character);
            } else {
                escape(character, out);
            }
        });
        return out.toString();
    }

    /// `repr` of bytes: `b'\x80abc'`.
    public static String repr(byte[] bytes) {
        char quote = Bytes.contains(bytes, (byte) '\'') && !Bytes.contains(bytes, (byte) '"') ? '"' : '\'';
        StringBuilder out = new StringBuilder("b").append(quote);
        for (byte each : bytes) {
            int code = each & 0xff;
            if (code == quote || code == '\\') {
                out.append('\\').append((char) code);
            } else if (code >= ' ' && code < 0x7f) {
                out.append((char) code);
            } else {
                escape(code, out);
            }
        }
        out.append(quote);
        return out.toString();
    }

    private static void write(Pickled value, StringBuilder out, int length) {
        switch (value) {
            case None _ -> out.append("None");
            case Bool bool -> out.append(bool.value() ? "True" : "False");
            case Int integer -> write(integer.value(), out);
            case Real real -> write(real.value(), out);
            case Text text -> write(text.value(), out);
            case Pickled.Bytes bytes -> out.append(repr(bytes.value().toByteArray()));
            case Tuple tuple -> {
                writeAll(tuple.items(), out.append('('), length);
                out.append(tuple.items().size() == 1 ? ",)" : ")");
            }
            case Sequence list -> {
                writeAll(list.items(), out.append('['), length);
                out.append(']');
            }
            case Dict dict -> {
                writeEntries(dict.entries(), key -> repr(key) + ": ", out.append('{'), length);
                out.append('}');
            }
            case Pickled.Global global -> out.append(global.name());
            case Pickled.Instance object ->
                StandardClasses.repr(object).ifPresentOrElse(out::append, () -> writeAsDataClass(object, out, length));
        }
    }

    private static void writeAsDataClass(Pickled.Instance object, StringBuilder out, int length) {
        Map<Pickled, Pickled> attributes = object.attributes();
        writeAll(object.arguments(), out.append(object.type().name()).append('('), length);
        out.append(object.arguments().isEmpty() || attributes.isEmpty() ? "" : ", ");
        writeEntries(attributes, key -> str(key) + "=", out, length);
        out.append(')');
    }

    private static void writeAll(List<Pickled> items, StringBuilder out, int length) {
        for (int i = 0; i < items.size() && out.length() < length; i++) {
            write(items.get(i), out.append(i == 0 ? "" : ", "), length);
        }
    }

    private static void writeEntries(
            Map<Pickled, Pickled> entries, Function<Pickled, String> label, StringBuilder out, int length) {
        String separator = "";
        for (Map.Entry<Pickled, Pickled> entry : entries.entrySet()) {
            if (out.length() < length) {
                write(entry.getValue(), out.append(separator).append(label.apply(entry.getKey())), length);
                separator = ", ";
            }
        }
    }

    /// Numbers that are too long for Python to print are described.
    private static void write(BigInteger value, StringBuilder out) {
        out.append(
                value.abs().compareTo(LONG_NUMBER) < 0 ? value.toString() : "<int of " + value.bitLength() + " bits>");
    }

    /// The shortest digits that give the same number, with an exponent below 1e-4 and from 1e16.
    private static void write(double value, StringBuilder out) {
        if (Double.isNaN(value)) {
            out.append("nan");
            return;
        }
        out.append(Double.doubleToRawLongBits(value) < 0 ? "-" : "");
        double size = Math.abs(value);
        if (Double.isInfinite(size)) {
            out.append("inf");
        } else if (size == 0) {
            out.append("0.0");
        } else {
            BigDecimal shortest = shortest(size);
            String digits = shortest.unscaledValue().toString();
            int exponent = digits.length() - shortest.scale() - 1;
            if (exponent < -4 || exponent >= 16) {
                out.append(digits.charAt(0));
                out.append(digits.length() > 1 ? "." + digits.substring(1) : "");
                out.append(String.format(Locale.ROOT, "e%s%02d", exponent < 0 ? "-" : "+", Math.abs(exponent)));
            } else {
                String plain = shortest.toPlainString();
                out.append(plain).append(plain.indexOf('.') < 0 ? ".0" : "");
            }
        }
    }

    private static BigDecimal shortest(double size) {
        BigDecimal exact = new BigDecimal(size);
        for (int digits = 1; digits < 17; digits++) {
            // Above a power of two, doubles are twice as far apart as below it: there the farther decimal may fit.
            for (RoundingMode mode : new RoundingMode[] {RoundingMode.HALF_EVEN, RoundingMode.UP}) {
                BigDecimal rounded = exact.round(new MathContext(digits, mode));
                if (rounded.doubleValue() == size) {
                    return rounded.stripTrailingZeros();
                }
            }
        }
        return exact.round(new MathContext(17, RoundingMode.HALF_EVEN));
    }

    private static void write(String text, StringBuilder out) {
        char quote = text.indexOf('\'') >= 0 && text.indexOf('"') < 0 ? '"' : '\'';
        out.append(quote);
        text.codePoints().forEach(character -> {
            if (character == quote || character == '\\') {
                out.append('\\').append((char) character);
            } else if (isPrintable(character)) {
                out.appendCodePoint(character);
            } else {
                escape(character, out);
            }
        });
        out.append(quote);
    }

    private static void escape(int character, StringBuilder out) {
        switch (character) {
            case '\n' -> out.append("\\n");
            case '\r' -> out.append("\\r");
            case '\t' -> out.append("\\t");
            default -> out.append(hexEscape(character));
        }
    }

    private static String hexEscape(int character) {
        String digits = Integer.toHexString(character);
        if (character <= 0xff) {
            return "\\x" + Strings.padStart(digits, 2, '0');
        }
        if (character <= 0xffff) {
            return "\\u" + Strings.padStart(digits, 4, '0');
        }
        return "\\U" + Strings.padStart(digits, 8, '0');
    }

    private static boolean isPrintable(int character) {
        if (character < 0x7f) {
            return character >= ' ';
        }
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR,
                    Character.SPACE_SEPARATOR -> false;
            default -> true;
        };
    }
}
