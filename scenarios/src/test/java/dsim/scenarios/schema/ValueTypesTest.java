package dsim.scenarios.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.algorithm.Range;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.compile.Toys;
import dsim.testkit.SeededTest;
import java.math.BigDecimal;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Values of each kind: what they become, and what is said of those that are refused. */
class ValueTypesTest {

    private static String refused(Scalar<?> kind, String text) {
        return assertThrows(IllegalArgumentException.class, () -> kind.parse(text))
                .getMessage();
    }

    @ParameterizedTest
    @CsvSource({
        "10ns, 10",
        "3us, 3000",
        "250ms, 250000000",
        "1.5s, 1500000000",
        "0s, 0",
        "2min, 120000000000",
        "1h, 3600000000000",
        "0.000000001s, 1",
        "9223372036854775807ns, 9223372036854775807",
        "0007ms, 7000000"
    })
    void readDurationsAsWholeNanoseconds(String text, long nanos) {
        assertEquals(Duration.ofNanos(nanos), ValueTypes.DURATION.parse(text));
    }

    @ParameterizedTest
    @CsvSource({
        "7, 7",
        "-7, -7",
        "+7, 7",
        "007, 7",
        "0x1F, 31",
        "0o17, 15",
        "1e3, 1000",
        "1.5E+3, 1500",
        "9223372036854775807, 9223372036854775807",
        "-9223372036854775808, -9223372036854775808"
    })
    void readWholeNumbersOfYaml(String text, long number) {
        assertEquals(number, ValueTypes.WHOLE_NUMBER.parse(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1_000_000 | digit separators are not allowed. Did you mean 1000000?",
                "1,000 | digit separators are not allowed. Did you mean 1000?",
                "1_00 | expected a whole number, found '1_00'",
                "1.5 | expected a whole number, found '1.5'",
                "1e-3 | expected a whole number, found '1e-3'",
                "1e30 | the number does not fit into 64 bits: 1e30",
                "9223372036854775808 | the number does not fit into 64 bits: 9223372036854775808",
                "0x | expected a whole number, found '0x'",
                "0o8 | expected a whole number, found '0o8'",
                "seven | expected a whole number, found 'seven'",
            })
    void suggestWholeNumbers(String text, String sentence) {
        assertEquals(sentence, refused(ValueTypes.WHOLE_NUMBER, text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "30 | missing unit. Did you mean 30s? (units: ns us ms s min h)",
                "1,5s | the decimal separator is a dot. Did you mean 1.5s?",
                "5 m | unknown unit 'm'. Did you mean 5ms or 5min? (units: ns us ms s min h)",
                "5m | unknown unit 'm'. Did you mean 5ms or 5min? (units: ns us ms s min h)",
                "-5s | a duration must not be negative",
                "5 s | no space is allowed between number and unit. Did you mean 5s?",
                "+5s | expected a duration such as 250ms. Did you mean 5s?",
                "5Sec | unknown unit 'Sec'. Did you mean 5s? (units: ns us ms s min h)",
                "1h1s | a duration has one number and one unit. Did you mean 3601s?",
                "5d | unknown unit 'd'. (units: ns us ms s min h)",
                "s | expected a duration such as 250ms, found 's'. (units: ns us ms s min h)",
                "0.5ns | must be a multiple of 1ns",
                "9223372036854775808ns | must be at most 292 years",
            })
    void suggestDurations(String text, String sentence) {
        assertEquals(sentence, refused(ValueTypes.DURATION, text));
    }

    @Test
    void readNegativeDurations() {
        assertEquals(Duration.ofMillis(-50), ValueTypes.SIGNED_DURATION.parse("-50ms"));
        assertEquals(Duration.ofNanos(Long.MIN_VALUE), ValueTypes.SIGNED_DURATION.parse("-9223372036854775808ns"));
    }

    @ParameterizedTest
    @CsvSource({"1%, 0.01", "0.1%, 0.001", "1/1000, 0.001", "0%, 0", "100%, 1", "1/3, 0.3333333333333333", "7/7, 1"})
    void readRatios(String text, double ratio) {
        assertEquals(ratio, ValueTypes.RATIO.parse(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "1.5 | missing unit. Did you mean 1.5%?",
                "0.05 | missing unit. Did you mean 0.05% or 5%?",
                "0 | missing unit. Did you mean 0%?",
                "101% | a ratio must be at most 100%",
                "100.00001% | a ratio must be at most 100%",
                "-1% | a ratio must not be negative",
                "3/2 | a ratio must be at most 100%",
                "1/0 | division by zero",
                "half | expected a ratio such as 1%, 0.1% or 1/1000, found 'half'",
            })
    void suggestRatios(String text, String sentence) {
        assertEquals(sentence, refused(ValueTypes.RATIO, text));
    }

    @ParameterizedTest
    @CsvSource({"512B, 512", "1KiB, 1024", "256KiB, 262144", "1.5kB, 1500", "2MiB, 2097152", "1GB, 1000000000"})
    void readSizesInBytes(String text, long bytes) {
        assertEquals(bytes, ValueTypes.SIZE.parse(text));
    }

    @ParameterizedTest
    @CsvSource({
        "10Mbit/s, 10000000",
        "1bit/s, 1",
        "30Mbps, 30000000",
        "300Kbps, 300000",
        "8kbit/s, 8000",
        "1.2Gbit/s, 1200000000",
        "1KiB/s, 8192",
        "3MB/s, 24000000"
    })
    void readRatesInBitsPerSecond(String text, long bits) {
        assertEquals(bits, ValueTypes.RATE.parse(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "512 | missing unit. Did you mean 512B? (units: B kB MB GB KiB MiB GiB kbit Mbit Gbit)",
                "64K | unknown unit 'K'. Did you mean 64KiB or 64kB? (units: B kB MB GB KiB MiB GiB kbit Mbit Gbit)",
                "0.5B | must be a multiple of 1B",
                "9007199254740993KiB | must be at most 8 EiB",
            })
    void suggestSizes(String text, String sentence) {
        assertEquals(sentence, refused(ValueTypes.SIZE, text));
    }

    @ParameterizedTest
    @CsvSource({"20ppm, 20000", "-20ppm, -20000", "0.5ppm, 500", "0ppm, 0"})
    void readDriftsInPartsPerBillion(String text, long ppb) {
        assertEquals(ppb, ValueTypes.DRIFT.parse(text));
    }

    @Test
    void readSizesInBits() {
        assertEquals(2_500_000_000L, ValueTypes.SIZE.parse("20Gbit"));
    }

    @Test
    void requireTheUnitOfADrift() {
        assertEquals("missing unit. Did you mean 20ppm? (units: ppm)", refused(ValueTypes.DRIFT, "20"));
    }

    @ParameterizedTest
    @CsvSource({"42, 42", "0x2a, 42", "18446744073709551615, -1"})
    void readUnsignedSeeds(String text, long value) {
        assertEquals(Seed.of(value), ValueTypes.SEED.parse(text));
    }

    @Test
    void readRangesWithOneOrTwoEnds() {
        Scalar<Range<Duration>> range = ValueTypes.range(ValueTypes.DURATION);

        assertEquals(new Range<>(Duration.ofMillis(5), Duration.ofMillis(20)), range.parse("5ms..20ms"));
        assertEquals(Range.just(Duration.ofMillis(5)), range.parse("5ms"));
        assertEquals(new Range<>(Duration.ofMillis(1), Duration.ofSeconds(1)), range.parse("1.0ms..1.0s"));
        assertEquals(
                new Range<>(Duration.ofMillis(-50), Duration.ofMillis(50)),
                ValueTypes.range(ValueTypes.SIGNED_DURATION).parse("-50ms..50ms"));
        assertEquals(
                new Range<>(-3L, -1L), ValueTypes.range(ValueTypes.WHOLE_NUMBER).parse("-3..-1"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "20ms..5ms | the range is reversed. Did you mean 5ms..20ms?",
                "5..20ms | missing unit. Did you mean 5ms..20ms?",
                "5ms-20ms | a range is written as LOW..HIGH. Did you mean 5ms..20ms?",
                "5ms to 20ms | a range is written as LOW..HIGH. Did you mean 5ms..20ms?",
                "5ms...20ms | a range is written as LOW..HIGH. Did you mean 5ms..20ms?",
                "5ms .. 20ms | a range is written as LOW..HIGH. Did you mean 5ms..20ms?",
                "..20ms | a range needs two ends, such as 5ms..20ms",
                "5ms..20 | missing unit. Did you mean 5ms..20ms?",
                "5ms..soon | expected a duration such as 250ms, found 'soon'. (units: ns us ms s min h)",
            })
    void suggestRanges(String text, String sentence) {
        assertEquals(sentence, refused(ValueTypes.range(ValueTypes.DURATION), text));
    }

    @Test
    void includeBounds() {
        Scalar<Duration> kind = ValueTypes.atMost(ValueTypes.atLeast(ValueTypes.DURATION, "1ms"), "1s");

        assertEquals(Duration.ofMillis(1), kind.parse("1ms"));
        assertEquals(Duration.ofSeconds(1), kind.parse("1s"));
        assertEquals("must be at least 1ms", refused(kind, "999us"));
        assertEquals("must be at most 1s", refused(kind, "1001ms"));
    }

    @Test
    void readConstantsOfAnEnum() {
        Scalar<Toys.InitialLeader> kind = ValueTypes.oneOf(Toys.InitialLeader.class);

        assertEquals(Toys.InitialLeader.HIGHEST, kind.parse("highest"));
        assertEquals("unknown value 'hihgest'. Did you mean 'highest'?", refused(kind, "hihgest"));
        assertEquals("expected 'none' or 'highest', found 'somebody'", refused(kind, "somebody"));
    }

    /** What is written of an amount is read as that amount: the oracle is the amount itself. */
    @SeededTest
    void readPrintedValues(Seed seed) {
        Rng rng = new Rng(StreamKey.of(seed, "amounts"));
        long amount = rng.between(0, Long.MAX_VALUE) >> rng.below(63);
        long shortened = amount - amount % (long) Math.pow(10, rng.below(12));

        assertEquals(shortened, Quantity.DURATION.parse(Quantity.DURATION.text(shortened), false));
        assertEquals(-shortened, Quantity.DURATION.parse(Quantity.DURATION.text(-shortened), true));
        assertEquals(shortened, Quantity.SIZE.parse(Quantity.SIZE.text(shortened), false));
        assertEquals(shortened, Quantity.RATE.parse(Quantity.RATE.text(shortened), false));
        assertEquals(shortened, Quantity.DRIFT.parse(Quantity.DRIFT.text(shortened), false));
        double ratio = rng.nextDouble();
        assertEquals(
                ratio,
                ValueTypes.RATIO.parse(
                        BigDecimal.valueOf(ratio).movePointRight(2).toPlainString() + "%"));
    }
}
