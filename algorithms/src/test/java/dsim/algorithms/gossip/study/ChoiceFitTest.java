package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.math.StatsAccumulator;
import dsim.algorithms.gossip.study.Choices.Degree;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Compares the fit with a slow likelihood that visits every peer at every choice.
class ChoiceFitTest {

    private static final int PEERS = 150;

    private int[][] neighbours = new int[0][];
    private Choices choices = new Choices();

    private void grow(SimulatedRule rule) {
        neighbours = rule.grow(PEERS, new Random(1));
        choices = rule.choices(1, PEERS, new Random(1));
    }

    @ParameterizedTest
    @CsvSource({"BY_DEGREE_VARYING_LINKS", "BY_RECEIVED_LINKS", "BY_STALE_DEGREE"})
    void findsTheMostLikelySlopeAndItsInterval(SimulatedRule rule) {
        grow(rule);
        ChoiceWeights weights = new ChoiceWeights(choices);

        ChoiceFit fit = new ChoiceFit(choices);

        double best = logLikelihood(fit.t(), weights.offsets(fit.t()));
        assertEquals(best, weights.logLikelihood(fit.t()), 0.1);
        for (double t : new double[] {fit.t() - 0.02, fit.t() + 0.02}) {
            assertTrue(logLikelihood(t, weights.offsets(t)) < best, "t = " + t);
        }
        for (double end : new double[] {fit.interval().low(), fit.interval().high()}) {
            assertEquals(best - 3.84 / 2, logLikelihood(end, weights.offsets(end)), 0.1);
        }
    }

    @ParameterizedTest
    @CsvSource({"BY_RECEIVED_LINKS, 0.6", "BY_STALE_DEGREE, 0.1", "BY_STALE_DEGREE, -0.1"})
    void findsTheMostLikelyOffsetsWhoseMeanIsZero(SimulatedRule rule, double t) {
        grow(rule);

        double[] offsets = new ChoiceWeights(choices).offsets(t);

        assertEquals(
                0,
                IntStream.range(PEERS / 3, PEERS)
                        .mapToDouble(peer -> offsets[neighbours[peer].length])
                        .sum(),
                1e-6);
        for (int own = 2; own <= 4; own++) {
            for (double step : new double[] {-0.3, 0.3}) {
                double[] other = offsets.clone();
                other[1] += step / choices.newcomersWith(1);
                other[own] -= step / choices.newcomersWith(own);
                assertTrue(logLikelihood(t, other) < logLikelihood(t, offsets), own + " links, step " + step);
            }
        }
    }

    /// The weight m + t(k − 2m) is zero for the fewest links at the largest t, and for the most links at the smallest
    /// t.
    @Test
    void allowsNoNegativeWeight() {
        grow(SimulatedRule.BY_DEGREE_THREE_LINKS);
        int most = choices.degrees().stream()
                .mapToInt(degree -> degree.links)
                .max()
                .orElseThrow();

        ChoiceWeights weights = new ChoiceWeights(choices.pooled());

        assertEquals(3.0 / (6 - choices.degrees().getFirst().links), weights.tMax(), 1e-12);
        assertEquals(-3.0 / (most - 6), weights.tMin(), 1e-12);
    }

    /// Among the peers with at least k links, Barabási and Albert's law gives k/(k + 2) of them more links.
    @Test
    void predictsTheDegreesOfTheory() {
        ChoiceFit fit = new ChoiceFit(
                SimulatedRule.BY_DEGREE.choices(10, 200, new Random(1)).pooled());

        assertEquals(2 / 4.0, fit.shareAbove(2), 0.02);
        assertEquals(8 / 10.0, fit.shareAbove(8), 0.02);
    }

    @ParameterizedTest
    @CsvSource({"BY_RECEIVED_LINKS", "BY_STALE_DEGREE", "BY_DEGREE_VARYING_LINKS"})
    void expectsAsManyChoicesAsWereMade(SimulatedRule rule) {
        grow(rule);
        ChoiceFit fit = new ChoiceFit(choices);

        double expected = choices.degrees().stream().mapToDouble(fit::expected).sum();

        assertEquals(1, expected / choices.count(), 0.01);
    }

