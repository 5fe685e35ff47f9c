package dsim.scenarios.measure.election;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMultiset;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CostRowTest {

    private static final Trial.Setup FOUR_NODES = new Trial.Setup(4, Optional.empty(), null, null);

    private static Trial trial(int live, Optional<Double> secondsToAgree, Optional<String> objection) {
        ElectionCount count = new ElectionCount(
                1,
                live,
                ImmutableMultiset.of(),
                ImmutableMultiset.of(),
                ImmutableMultiset.of(),
                Optional.empty(),
                Optional.empty(),
                secondsToAgree,
                objection,
                objection.isEmpty() ? ElectionCount.Completion.FINISHED : ElectionCount.Completion.ENDLESS,
                false,
                false);
        return new Trial(FOUR_NODES, 1, count, false, Optional.empty(), Optional.empty(), Optional.empty());
    }

    @Test
    void takesNoUncountedRunForAFailedElection() {
        Trial agreed = trial(4, Optional.of(1.0), Optional.empty());
        Trial uncounted = trial(3, Optional.of(1.0), Optional.empty());
        Trial neverAgreed = trial(4, Optional.empty(), Optional.of("no leader"));
        Trial agreedBriefly = trial(4, Optional.of(1.0), Optional.of("two leaders"));

        assertEquals(0, new CostRow(FOUR_NODES, List.of(agreed, uncounted)).unfinished());
        assertEquals(2, new CostRow(FOUR_NODES, List.of(agreed, neverAgreed, agreedBriefly)).unfinished());
    }
}
