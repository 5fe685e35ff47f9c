package dsim.reports.stats;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.reports.stats.PowerLawStudy.Finding;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// With n samples, a true power law gets p = 0 once in n + 1 tests. So a test at the level 0.1 needs ten samples.
class FewSamplesTest {

    @ParameterizedTest
    @CsvSource({"1, 0, UNTESTED", "1, 1, UNTESTED", "9, 0, UNTESTED", "10, 0, REJECTED", "10, 0.1, POWER_LAW"})
    void decidesOnlyWithTenSamples(int samples, double p, Finding expected) {
        Tally degrees = Tally.of(Samples.grownDegrees(Samples.rng(1), 20_000, 2, /* byPreference= */ true));
        PowerLawFit fit = PowerLawFit.of(Scale.DISCRETE, degrees);

        PowerLawStudy study = PowerLawStudy.of(degrees, fit, Optional.of(new Bootstrap(p, samples, Optional.empty())));

        assertEquals(expected, study.finding());
    }
}
