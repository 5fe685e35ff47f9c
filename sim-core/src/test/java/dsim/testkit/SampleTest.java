package dsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SampleTest {

    @ParameterizedTest
    @CsvSource({"basic, true, true", "proofs, false, true", "release, false, false"})
    void isTakenOnlyInTheQuickerBuilds(String depth, boolean beforeProofs, boolean beforeRelease) {
        assertEquals(beforeProofs, Sample.BEFORE_PROOFS.isTakenAt(depth));
        assertEquals(beforeRelease, Sample.BEFORE_RELEASE.isTakenAt(depth));
    }

    @ParameterizedTest
    @CsvSource({"300, 60", "20, 5", "2, 2"})
    void hasAFifthOfManySeeds(int count, int expected) {
        assertEquals(expected, Sample.fifthOf(count));
    }

    @Test
    void leavesOutInputsOnlyIfItIsTaken() {
        Sample sample = Sample.BEFORE_PROOFS;
        List<Integer> inputs = List.of(1, 2, 3, 4, 5, 6, 7);

        assertEquals(sample.isTaken() ? List.of(1, 4, 7) : inputs, sample.every(3, inputs));
        assertEquals(sample.isTaken() ? 60 : 300, sample.of(300));
    }
}
