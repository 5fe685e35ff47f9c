package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.reports.stats.Interval;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExponentTest {

    @ParameterizedTest
    @CsvSource({
        "2.4, 2.8, 2.50 (2.40 to 2.80)",
        "2.1, 2.6, 2.50 (2.10 to 2.60)",
        "2.3, 2.709, 2.50 ± 0.20",
        "2.3, 2.711, 2.50 (2.30 to 2.71)",
        "2.5, 2.5, 2.50 ± 0.01"
    })
    void printsTheEndsUnlessBothAreEquallyFarAway(double low, double high, String text) {
        assertEquals(text, new Exponent(2.5, Optional.of(new Interval(low, high))).text());
    }
}
