package dsim.scenarios.schema;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithm.Range;
import dsim.random.Seed;
import dsim.scenarios.yaml.Json;
import dsim.scenarios.yaml.Suggestions;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.time.Duration;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The types of the values in scenarios and in the parameters of algorithms.
public final class ValueTypes {

    private static final Pattern WHOLE =
            Pattern.compile("[-+]?[0-9]{1,40}|[-+]?[0-9]{1,40}(\\.[0-9]{1,40})?[eE][-+]?[0-9]{1,2}");
    private static final Pattern BASED = Pattern.compile("0[xo]((?<=x)[0-9a-fA-F]{1,40}|(?<=o)[0-7]{1,40})");
    private static final Pattern DECIMAL = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?");
    private static final Pattern SCIENTIFIC = Pattern.compile(DECIMAL + "([eE][-+]?[0-9]{1,2})?");
    private static final Pattern PERCENT = Pattern.compile("(-?[0-9]{1,40}(?:\\.[0-9]{1,40})?)%");
    private static final Pattern FRACTION = Pattern.compile("([0-9]{1,18})/([0-9]{1,18})");
    private static final BigDecimal HUNDRED = BigDecimal.valueOf(100);

    private ValueTypes() {}

    /// Durations such as `250ms`, `1.5s`, `2min`: not negative, whole nanoseconds, up to 292 years.
    public static final Scalar<Duration> DURATION = duration(Quantity.DURATION, /* mayBeNegative= */ false);

    /// A duration for which a number without a unit probably means milliseconds.
    public static final Scalar<Duration> LATENCY = duration(Quantity.LATENCY, /* mayBeNegative= */ false);

    /// Durations that may be negative, such as `-50ms`.
    public static final Scalar<Duration> SIGNED_DURATION = duration(Quantity.DURATION, /* mayBeNegative= */ true);

    /// Ratios from 0 to 1, such as `1%`, `0.1%`, `1/1000`.
    public static final Scalar<Double> RATIO =
            new Scalar<>("a ratio such as 1%", Json.text("[0-9]+(\\.[0-9]+)?%|[0-9]+/[0-9]+"), ValueTypes::ratio);

    /// Sizes in bytes, such as `512B`, `256KiB`.
    public static final Scalar<Long> SIZE = amount(Quantity.SIZE, /* mayBeNegative= */ false);

    /// Data rates in bits per second, such as `10Mbit/s`.
    public static final Scalar<Long> RATE = amount(Quantity.RATE, /* mayBeNegative= */ false);

    /// Clock drifts in parts per billion, such as `-20ppm`.
    public static final Scalar<Long> DRIFT = amount(Quantity.DRIFT, /* mayBeNegative= */ true);

    /// Seeds, such as `42`, `0x2a`, `su:1234567`.
    public static final Scalar<Seed> SEED = new Scalar<>(
            "a seed such as 42",
            Json.anyOf(Json.object("type", "integer", "minimum", 0), Json.text("[0-9]+|0x[0-9a-fA-F]+|su:[0-9]+")),
            Seed::parse);

    public static final Scalar<Long> WHOLE_NUMBER =
            new Scalar<>("a whole number", Json.object("type", "integer"), ValueTypes::whole);

    /// A number with or without decimals, such as `0.5` or `1e-12`.
    public static final Scalar<Double> NUMBER =
            new Scalar<>("a number", Json.object("type", "number"), ValueTypes::decimal);

    public static final Scalar<String> TEXT =
            Scalar.ofText("a text", Json.object("type", ImmutableList.of("string", "number", "boolean")));

