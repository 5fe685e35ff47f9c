package dsim.scenarios.program;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class DrawnNumbersTest {

    @ParameterizedTest
    @ValueSource(strings = {"1291", "1291.0", "1291,00", "1291.000000"})
    void takesAWholeNumberAsTablesWriteIt(String cell) {
        assertThat(DrawnNumbers.given("a.py {height:1..9} {other:1..9}", Map.of("Height", cell, "name", "Lee")))
                .isEqualTo("a.py 1291 {other:1..9}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"1,291", "1.291", "1.000", "12.5", "-3", "1.29E+03", "n/a"})
    void refusesAnyOtherCell(String cell) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DrawnNumbers.given("a.py {height:1..9}", Map.of("height", cell)))
                .withMessageContaining(cell);
    }
}
