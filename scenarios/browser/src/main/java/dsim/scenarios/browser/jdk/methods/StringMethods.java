package dsim.scenarios.browser.jdk.methods;

import com.google.common.base.Strings;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Replaces methods of [String].
public final class StringMethods {

    /// Flags, width, digits behind the point, and the conversion.
    private static final Pattern DIRECTIVE = Pattern.compile("%([-0,]*)([0-9]*)(?:\\.([0-9]+))?([a-zA-Z%])");

    private static final int DIGITS = 6;
    private static final int GROUP = 3;

    private StringMethods() {}

    public static String format(String format, Object... arguments) {
        return format(Locale.ROOT, format, arguments);
    }

    /// Replaces TeaVM's `format`, which would add all languages, currencies and calendars to the page. Any locale is
    /// [Locale#ROOT].
    public static String format(Locale locale, String format, Object... arguments) {
        Matcher directive = DIRECTIVE.matcher(format);
        StringBuilder text = new StringBuilder();
        int end = 0;
        int next = 0;
        while (directive.find()) {
            text.append(format, end, directive.start());
            end = directive.end();
            String flags = directive.group(1);
            int width = number(directive.group(2), 0);
            String value = directive.group(4).equals("%")
                    ? "%"
                    : converted(
                            directive.group(4),
                            flags.contains(","),
                            number(directive.group(3), DIGITS),
                            arguments[next++]);
            char filler = flags.contains("0") ? '0' : ' ';
            text.append(
                    flags.contains("-") ? Strings.padEnd(value, width, ' ') : Strings.padStart(value, width, filler));
        }
        return text.append(format.substring(end)).toString();
    }

    private static int number(@Nullable String text, int otherwise) {
        return text == null || text.isEmpty() ? otherwise : Integer.parseInt(text);
    }

    private static String converted(String conversion, boolean isGrouped, int digits, Object value) {
        return switch (conversion) {
            case "s" -> String.valueOf(value);
            case "d" -> isGrouped ? grouped(String.valueOf(value)) : String.valueOf(value);
            case "x" ->
                value instanceof Long number
                        ? Long.toHexString(number)
                        : Integer.toHexString(((Number) value).intValue());
            case "X" -> converted("x", isGrouped, digits, value).toUpperCase(Locale.ROOT);
            case "f", "e" -> {
                double number = ((Number) value).doubleValue();
                if (Double.isNaN(number) || Double.isInfinite(number)) {
                    yield String.valueOf(number);
                }
                yield conversion.equals("f")
                        ? BigDecimal.valueOf(number)
                                .setScale(digits, RoundingMode.HALF_UP)
                                .toPlainString()
                        : scientific(number, digits);
            }
            default -> throw new IllegalArgumentException("unknown conversion " + conversion);
        };
    }

    /// A number such as `1.234e-05`.
    private static String scientific(double value, int digits) {
        BigDecimal rounded = BigDecimal.valueOf(value).round(new MathContext(digits + 1, RoundingMode.HALF_UP));
        String all = Strings.padEnd(rounded.unscaledValue().abs().toString(), digits + 1, '0');
        int exponent = rounded.signum() == 0 ? 0 : rounded.precision() - rounded.scale() - 1;
        return (rounded.signum() < 0 ? "-" : "")
                + all.charAt(0)
                + "."
                + all.substring(1)
                + (exponent < 0 ? "e-" : "e+")
                + Strings.padStart(String.valueOf(Math.abs(exponent)), 2, '0');
    }

    private static String grouped(String number) {
        StringBuilder text = new StringBuilder(number);
        for (int i = text.length() - GROUP; i > (number.startsWith("-") ? 1 : 0); i -= GROUP) {
            text.insert(i, ',');
        }
        return text.toString();
    }

    public static Stream<String> lines(String text) {
        List<String> lines = new ArrayList<>();
        int begin = 0;
        while (begin < text.length()) {
            int end = begin;
            while (end < text.length() && text.charAt(end) != '\n' && text.charAt(end) != '\r') {
                end++;
            }
            lines.add(text.substring(begin, end));
            begin = end + (text.startsWith("\r\n", end) ? 2 : 1);
        }
        return lines.stream();
    }
}
