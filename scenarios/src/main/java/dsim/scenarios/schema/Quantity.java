package dsim.scenarios.schema;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.network.Units;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// A physical quantity, written as a number with a unit and stored as an integer multiple of the smallest unit.
public final class Quantity {

    private static final Pattern NUMBER = Pattern.compile("[-+]?[0-9]+(?:\\.[0-9]+)?");
    private static final Pattern LOOSELY = Pattern.compile("([-+]?)([0-9]*[.,]?[0-9]+)( *)(\\D*)");
    private static final Pattern SEVERAL = Pattern.compile("([0-9]+)([a-z]+)");

    /// Splits a table of units. Commas separate its entries, and a space separates a name from its value.
    private static final Splitter.MapSplitter TABLE = Splitter.on(',')
            .trimResults()
            .omitEmptyStrings()
            .withKeyValueSeparator(Splitter.on(' ').limit(2));

    public static final Quantity DURATION = duration("s");

    static final Quantity LATENCY = duration("ms");

    static final Quantity SIZE = new Quantity(
            "a size",
            "256KiB",
            "B 1, kB 1000, MB 1000000, GB 1000000000, KiB 1024, MiB 1048576, GiB 1073741824,"
                    + " kbit 125, Mbit 125000, Gbit 125000000",
            "B",
            "K KiB or kB, k KiB or kB, KB KiB or kB, M MiB or MB, G GiB or GB, byte B, bytes B,"
                    + " kb kbit or kB, Kb kbit or kB, Mb Mbit or MB, Gb Gbit or GB, kbits kbit, Mbits Mbit, Gbits Gbit",
            "8 EiB",
            bytes -> bytes + "B");

    static final Quantity RATE = new Quantity(
            "a rate",
            "10Mbit/s",
            "bit/s 1, kbit/s 1000, Mbit/s 1000000, Gbit/s 1000000000, B/s 8, kB/s 8000, MB/s 8000000, KiB/s 8192,"
                    + " MiB/s 8388608, bps 1, kbps 1000, Kbps 1000, Mbps 1000000, Gbps 1000000000",
            "Mbit/s",
            "Bps B/s, kBps kB/s, KBps kB/s, MBps MB/s, kbit kbit/s, Mbit Mbit/s, Gbit Gbit/s," + " Mb/s Mbit/s or MB/s",
            "9 Ebit/s",
            bits -> bits + "bit/s");

    static final Quantity DRIFT = new Quantity(
            "a drift",
            "20ppm",
            "ppm 1000",
            "ppm",
            "",
            "9e15ppm",
            ppb -> BigDecimal.valueOf(ppb, 3).stripTrailingZeros().toPlainString() + "ppm");

    private final String noun;
    private final String example;
    private final ImmutableMap<String, Long> units;
    private final String usual;
    private final ImmutableMap<String, ImmutableList<String>> aliases;
    private final String most;
    private final LongFunction<String> text;

    /// Creates a quantity.
    ///
    /// @param units the units as multiples of the smallest one, which need not be included
    /// @param usual the unit to suggest if none is given
    /// @param aliases common misspellings, with the units to suggest
    /// @param most the approximate maximum that fits into 64 bits
    private Quantity(
            String noun,
            String example,
            String units,
            String usual,
            String aliases,
            String most,
            LongFunction<String> text) {
        this.noun = noun;
        this.example = example;
        this.units = ImmutableMap.copyOf(Maps.transformValues(TABLE.split(units), Long::valueOf));
        this.usual = usual;
        this.aliases = ImmutableMap.copyOf(Maps.transformValues(
                TABLE.split(aliases),
                meant -> ImmutableList.copyOf(Splitter.on(" or ").split(meant))));
        this.most = most;
        this.text = text;
    }

    private static Quantity duration(String usualUnit) {
        return new Quantity(
                "a duration",
                "250ms",
                "ns 1, us 1000, ms 1000000, s 1000000000, min 60000000000, h 3600000000000",
                usualUnit,
                "m ms or min, sec s, secs s, second s, seconds s, msec ms, millis ms, usec us, \u00b5s us, \u03bcs us,"
                        + " mins min, minute min, minutes min, hr h, hour h, hours h",
                "292 years",
                Units::duration);
    }

    /// The name with its article and an example.
    String name() {
        return noun + " such as " + example;
    }

