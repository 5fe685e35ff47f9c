package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.random.Rng;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

class StopRuleTest {

    /** The half-width of the 95 % interval is 2.262 / sqrt 10 standard deviations, by the table of t. */
    private static final double[] RUNS = {9, 11, 9, 11, 9, 11, 9, 11, 9, 11};

    @Test
    void stopsWhenTheIntervalIsNarrow() {
        assertFalse(isEnough(new StopRule(0.75, false, 1000), Summary.of(RUNS), MeanInterval.Kind.AMOUNT));
        assertTrue(isEnough(new StopRule(0.76, false, 1000), Summary.of(RUNS), MeanInterval.Kind.AMOUNT));
    }

    @Test
    void comparesRelativeWidthsWithTheMean() {
        assertFalse(isEnough(new StopRule(0.075, true, 1000), Summary.of(RUNS), MeanInterval.Kind.AMOUNT));
        assertTrue(isEnough(new StopRule(0.076, true, 1000), Summary.of(RUNS), MeanInterval.Kind.AMOUNT));
    }

    @Test
    void limitsTheNumberOfRuns() {
        double[] wild = {0, 1e6, -1e6, 0, 1e6, -1e6, 3, 0, 0, 0, 0, 0};

        assertFalse(isEnough(new StopRule(1, false, 12), Summary.of(new double[9]), MeanInterval.Kind.AMOUNT));
        assertFalse(
                isEnough(new StopRule(1, false, 12), Summary.of(Arrays.copyOf(wild, 11)), MeanInterval.Kind.AMOUNT));
        assertTrue(isEnough(new StopRule(1, false, 12), Summary.of(wild), MeanInterval.Kind.AMOUNT));
    }

    @Test
    void needsTheExpectedNumberOfRuns() {
        StopRule rule = new StopRule(0.1, false, 1000);
        Rng rng = Samples.rng(4);
        double[] runs = new double[1000];
        int n = 0;
        do {
            runs[n] = rng.gaussian();
            n++;
        } while (n < 2 || !isEnough(rule, Summary.of(Arrays.copyOf(runs, n)), MeanInterval.Kind.AMOUNT));

        // (1.96 / 0.1)^2 = 384
        assertEquals(384, n, 80);
    }

    /** Whether a sweep stops after these values of a kind of metric. */
    static boolean isEnough(StopRule rule, Summary runs, MeanInterval.Kind kind) {
        return rule.stopsAfter(runs.n(), MeanInterval.of(runs, kind));
    }
}
