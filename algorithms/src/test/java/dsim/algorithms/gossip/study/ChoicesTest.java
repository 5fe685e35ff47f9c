package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.gossip.study.Preference.Kind;
import dsim.reports.stats.Interval;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// What the numbers of links say, and what one study of each rule concludes. [PreferenceLawTest] has the rates.
class ChoicesTest {

    /// The first third of the newcomers does not count.
    @ParameterizedTest
    @CsvSource({
        "9 1 2 2 2 2, 2, false, false",
        "0 1 1 2 3 2, 2, true, false",
        "0 1 1 1 5 1, 2, true, true",
        "0 1 5 1 1 1, 2, true, true",
        "0 1 1 1 2 4, 2, true, false",
        "0 1 3 3 3 4, 3.25, true, true",
        "0 1 30 30 30 90, 45, true, true",
        "0 1 40 40 50 50, 45, false, false"
    })
    void describesTheNumbersOfLinks(String links, double mean, boolean doVary, boolean haveTail) {
        Choices choices = withLinks(links, 1);

        assertEquals(mean, choices.linksPerPeer(), 1e-12);
        assertEquals(doVary, choices.doLinksVary());
        assertEquals(haveTail, choices.haveLinksATail());
    }

    /// The growth must exceed 30 %, and three standard errors.
    @ParameterizedTest
    @CsvSource({
        "0 1 2 10 10 10 14 14 14, 1, true",
        "0 1 2 10 10 10 13 13 13, 1, false",
        "0 1 2 1 2 3 2 3 4, 5, true",
        "0 1 2 1 2 3 2 3 4, 3, false",
        "0 1 2 2 4 4, 9, false"
    })
    void findsOnlyAClearGrowth(String links, int overlays, boolean expected) {
        assertEquals(expected, withLinks(links, overlays).doLinksGrow());
    }

    @ParameterizedTest
    @CsvSource({
        "BY_DEGREE, 2, 100, LINEAR",
        "BY_DEGREE, 5, 90, LINEAR",
        "BY_DEGREE, 5, 50, SMALL_OVERLAYS",
        "BY_DEGREE, 2, 10, TOO_FEW",
        "BY_RECEIVED_LINKS, 5, 100, LINEAR",
        "UNIFORM, 5, 100, NONE",
        "UNIFORM, 5, 50, SMALL_OVERLAYS",
        "BY_STALE_DEGREE, 5, 100, NONE",
        "TOP_HALF, 2, 20, GROWING",
        "FIRST_THREE, 2, 50, HUBS",
        "BY_SQUARED_DEGREE, 5, 50, HUBS",
        "BY_DEGREE_UP_TO_TEN, 5, 50, BENT",
        "TWO_OF_THE_TOP_HALF, 5, 50, BENT"
    })
    void showTheKindOfTheirRule(SimulatedRule rule, int overlays, int peers, Kind expected) {
        Preference found = Preference.of(rule.choices(overlays, peers, new Random(1)), false)
                .orElseThrow();

        assertEquals(expected, found.kind());
        assertEquals(
                expected == Kind.TOO_FEW || expected == Kind.SMALL_OVERLAYS,
                found.shortfall().isPresent());
    }

    /// The first peers have made fewer links, so this rule favours them for ever, and they get the highest degrees.
    @Test
    void aFixedWeightOfTheFirstPeersIsNoPreference() {
        Random random = new Random(1);

        for (int study = 0; study < 10; study++) {
            Choices choices = SimulatedRule.AGAINST_STALE_DEGREE.choices(5, 100, random);

            assertEquals(
                    Optional.empty(), Preference.of(choices, false).flatMap(Preference::exactLaw), "study " + study);
        }
    }

    @Test
    void giveTheAlphaOfBarabasiAndAlbert() {
        Choices choices = SimulatedRule.BY_DEGREE.choices(10, 100, new Random(1));

        Exponent law =
                Preference.of(choices, false).flatMap(Preference::exactLaw).orElseThrow();

        assertTrue(2.7 < law.low() && law.low() < 3 && 3 < law.high() && law.high() < 3.3, law.text());
    }

    @Test
    void theirShortfallMakesTheIntervalNarrowEnough() {
        Random random = new Random(1);
        Preference few = Preference.of(SimulatedRule.BY_DEGREE.choices(3, 25, random), false)
                .orElseThrow();

        Choices more = SimulatedRule.BY_DEGREE.choices(
                (int) Math.ceil(3 * few.shortfall().orElseThrow()), 25, random);

        Interval t = new ChoiceFit(more.pooled()).interval();
        assertEquals(0.12, t.high() - t.low(), 0.03);
    }

    @Test
    void overlappingJoinsCannotShowThatThereIsNoPreference() {
        Choices choices = SimulatedRule.UNIFORM.choices(5, 100, new Random(1));

        choices.addNewcomer(0, 100, 600, 600);

        assertEquals(Kind.TOO_FEW, Preference.of(choices, false).orElseThrow().kind());
    }

    private static Choices withLinks(String links, int overlays) {
        int[] numbers =
                Stream.of(links.split(" ", -1)).mapToInt(Integer::parseInt).toArray();
        Choices overlay = new Choices();
        for (int position = 0; position < numbers.length; position++) {
            overlay.addNewcomer(position, numbers.length, numbers[position], 0);
        }
        overlay.addOverlay();
        Choices all = new Choices();
        for (int i = 0; i < overlays; i++) {
            all.addAll(overlay);
        }
        return all;
    }
}
