package dsim.algorithms.pickle;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PowersOfTwoTest {

    /// The texts are those of CPython's repr.
    @ParameterizedTest
    @CsvSource({"-24, 5.960464477539063e-08", "-44, 5.684341886080802e-14", "89, 6.189700196426902e+26"})
    void arePrintedAsByPython(int exponent, String repr) {
        assertEquals(repr, PythonText.repr(new Pickled.Real(Math.scalb(1.0, exponent))));
    }
}
