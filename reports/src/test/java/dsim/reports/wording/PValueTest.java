package dsim.reports.wording;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A sentence and a table show the same p-value, which is never zero.
class PValueTest {

    @ParameterizedTest
    @CsvSource({
        "0.42, 100, p = 0.42, 0.42",
        "0.1, 1000, p = 0.10, 0.10",
        "0.097, 1000, p = 0.097, 0.097",
        "0.0996, 2500, p = 0.099, 0.099",
        "0.094, 1000, p = 0.09, 0.09",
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

    @ParameterizedTest
    @CsvSource({"0.0999, p = 0.099", "0.1001, p = 0.100", "0.0004, p < 0.001"})
    void aComputedValueStaysOnItsSideOfTheLimit(double p, String text) {
        assertEquals(text, PValue.computed(p));
    }
}
