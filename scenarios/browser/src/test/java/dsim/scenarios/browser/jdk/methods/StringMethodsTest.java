package dsim.scenarios.browser.jdk.methods;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StringMethodsTest {

    private static final Object[] NUMBERS = {0, 7, -1, 1234, -123_456, Integer.MAX_VALUE, Long.MIN_VALUE, 999_999L};

    private static final Object[] FRACTIONS = {
        0.0, 0.0005, 0.0015, 2.5, -1234.5678, 1e-7, 9.99996, 1e15, Double.NaN, Double.POSITIVE_INFINITY
    };

    @ParameterizedTest
    @ValueSource(strings = {"%d", "%,d of", "%8d|", "%-8d|", "%x", "%02x", "%016x", "0x%04X", "%s", "%-6s|%%"})
    void formatsNumbersLikeTheJdk(String format) {
        for (Object number : NUMBERS) {
            assertEquals(String.format(Locale.ROOT, format, number), StringMethods.format(Locale.ROOT, format, number));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%.3f s", "%.0f", "%f", "%13.6f|", "%.3e", "%s"})
    void formatsFractionsLikeTheJdk(String format) {
        for (Object number : FRACTIONS) {
            assertEquals(String.format(Locale.ROOT, format, number), StringMethods.format(Locale.ROOT, format, number));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%,d hashes, %.2f %%"})
    void formatsLargeNumbersLikeTheJdk(String format) {
        Object[] arguments = {BigInteger.TEN.pow(30), new BigDecimal("12.345")};

        assertEquals(String.format(Locale.ROOT, format, arguments), StringMethods.format(format, arguments));
    }
}