    public static final Scalar<ByteString> BYTES = TEXT.map("hexadecimal digits", text -> {
        try {
            return ByteString.ofHex(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("expected two hexadecimal digits for each byte", e);
        }
    });

    /// `true` or `false`.
    public static final Scalar<Boolean> BOOLEAN =
            new Scalar<>("'true' or 'false'", Json.object("type", "boolean"), ValueTypes::truth);

    /// The address of a node: `p1`, in live runs also `HOST:PORT`.
    public static final ValueType<Address> NODE = new NodeRef.OneType();

    /// The addresses of several nodes: a group such as `p`, or a list; in live runs also `HOST:PORT`.
    public static final ValueType<ImmutableList<Address>> NODES = new NodeRef.SeveralType();

    /// An integer between inclusive bounds.
    public static Scalar<Integer> count(int least, int most) {
        return new Scalar<>(
                "a whole number", ImmutableMap.of("type", "integer", "minimum", least, "maximum", most), text -> {
                    long number = whole(text);
                    if (number < least || number > most) {
                        throw new IllegalArgumentException("must be " + least + " to " + most + ", not " + number);
                    }
                    return (int) number;
                });
    }

    /// Adds a minimum to a type.
    ///
    /// @param least the minimum in the syntax of scenarios
    public static <T extends Comparable<T>> Scalar<T> atLeast(Scalar<T> kind, String least) {
        T bound = kind.parse(least);
        return kind.where(value -> {
            if (value.compareTo(bound) < 0) {
                throw new IllegalArgumentException("must be at least " + least);
            }
            return value;
        });
    }

    /// Adds a maximum to a type.
    ///
    /// @param most the maximum in the syntax of scenarios
    public static <T extends Comparable<T>> Scalar<T> atMost(Scalar<T> kind, String most) {
        T bound = kind.parse(most);
        return kind.where(value -> {
            if (value.compareTo(bound) > 0) {
                throw new IllegalArgumentException("must be at most " + most);
            }
            return value;
        });
    }

    /// The constants of an enum, written in lower case with hyphens, or as returned by `toString`.
    public static <E extends Enum<E>> Scalar<E> oneOf(Class<E> type) {
        return oneOf(Maps.uniqueIndex(Arrays.asList(type.getEnumConstants()), ValueTypes::word));
    }

    public static String word(Enum<?> constant) {
        return constant.toString().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /// A duration as a scenario writes it, such as `250ms`.
    public static String text(Duration duration) {
        return Quantity.DURATION.text(duration.toNanos());
    }

    /// A fixed set of words with their values.
    public static <T> Scalar<T> oneOf(ImmutableMap<String, T> words) {
        String choice = "'" + String.join("' or '", words.keySet()) + "'";
        return new Scalar<>(choice, Json.object("enum", asWritten(words.keySet())), text -> {
            T value = words.get(text);
            if (value == null) {
                throw new IllegalArgumentException(Suggestions.to(text, words.keySet())
                        .map(near -> "unknown value '" + text + "'. Did you mean '" + near + "'?")
                        .orElse("expected " + choice + ", found '" + text + "'"));
            }
            return value;
        });
    }

    /// The words as YAML parses them: those that look like numbers become numbers.
    private static ImmutableList<Object> asWritten(ImmutableSet<String> words) {
        ImmutableList.Builder<Object> written = ImmutableList.builder();
        for (String word : words) {
            written.add(word);
            Integer number = Ints.tryParse(word);
            if (number != null) {
                written.add(number);
            }
        }
        return written.build();
    }

    /// A single value or a range: `5ms` or `5ms..20ms`.
    public static <T extends Comparable<T>> Scalar<Range<T>> range(Scalar<T> kind) {
        return new Scalar<>(
                kind.name() + " or a range", RangeSyntax.schema(kind), text -> RangeSyntax.parse(kind, text));
    }

    public static <T> ValueType<ImmutableList<T>> list(ValueType<T> kind) {
        return new ListType<>(kind);
    }

    public static <T> ValueType<Optional<T>> maybe(ValueType<T> kind) {
        return new OptionalType<>(kind, "");
    }

    private static Scalar<Long> amount(Quantity kind, boolean mayBeNegative) {
        return new Scalar<>(
                kind.name(), Json.text(kind.pattern(mayBeNegative)), text -> kind.parse(text, mayBeNegative));
    }

    private static Scalar<Duration> duration(Quantity kind, boolean mayBeNegative) {
        return amount(kind, mayBeNegative).map(kind.name(), Duration::ofNanos);
    }

    private static double ratio(String text) {
        Matcher percent = PERCENT.matcher(text);
        Matcher fraction = FRACTION.matcher(text);
        BigDecimal ratio;
        if (percent.matches()) {
            ratio = new BigDecimal(percent.group(1)).movePointLeft(2);
        } else if (fraction.matches() && Long.parseLong(fraction.group(2)) == 0) {
            throw new IllegalArgumentException("division by zero");
        } else if (fraction.matches()) {
            ratio = new BigDecimal(fraction.group(1)).divide(new BigDecimal(fraction.group(2)), MathContext.DECIMAL64);
        } else {
            throw new IllegalArgumentException(guessedRatio(text));
        }
        if (ratio.signum() < 0) {
            throw new IllegalArgumentException("a ratio must not be negative");
        } else if (ratio.compareTo(BigDecimal.ONE) > 0) {
            throw new IllegalArgumentException("a ratio must be at most 100%");
        }
        return ratio.doubleValue();
    }

    private static String guessedRatio(String text) {
        String dotted = text.replace(',', '.').replace(" ", "");
        if (PERCENT.matcher(dotted).matches()) {
            return (text.indexOf(',') < 0 ? "no space is allowed before the %" : "the decimal separator is a dot")
                    + ". Did you mean " + dotted + "?";
        } else if (!DECIMAL.matcher(dotted).matches() || dotted.startsWith("-")) {
            return "expected a ratio such as 1%, 0.1% or 1/1000, found '" + text + "'";
        }
        BigDecimal number = new BigDecimal(dotted);
        String hundredfold = number.multiply(HUNDRED).stripTrailingZeros().toPlainString();
        boolean mayBeFraction = number.signum() > 0 && number.compareTo(BigDecimal.ONE) <= 0;
        return "missing unit. Did you mean " + dotted + (mayBeFraction ? "% or " + hundredfold : "") + "%?";
    }

    private static long whole(String text) {
        BigDecimal number = exactly(text).orElseThrow(() -> new IllegalArgumentException(guessedWhole(text)));
        try {
            return number.longValueExact();
        } catch (ArithmeticException e) {
            throw new IllegalArgumentException("the number does not fit into 64 bits: " + text, e);
        }
    }

    /// Parses a number in the syntax of YAML's core schema, or with an exponent.
    private static Optional<BigDecimal> exactly(String text) {
        Matcher based = BASED.matcher(text);
        if (based.matches()) {
            int radix = text.charAt(1) == 'x' ? 16 : 8;
            return Optional.of(new BigDecimal(new BigInteger(based.group(1), radix)));
        }
        return Optional.of(text)
                .filter(WHOLE.asMatchPredicate())
                .map(BigDecimal::new)
                .filter(number -> number.stripTrailingZeros().scale() <= 0);
    }

    private static String guessedWhole(String text) {
        String together = text.replaceAll("(?<=[0-9])[_',. ](?=[0-9]{3}(?![0-9]))", "");
        return !together.equals(text) && exactly(together).isPresent()
                ? "digit separators are not allowed. Did you mean " + together + "?"
                : "expected a whole number, found '" + text + "'";
    }

    private static double decimal(String text) {
        if (SCIENTIFIC.matcher(text).matches()) {
            return Double.parseDouble(text);
        }
        throw new IllegalArgumentException("expected a number, found '" + text + "'");
    }

    private static boolean truth(String text) {
        return switch (text) {
            case "true", "True", "TRUE" -> true;
            case "false", "False", "FALSE" -> false;
            case "yes", "on" -> throw new IllegalArgumentException("expected 'true' or 'false'. Did you mean 'true'?");
            case "no", "off" -> throw new IllegalArgumentException("expected 'true' or 'false'. Did you mean 'false'?");
            default -> throw new IllegalArgumentException("expected 'true' or 'false', found '" + text + "'");
        };
    }
}
