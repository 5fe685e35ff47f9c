package dsim.algorithms.gossip.study;

import static com.google.common.collect.ImmutableList.toImmutableList;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import dsim.reports.stats.Bootstrap;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The vote of the overlays. Each letter stands for one overlay: y passes the test, r is rejected, and s has a short
/// tail. A capital letter means that all its degrees together are exponential.
class ConclusionTest {

    private static final Tally LONG_TAIL = falling(1000);
    private static final Tally SHORT_TAIL = falling(20);

    /// The number of peers with degree k falls like k to the power of −3.
    private static Tally falling(int leaves) {
        Map<Double, Long> peers = new TreeMap<>();
        for (double k = 1; leaves / (k * k * k) >= 0.5; k++) {
            peers.put(k, Math.round(leaves / (k * k * k)));
        }
        return Tally.ofCounts(peers);
    }

    @ParameterizedTest
    @CsvSource({
        "rryyy, r, POWER_LAW, 3/5",
        "yyrrr, y, REJECTED, 2/5",
        "yyrr, y, POWER_LAW, 2/4",
        "yyrr, r, REJECTED, 2/4",
        "SSRrr, r, EXPONENTIAL, 0/5",
        "SSrr, r, REJECTED, 0/4",
        "SSrrr, r, REJECTED, 0/5",
        "YYYRR, Y, POWER_LAW, 3/5",
        "R, R, REJECTED, 0/1",
        "sssss, s, TOO_SMALL,"
    })
    void isTheMostFrequentConclusion(String voters, char middle, Conclusion expected, String passed) {
        QuotedAlpha alpha = quoted(voters, middle, OptionalDouble.empty(), Optional.empty());

        assertEquals(expected, alpha.conclusion());
        assertEquals(Optional.ofNullable(passed), alpha.evidence().passed("/"));
    }

    @Test
    void isNeverExponentialWhereTheoryHasAPowerLaw() {
        QuotedAlpha alpha = quoted("RRRRR", 'R', OptionalDouble.of(3), Optional.empty());

        assertEquals(Conclusion.APPROXIMATE, alpha.conclusion());
    }

    @ParameterizedTest
    @CsvSource({
        "LINEAR, rrrrr, IF_LINEAR,",
        "SMALL_OVERLAYS, rrrrr, SMALL_OVERLAYS,",
        "SMALL_OVERLAYS, yyyyy, SMALL_OVERLAYS,",
        "NONE, sssss, NO_PREFERENCE,",
        "NONE, yyyyy, POWER_LAW, 5/5",
        "GROWING, yyyyy, GROWING,",
        "HUBS, yyyyy, HUBS,",
        "BENT, yyyyy, BENT,",
        "BENT, rrrrr, REJECTED, 0/5",
        "TOO_FEW, yyyyy, POWER_LAW, 5/5",
        "TOO_FEW, rrrrr, REJECTED, 0/5"
    })
    void weighsTheChoicesAgainstTheVote(Preference.Kind kind, String voters, Conclusion expected, String passed) {
        Choices choices = SimulatedRule.BY_DEGREE.choices(5, 50, new Random(1));
        Preference preference = new Preference(kind, choices, Optional.of(new ChoiceFit(choices)));

        QuotedAlpha alpha = quoted(voters, voters.charAt(0), OptionalDouble.empty(), Optional.of(preference));

        assertEquals(expected, alpha.conclusion());
        assertEquals(Optional.ofNullable(passed), alpha.evidence().passed("/"));
    }

    @ParameterizedTest
    @CsvSource({
        "LINEAR, sssss, AT_MOST",
        "SMALL_OVERLAYS, sssss, SMALL_OVERLAYS",
        "NONE, sssss, DRAWN_LINKS",
        "NONE, yyyyy, POWER_LAW",
        "TOO_FEW, rrrrr, DRAWN_LINKS",
        "GROWING, sssss, GROWING"
    })
    @Tag("proof")
    void allowsForAPowerLawInTheNumbersOfLinks(Preference.Kind kind, String voters, Conclusion expected) {
        Choices choices = SimulatedRule.BY_DEGREE_PARETO_LINKS.choices(5, 50, new Random(1));
        Preference preference = new Preference(kind, choices, Optional.of(new ChoiceFit(choices)));

        QuotedAlpha alpha = quoted(voters, voters.charAt(0), OptionalDouble.empty(), Optional.of(preference));

        assertEquals(expected, alpha.conclusion());
    }