    @Test
    void bothTestsOfTheStraightLineAreStandardNormalForALinearRule() {
        Random random = new Random(1);
        StatsAccumulator bends = new StatsAccumulator();
        StatsAccumulator misfits = new StatsAccumulator();

        for (int study = 0; study < 60; study++) {
            ChoiceFit fit =
                    new ChoiceFit(SimulatedRule.BY_DEGREE.choices(5, 50, random).pooled());
            bends.add(fit.bend());
            misfits.add(fit.misfit());
        }

        for (StatsAccumulator z : new StatsAccumulator[] {bends, misfits}) {
            assertEquals(0, z.mean(), 0.4);
            assertEquals(1, z.sampleStandardDeviation(), 0.3);
        }
    }

    @ParameterizedTest
    @CsvSource({"BY_SQUARED_DEGREE, 1", "BY_DEGREE_UP_TO_TEN, -1"})
    void theBendHasTheSignOfTheCurvature(SimulatedRule rule, int sign) {
        ChoiceFit fit = new ChoiceFit(rule.choices(10, 50, new Random(1)).pooled());

        assertTrue(sign * fit.bend() > 3, "z = " + fit.bend());
    }

    @Test
    void withoutOffsetsTheMeanWeightOnOfferIsTheWeightOfTheMeanDegree() {
        grow(SimulatedRule.BY_DEGREE);
        ChoiceWeights weights = new ChoiceWeights(choices.pooled());

        DoubleUnaryOperator rivals = weights.rivals(0.4, weights.offsets(0.4));

        assertEquals(2 + 0.4 * (10 - 4), rivals.applyAsDouble(10), 1e-9);
    }

    @ParameterizedTest
    @CsvSource({"0.45, false", "0.001, true"})
    void needsASlopeOnlyIfItExplainsClearlyMore(double t, boolean expected) {
        grow(SimulatedRule.BY_DEGREE);

        assertEquals(expected, new ChoiceWeights(choices).canDoWithout(t));
    }

    @Test
    void groupsWholeDegreesInRisingOrderWithEnoughChoices() {
        grow(SimulatedRule.BY_RECEIVED_LINKS);
        ChoiceFit fit = new ChoiceFit(choices);
        double enough = Math.max(15, choices.count() / 30.0);

        int previous = 0;
        for (List<Degree> group : fit.groups()) {
            assertTrue(group.getFirst().links > previous, "after degree " + previous);
            assertTrue(ChoiceFit.sum(group, fit::expected) >= enough / 2, "after degree " + previous);
            previous = group.getLast().links;
        }
        assertTrue(fit.groups().size() > 5);
    }

    /// Efron's likelihood, relative to blind choices.
    private double logLikelihood(double t, double[] offsets) {
        double m = choices.linksPerPeer();
        int[] degrees = new int[PEERS];
        double sum = 0;
        for (int newcomer = 0; newcomer < PEERS; newcomer++) {
            double[] weights = new double[newcomer];
            Arrays.setAll(weights, peer -> m + t * (degrees[peer] - 2 * m) + offsets[neighbours[peer].length]);
            int[] chosen = neighbours[newcomer];
            double ofChosen =
                    Arrays.stream(chosen).mapToDouble(peer -> weights[peer]).sum();
            for (int turn = 0; turn < chosen.length && chosen.length < newcomer; turn++) {
                double onOffer = Arrays.stream(weights).sum() - ofChosen * turn / chosen.length;
                sum += Math.log(weights[chosen[turn]] / onOffer * (newcomer - turn));
            }
            degrees[newcomer] = chosen.length;
            Arrays.stream(chosen).forEach(peer -> degrees[peer]++);
        }
        return sum;
    }
}
