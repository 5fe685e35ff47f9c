package dsim.algorithms.gossip.study;

import dsim.reports.stats.Bootstrap;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.IntStream;

/// One overlay with its discrete fit, and with the test of that fit unless the tail is too short.
///
/// @param isExponential whether an exponential law fits the degrees reliably better than a power law
record TestedOverlay(Tally degrees, PowerLawStudy study, boolean isExponential) {

    /// The tail alone is mostly too short to show an exponential law, so this compares all degrees. But a single peer
    /// with fewer links than the others spoils that fit of the power law. So the result must also hold from the most
    /// frequent degree up.
    static TestedOverlay of(Tally degrees, PowerLawStudy study) {
        return new TestedOverlay(
                degrees, study, study.whole().exponential().favoursAlternative() && isExponentialFromMode(degrees));
    }

    private static boolean isExponentialFromMode(Tally degrees) {
        int mode = IntStream.range(degrees.indexOf(1), degrees.distinct() - 1) // a fit needs two different degrees
                .boxed()
                .max(Comparator.comparingLong(degrees::count))
                .orElseThrow();
        PowerLawFit fromMode = PowerLawFit.from(Scale.DISCRETE, degrees, degrees.value(mode));
        return PowerLawStudy.of(degrees, fromMode, Optional.empty())
                .tail()
                .exponential()
                .favoursAlternative();
    }

    /// Empty if the test was skipped, or if the tail is too short for the test to mean anything.
    Optional<Bootstrap> test() {
        return study.finding() == PowerLawStudy.Finding.NOT_ENOUGH_DATA ? Optional.empty() : study.bootstrap();
    }
}
