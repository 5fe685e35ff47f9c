package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.random.Seed;
import dsim.reports.stats.PowerLawStudy.Finding;
import dsim.reports.stats.PowerLawStudy.Plan;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class PowerLawStudyTest {

    private static final Plan PLAN = plan(OptionalDouble.empty(), 100);

    private static Plan plan(OptionalDouble xMin, int samples) {
        return new Plan(Scale.DISCRETE, xMin, samples, Seed.of(1), 2);
    }

    private static Plan from(double xMin) {
        return plan(OptionalDouble.of(xMin), 100);
    }

    @Test
    void findsAPowerLawInPreferentialAttachment() {
        int called = 0;
        for (int seed = 1; seed <= 10; seed++) {
            Tally degrees = Tally.of(Samples.grownDegrees(Samples.rng(seed), 1000, 4, true));

            PowerLawStudy study = PowerLawStudy.of(degrees, PLAN);

            called += study.finding() == Finding.POWER_LAW ? 1 : 0;
            assertEquals(study.finding() == Finding.POWER_LAW, study.verdict().contains("power law"), study.verdict());
        }
        // The degrees are a power law in their tail only: some graphs are rejected, as they should be.
        assertTrue(called >= 7, called + " of 10 called a power law");
    }

    @Tag("proof")
    @Test
    void findsNoPowerLawInUniformAttachment() {
        for (int nodes : new int[] {100, 1000, 5000}) {
            for (int seed = 1; seed <= 10; seed++) {
                Tally degrees = Tally.of(Samples.grownDegrees(Samples.rng(seed), nodes, 2, false));

                for (Plan plan : new Plan[] {PLAN, from(2), from(5)}) {
                    String verdict = PowerLawStudy.of(degrees, plan).verdict();

                    assertFalse(verdict.contains("power law"), verdict);
                }
            }
        }
    }

    @Test
    void rejectsAPowerLawDespiteAnExponentBetween2And3() {
        Tally degrees = Tally.of(Samples.grownDegrees(Samples.rng(1), 5000, 2, false));

        PowerLawStudy study = PowerLawStudy.of(degrees, from(2));

        assertEquals(2.28, study.fit().alpha(), 0.02);
        assertEquals(Finding.REJECTED, study.finding());
        assertTrue(study.verdict()
                .startsWith("rejected: samples of the fitted law lie closer to it than the data do, 5000 of 5000 values"
                        + " from x_min = 2 up (p < 0.01); over all values an exponential does better (z = -"));
    }

    @Test
    @Tag("proof")
    void findsNoPowerLawInTheHalfGraph() {
        for (int nodes : new int[] {10, 200, 1000}) {
            Tally degrees = Tally.of(Degrees.halfGraph(nodes, true));

            for (Plan plan : new Plan[] {PLAN, from(1)}) {
                assertFalse(PowerLawStudy.of(degrees, plan).verdict().contains("power law"));
            }
        }
    }

    @Test
    void reportsInsufficientData() {
        PowerLawStudy study = PowerLawStudy.of(Tally.of(1, 1, 1, 2, 2, 3, 9), from(1));

        assertEquals(Finding.NOT_ENOUGH_DATA, study.finding());
        assertEquals("not enough data: 7 of 7 values from x_min = 1 up, and it takes 50", study.verdict());
    }

    @Test
    void isUndecidedIfAnExponentialFitsAsWell() {
        PowerLawStudy study = PowerLawStudy.of(Samples.published("celegans-in-degrees.txt"), PLAN);

        assertEquals(Finding.UNDECIDED, study.finding());
        assertEquals(
                "undecided: an exponential does as well, 80 of 297 values from x_min = 10 up (z = 1.0, p = 0.303);"
                        + " over all values an exponential does better (z = -8.9, p < 0.001)",
                study.verdict());
    }

    @Test
    void isUndecidedIfALogNormalFitsBetter() {
        Tally tally = Tally.of(Samples.logNormal(Samples.rng(9), 4, 2, 20_000));

        PowerLawStudy study = PowerLawStudy.of(tally, from(20).withSamples(0));

        assertEquals(Finding.UNDECIDED, study.finding());
        assertTrue(study.verdict().startsWith("undecided: a log-normal does better, "), study.verdict());
    }

    @Test
    void isUntestedWithoutABootstrap() {
        PowerLaw law = new PowerLaw(Scale.DISCRETE, 2.5, 1);
        Tally tally = Tally.of(Samples.ofPowerLaw(Samples.rng(1), law, 5000));

        PowerLawStudy untested = PowerLawStudy.of(tally, PLAN.withSamples(0));
        PowerLawStudy tested = PowerLawStudy.of(tally, PLAN);

        assertEquals("untested: a test of the fit needs a bootstrap of 10 samples or more", untested.verdict());
        assertTrue(tested.verdict().startsWith("power law with exponent 2."), tested.verdict());
    }

    @Test
    void hasTheContinuousEstimate() {
        PowerLawStudy study = PowerLawStudy.of(Tally.of(2, 2, 2, 3, 4, 8), from(2));

        // 1 + 6 / (ln(3/2) + ln 2 + ln 4)
        assertEquals(1 + 6 / StrictMath.log(12), study.continuousAlpha(), 1e-12);
        assertTrue(study.fit().alpha() < study.continuousAlpha());
    }

    @Test
    @Tag("proof")
    void supportsAMillionDegrees() {
        PowerLaw law = new PowerLaw(Scale.DISCRETE, 2.1, 1);
        Tally tally = Tally.of(Samples.ofPowerLaw(Samples.rng(2), law, 1_000_000));

        PowerLawStudy study = PowerLawStudy.of(tally, PLAN.withSamples(20));

        assertEquals(2.1, study.fit().alpha(), 4 * study.fit().standardError());
        assertEquals(1_000_000, study.fit().n());
    }
}
