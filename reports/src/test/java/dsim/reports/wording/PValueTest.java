package dsim.reports.wording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A sentence and a table show the same p-value, which is never zero.
class PValueTest {

    @ParameterizedTest
    @CsvSource({
        "0.42, 100, p = 0.42, 0.42",
        "0.01, 100, p = 0.01, 0.01",
        "0.002, 500, p = 0.002, 0.002",
        "0, 70, p < 0.02, <0.02",
        "0, 10, p < 0.1, <0.1",
        "0, 1000, p < 0.001, <0.001"
    })
    void keepsTheFirstDigit(double p, int samples, String text, String cell) {
        assertEquals(text, PValue.text(p, samples));
        assertEquals(cell, PValue.cell(p, samples));
    }
}
