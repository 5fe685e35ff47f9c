package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UsualFitTest {

    /// The exponents are the output of Python's package powerlaw 1.4.6.
    @ParameterizedTest
    @CsvSource({
        "1 2 2 3, 8.398910387129295, 3.36497691410348",
        "1 1 2 3 4 5 6 7 8 9 9 10 11 12 13 14 15 16 17 19, 3.3218569094428596, 8.121281581666384",
        "2 2 2 2 2 2 2 2 3 3 3 3 3 4 5 6 6 6 7 9, 3.064102630042183, 2.2950782640008995",
        "2 2 2 2 2 2 2 2 2 2 2 3 3 4 4 4 5 8 8 13, 3.3665688855121, 2.4079851927949028",
        "2 2 3 3 4 4 4 4 4 4 4 4 4 4 4 4 4 4 4 4, 2.6804907892932253, 2.1328282753591843"
    })
    void agreesWithThePythonPackage(String degrees, double byDefault, double discrete) {
        Tally tally = Tally.of(Splitter.on(' ')
                .splitToStream(degrees)
                .mapToInt(Integer::parseInt)
                .toArray());

        assertEquals(
                byDefault,
                PowerLawFit.usual(Scale.CONTINUOUS, tally).orElseThrow().alpha(),
                1e-12);
        assertEquals(
                discrete, PowerLawFit.usual(Scale.DISCRETE, tally).orElseThrow().alpha(), 1e-12);
    }

    @Test
    void needsTwoPositiveValues() {
        assertEquals(Optional.empty(), PowerLawFit.usual(Scale.CONTINUOUS, Tally.of(new int[] {0, 4, 4})));
    }
}
