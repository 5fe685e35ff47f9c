package dsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class SampleOfTest {

    private static final Set<List<Integer>> THIRDS = Set.of(List.of(1, 4), List.of(2, 5), List.of(3, 6));

    private final List<Integer> ofMethod = new ArrayList<>();
    private final List<Integer> ofCsv = new ArrayList<>();
    private final List<Integer> ofValues = new ArrayList<>();

    static List<Integer> rows() {
        return List.of(1, 2, 3, 4, 5, 6);
    }

    @ParameterizedTest
    @SampleOf(method = @MethodSource("rows"))
    void takesTheRowsOfAMethod(int row) {
        ofMethod.add(row);
    }

    @ParameterizedTest
    @SampleOf(csv = @CsvSource({"1", "2", "3", "4", "5", "6"}))
    void takesTheRowsOfATable(int row) {
        ofCsv.add(row);
    }

    @ParameterizedTest
    @SampleOf(values = @ValueSource(ints = {1, 2, 3, 4, 5, 6}))
    void takesListedValues(int row) {
        ofValues.add(row);
    }

    @AfterAll
    void eachTestHadAThirdOrAllOfItsRows() {
        for (List<Integer> tried : List.of(ofMethod, ofCsv, ofValues)) {
            if (Sample.BEFORE_RELEASE.isTaken()) {
                assertTrue(THIRDS.contains(tried), tried::toString);
            } else {
                assertEquals(rows(), tried);
            }
        }
    }
}