    /// The fit of the degrees gives α = 3.00. A reader would take that number for a "yes".
    @ParameterizedTest
    @CsvSource({
        "TOO_FEW, yyyyy, builds a power law, true",
        "TOO_FEW, rrrrr, shows no power law, false",
        "TOO_FEW, sssss, a test needs, true",
        "NONE, sssss, shows no power law, false",
        "HUBS, yyyyy, shows no power law, false",
        "GROWING, yyyyy, shows no power law, false",
        "SMALL_OVERLAYS, rrrrr, proves no power law, true",
        "BENT, yyyyy, remains open, true",
        "MAYBE_BENT, yyyyy, may or may not, false",
        "WEAK, yyyyy, may or may not, false"
    })
    void decidesTheAnswerAndWhetherItShowsTheFit(
            Preference.Kind kind, String voters, String verdict, boolean showsFit) {
        Choices choices = SimulatedRule.BY_DEGREE.choices(5, 50, new Random(1));
        Preference preference = new Preference(kind, choices, Optional.of(new ChoiceFit(choices)));

        List<String> answer = AlphaAnswer.ofOwnOverlay(
                quoted(voters, voters.charAt(0), OptionalDouble.empty(), Optional.of(preference)));

        assertTrue(answer.getFirst().contains(verdict), answer.getFirst());
        assertEquals(showsFit, String.join(" ", answer).contains("α = 3"), answer.toString());
    }

    /// Barabási and Albert's rule has α = 3.
    @ParameterizedTest
    @CsvSource({"false, IF_LINEAR", "true, POWER_LAW"})
    void onlyTheRulesOfDsimGetAYesWithoutACondition(boolean hasTheory, Conclusion expected) {
        Choices choices = SimulatedRule.BY_DEGREE.choices(10, 500, new Random(1));
        QuotedAlpha alpha = quoted(
                "rrrrr",
                'r',
                hasTheory ? OptionalDouble.of(3) : OptionalDouble.empty(),
                Preference.of(choices, hasTheory));

        String answer = String.join(" ", AlphaAnswer.ofOwnOverlay(alpha));

        Matcher law = Pattern.compile("has a power law with α = ([0-9.]*[0-9])").matcher(answer);
        assertTrue(law.find(), answer);
        assertEquals(3, Double.parseDouble(law.group(1)), 0.2);
        assertEquals(expected, alpha.conclusion());
        assertEquals(!hasTheory, answer.contains("If it stays linear"), answer);
    }

    @Test
    void namesMissingLinksBeforeEqualDegrees() {
        PowerLawStudy.Plan plan = PowerLawStudy.Plan.discrete(0, Seed.of(1));
        OverlayFits fits =
                OverlayFits.of(List.of(Tally.of(new int[] {0, 0, 0, 1, 1})), OverlayFits.Shape.OPEN, plan, true);

        assertEquals(Conclusion.EQUAL, new Evidence(fits, OptionalDouble.empty(), Optional.empty()).conclusion());
        assertEquals(
                Conclusion.UNLINKED,
                new Evidence(fits.unlinked(), OptionalDouble.empty(), Optional.empty()).conclusion());
    }

    private static QuotedAlpha quoted(
            String voters, char middle, OptionalDouble theory, Optional<Preference> preference) {
        MedianAlpha alpha = new MedianAlpha(
                ImmutableList.of(),
                new Exponent(3, Optional.empty()),
                Optional.empty(),
                overlay(middle),
                voters.chars().mapToObj(ConclusionTest::overlay).collect(toImmutableList()),
                /* areTailsTooShort= */ false);
        OverlayFits fits = new OverlayFits(
                voters.length(),
                OverlayFits.Shape.OPEN,
                LONG_TAIL,
                Optional.of(alpha.middle().study()),
                ImmutableList.of(),
                Optional.of(alpha));
        return new QuotedAlpha("overlays", fits, false, theory, preference);
    }

    private static TestedOverlay overlay(int letter) {
        int kind = Character.toLowerCase(letter);
        Tally degrees = kind == 's' ? SHORT_TAIL : LONG_TAIL;
        Bootstrap test = new Bootstrap(kind == 'r' ? 0 : 0.5, 100, Optional.empty());
        PowerLawStudy study =
                PowerLawStudy.of(degrees, PowerLawFit.from(Scale.DISCRETE, degrees, 1), Optional.of(test));
        return new TestedOverlay(degrees, study, Character.isUpperCase(letter));
    }
}
