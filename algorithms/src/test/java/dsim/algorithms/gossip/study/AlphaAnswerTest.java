package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.gossip.protocol.Attachment;
import dsim.random.Seed;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.Tally;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The numbers that the answer of `measure alpha` quotes for overlays with given degrees.
class AlphaAnswerTest {

    private static final Pattern DECIMAL = Pattern.compile("[0-9]+\\.[0-9]+");

    /// Most peers have 2 links, and all others have 3, 4 or 20. No power law has such a gap.
    private static final Tally GAPPED = Tally.ofCounts(Map.of(2.0, 730L, 3.0, 70L, 4.0, 70L, 20.0, 130L));

    private static final Tally FOUR_PEERS = Tally.of(new int[] {1, 2, 2, 3});

    private static AlphaReport report(
            Attachment.Rule rule, OverlayFits.Shape shape, Tally degrees, Optional<Preference> preference) {
        return new AlphaReport(ImmutableList.of(fit(new Attachment(rule, 2, 0, 4), shape, degrees, preference)));
    }

    private static DegreeFit fit(
            Attachment rule, OverlayFits.Shape shape, Tally degrees, Optional<Preference> preference) {
        OverlayFits fits = OverlayFits.of(List.of(degrees), shape, PowerLawStudy.Plan.discrete(20, Seed.of(1)), true);
        return new DegreeFit(new AttachmentTheory(rule), (int) degrees.n(), false, fits, preference);
    }

    private static AlphaReport preferential(Tally degrees, Optional<Preference> preference) {
        return report(Attachment.Rule.PREFERENTIAL, OverlayFits.Shape.OPEN, degrees, preference);
    }

    private static String answer(AlphaReport report) {
        return String.join(" ", AlphaAnswer.of(report, false).sentences());
    }

    private static List<Double> decimalsIn(String text) {
        return DECIMAL.matcher(text)
                .results()
                .map(MatchResult::group)
                .map(Double::valueOf)
                .toList();
    }

    /// The usual fit takes the degrees 2, 2 and 3, so α = 1 + 3 / ln(3/2) = 8.40. The lab claims 4.8.
    @Test
    void putsTheMeasuredAlphaOfTheTopHalfAfterTheClaim() {
        AlphaReport report = report(Attachment.Rule.TOP_HALF, OverlayFits.Shape.EVEN, FOUR_PEERS, Optional.empty());

        assertEquals(List.of(4.8, 8.40), decimalsIn(answer(report)));
    }

    /// The top half of 40 peers has each degree from 1 to 39, and the degree 20 twice. That is no power law.
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void refutesTheClaimForEvenlySpreadDegrees(boolean hasDefaultRules) {
        Tally degrees = Tally.of(
                IntStream.concat(IntStream.range(1, 40), IntStream.of(20)).toArray());
        AlphaReport report = report(Attachment.Rule.TOP_HALF, OverlayFits.Shape.EVEN, degrees, Optional.empty());

        String answer = String.join(" ", AlphaAnswer.of(report, hasDefaultRules).sentences());

        assertTrue(answer.contains("between 2 and 3 does not hold"), answer);
    }

    @Test
    void quotesARuleOnlyIfItHasAnAlpha() {
        String tooSmall = answer(preferential(FOUR_PEERS, Optional.empty()));
        String fitted = answer(preferential(GAPPED, Optional.empty()));

        assertTrue(tooSmall.startsWith("No overlay clearly follows a power law"), tooSmall);
        assertFalse(decimalsIn(fitted).isEmpty(), fitted);
    }

    /// Barabási and Albert's rule has α = 3.
    @Test
    void quotesTheExactLawEvenIfTheDegreesHaveNoFit() {
        Choices choices = SimulatedRule.BY_DEGREE.choices(10, 500, new Random(1));

        String answer = answer(preferential(FOUR_PEERS, Preference.of(choices, /* isLinear= */ true)));

        assertEquals(3, decimalsIn(answer).getFirst(), 0.2);
    }

    /// In Barabási and Albert's law for 2 links, a share of 6 / (k (k + 1)) has k links or more. The overlay differs
    /// most at k = 3, where its share is 0.27 instead of 0.5.
    @Test
    void statesTheDistanceFromTheExactDistributionIfTheTestRejectsThePowerLaw() {
        List<String> remarks =
                AlphaAnswer.remarks(preferential(GAPPED, Optional.empty())).paragraphs();

        assertEquals(List.of(0.23), decimalsIn(String.join(" ", remarks)));
        assertEquals(
                List.of(),
                AlphaAnswer.remarks(preferential(FOUR_PEERS, Optional.empty())).paragraphs());
    }

    /// With m links and the weight k + a, theory has α = 3 + a/m.
    @ParameterizedTest
    @CsvSource({"2, 2.5", "4, 2.75"})
    void recommendsTheWeightThatGivesAnAlphaBelowThree(int links, double alpha) {
        Attachment topHalf = new Attachment(Attachment.Rule.TOP_HALF, links, 0, 4);
        Attachment minusOne = new Attachment(Attachment.Rule.PREFERENTIAL, links, -1, 4);
        AlphaReport report = new AlphaReport(ImmutableList.of(
                fit(topHalf, OverlayFits.Shape.EVEN, FOUR_PEERS, Optional.empty()),
                fit(minusOne, OverlayFits.Shape.OPEN, FOUR_PEERS, Optional.empty())));

        List<String> sentences = AlphaAnswer.of(report, true).sentences();

        assertEquals(List.of(alpha), decimalsIn(sentences.getLast()));
    }

    @Test
    void saysWhichWeightItsAlphaBelongsTo() {
        Attachment rule = new Attachment(Attachment.Rule.PREFERENTIAL, 2, 1.5, 4);
        DegreeFit fit = fit(rule, OverlayFits.Shape.OPEN, GAPPED, Optional.empty());

        List<Double> quoted = decimalsIn(answer(new AlphaReport(ImmutableList.of(fit))));

        assertEquals(1.5, quoted.getFirst());
        assertEquals(3 + 1.5 / 2, quoted.getLast());
    }

    /// The claim is about 20 or more peers with two links each. The usual fit gives 1 + n / (n/2 ln(4/2)) = 3.89.
    @ParameterizedTest
    @CsvSource({
        "CAPPED_RANDOM, 2, 20, true",
        "CAPPED_RANDOM, 2, 18, false",
        "CAPPED_RANDOM, 3, 20, false",
        "UNIFORM, 2, 20, false"
    })
    void tracesTheClaimOnlyToCappedOverlaysOfItsSize(Attachment.Rule rule, int links, long peers, boolean isOrigin) {
        Tally degrees = Tally.ofCounts(Map.of(2.0, peers / 2, 4.0, peers / 2));
        DegreeFit fit = fit(new Attachment(rule, links, 0, 4), OverlayFits.Shape.CAPPED, degrees, Optional.empty());

        String origin = AlphaAnswer.originOfTheClaim(List.of(fit)).orElse("");

        assertEquals(isOrigin ? List.of(3.89) : List.of(), decimalsIn(origin));
    }
}
