package dsim.scenarios.run.seeds;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.document.Status;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OutcomesTest {

    @ParameterizedTest
    @CsvSource(textBlock = """
        # passed, failed, vacuous, left out, every run, half of the runs
        1, 0, 0, 9, PASS,    PASS
        0, 0, 0, 9, VACUOUS, VACUOUS
        5, 0, 5, 9, VACUOUS, PASS
        4, 0, 5, 0, VACUOUS, VACUOUS
        0, 1, 5, 9, FAIL,    FAIL
        """)
    void combinesRuns(long passed, long failed, long vacuous, long leftOut, Status ofEvery, Status ofHalf) {
        Outcomes outcomes = new Outcomes(passed, failed, vacuous, leftOut, 0, 0, ImmutableList.of());

        assertEquals(ofEvery, outcomes.verdict(Outcomes.Demand.EVERY_RUN));
        assertEquals(ofHalf, outcomes.verdict(Outcomes.Demand.HALF_OF_THE_RUNS));
    }

    @ParameterizedTest
    @CsvSource({"5, 5, PASS", "4, 6, VACUOUS", "0, 1, VACUOUS"})
    void leavesOutAtMostHalfOfTheRunsForLackOfProgress(long passed, long stalled, Status expected) {
        Outcomes outcomes = new Outcomes(passed, 0, 0, stalled, stalled, 0, ImmutableList.of());

        assertEquals(expected, outcomes.verdict(Outcomes.Demand.EVERY_RUN));
        assertEquals(expected, outcomes.verdict(Outcomes.Demand.HALF_OF_THE_RUNS));
    }

    @Test
    void countsAFailureAlthoughAllRandomFaultsMissed() {
        assertEquals(RunOutcome.FAIL, RunOutcome.of(Status.FAIL, true));
    }
}