    /// The syntax as a regular expression.
    String pattern(boolean mayBeNegative) {
        return (mayBeNegative ? "[-+]?" : "") + "[0-9]+(\\.[0-9]+)?(" + String.join("|", units.keySet()) + ")";
    }

    /// Formats an amount. [#parse] restores it.
    public String text(long amount) {
        return text.apply(amount);
    }

    /// Parses an amount. It may begin with the true minus sign, which reports print.
    ///
    /// @throws IllegalArgumentException if the text is invalid; the message has a suggestion
    long parse(String given, boolean mayBeNegative) {
        String written = given.startsWith("−") ? "-" + given.substring(1) : given;
        Optional<BigDecimal> amount = exactly(written);
        if (amount.isEmpty() || (written.startsWith("+") && !mayBeNegative)) {
            throw new IllegalArgumentException(guess(written));
        } else if (amount.get().signum() < 0 && !mayBeNegative) {
            throw new IllegalArgumentException(noun + " must not be negative");
        }
        try {
            return amount.get().longValueExact();
        } catch (ArithmeticException e) {
            boolean isLarge = amount.get().abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0;
            throw new IllegalArgumentException(
                    isLarge ? "must be at most " + most : "must be a multiple of " + text(1), e);
        }
    }

    private Optional<BigDecimal> exactly(String written) {
        Matcher number = NUMBER.matcher(written);
        if (!number.lookingAt() || number.end() > 40) {
            return Optional.empty();
        }
        Long unit = units.get(written.substring(number.end()));
        return Optional.ofNullable(unit).map(BigDecimal::valueOf).map(new BigDecimal(number.group())::multiply);
    }

    private String guess(String written) {
        Matcher loosely = LOOSELY.matcher(written.strip());
        if (!loosely.matches()) {
            return sum(written)
                    .map(sum -> noun + " has one number and one unit. Did you mean " + sum + "?")
                    .orElseGet(() -> "expected " + name() + ", found '" + written + "'. " + units());
        }
        String sign = loosely.group(1).equals("-") ? "-" : "";
        String number = sign
                + (loosely.group(2).matches("[.,].*") ? "0" : "")
                + loosely.group(2).replace(',', '.');
        String unit = loosely.group(4).strip();
        if (unit.isEmpty()) {
            return "missing unit. Did you mean " + number + usual + "? " + units();
        }
        ImmutableList<String> meant = meant(unit);
        if (meant.isEmpty()) {
            return "unknown unit '" + unit + "'. " + units();
        }
        String suggestion =
                meant.stream().map(each -> number + each).collect(Collectors.joining(" or ", "Did you mean ", "?"));
        if (!units.containsKey(unit)) {
            return "unknown unit '" + unit + "'. " + suggestion + " " + units();
        } else if (written.indexOf(',') >= 0) {
            return "the decimal separator is a dot. " + suggestion;
        } else if (!loosely.group(3).isEmpty()) {
            return "no space is allowed between number and unit. " + suggestion;
        } else {
            return "expected " + name() + ". " + suggestion;
        }
    }

    private ImmutableList<String> meant(String unit) {
        if (units.containsKey(unit)) {
            return ImmutableList.of(unit);
        }
        ImmutableList<String> alias = aliases.get(unit);
        if (alias != null) {
            return alias;
        }
        ImmutableList<String> otherCase =
                units.keySet().stream().filter(unit::equalsIgnoreCase).collect(ImmutableList.toImmutableList());
        ImmutableList<String> aliasOfLower = aliases.get(unit.toLowerCase(Locale.ROOT));
        return otherCase.isEmpty() && aliasOfLower != null ? aliasOfLower : otherCase;
    }

    /// The suggestion for a sum such as `1h30min`.
    private Optional<String> sum(String written) {
        List<BigDecimal> parts = new ArrayList<>();
        Matcher part = SEVERAL.matcher(written);
        int end = 0;
        while (part.find() && part.start() == end && parts.size() < units.size()) {
            Optional<BigDecimal> amount = exactly(part.group());
            if (amount.isEmpty()) {
                return Optional.empty();
            }
            parts.add(amount.get());
            end = part.end();
        }
        BigDecimal sum = parts.stream().reduce(BigDecimal.ZERO, BigDecimal::add);
        return end < written.length() || sum.compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) > 0
                ? Optional.empty()
                : Optional.of(text(sum.longValue()));
    }

    private String units() {
        return "(units: " + String.join(" ", units.keySet()) + ")";
    }
}
