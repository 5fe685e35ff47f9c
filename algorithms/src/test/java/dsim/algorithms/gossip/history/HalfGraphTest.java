package dsim.algorithms.gossip.history;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.algorithms.gossip.protocol.Attachment.Rule;
import dsim.algorithms.gossip.report.GossipAnswer;
import dsim.document.Numbers;
import dsim.random.Seed;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * "Connect to the top n/2" builds the half graph when peers join one after the other, for any seed. Oracles: the closed
 * forms of its edges; that an antiregular graph has every degree from 1 to N − 1 once, and ⌊N/2⌋ twice (M. Behzad, G. Chartrand,
 * No graph is perfect, Amer. Math. Monthly 74, 1967); and a program of a few lines without seeds and messages.
 */
class HalfGraphTest {

    static IntStream sizes() {
        return IntStream.concat(IntStream.rangeClosed(2, 40), IntStream.of(99, 100, 257, 500));
    }

    @Test
    void getsTheUsualFitBecauseItHasNoTail() {
        Tally degrees = Tally.of(
                IntStream.concat(IntStream.range(1, 200), IntStream.of(100)).toArray());
        double usual =
                PowerLawFit.usual(Scale.CONTINUOUS, degrees).orElseThrow().alpha();

        String answer = GossipAnswer.exponent(degrees);

        assertTrue(answer.contains(Numbers.fixed(usual, 2)) && answer.contains("no power law"), answer);
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("proof")
    void resultsIfNewcomersCountThemselves(int n) {
        Classroom classroom = new Classroom(Seed.of(n), 3, n);
        Overlay overlay = classroom.overlay();

        classroom.run();

        assertAll(
                () -> assertEquals((long) n * n / 4, overlay.edges().value().getAsDouble()),
                () -> assertEquals(antiregular(n), overlay.degreeDistribution().parts()),
                () -> assertEquals(1, overlay.components().value().getAsDouble()),
                () -> assertEquals(n == 2 ? 1 : 2, overlay.diameter().value().getAsDouble()));
    }

    @ParameterizedTest
    @MethodSource("sizes")
    @Tag("proof")
    void resultsIfNewcomersDoNotCountThemselves(int n) {
        Classroom classroom = new Classroom(Seed.of(n), 3, n);
        Overlay overlay = classroom.overlay();

        classroom.with(Classroom.attachment(Rule.TOP_HALF_EXCLUSIVE)).run();

        assertAll(
                () -> assertEquals(
                        (n - 1L) * (n - 1) / 4 + 1, overlay.edges().value().getAsDouble()),
                () -> assertEquals(exclusive(n), overlay.degreeDistribution().parts()),
                () -> assertEquals(n == 2 ? 1 : 2, overlay.diameter().value().getAsDouble()));
    }

    private static ImmutableMap<String, Double> antiregular(int n) {
        ImmutableMap.Builder<String, Double> peers = ImmutableMap.builder();
        IntStream.range(1, n).forEach(degree -> peers.put(Integer.toString(degree), degree == n / 2 ? 2.0 : 1.0));
        return peers.buildOrThrow();
    }

    /** Ties broken by who came first: the rule decides nothing else. */
    private static ImmutableMap<String, Double> exclusive(int n) {
        int[] degrees = new int[n];
        for (int newcomer = 1; newcomer < n; newcomer++) {
            int links = Math.max(1, newcomer / 2);
            IntStream.range(0, newcomer)
                    .boxed()
                    .sorted((a, b) -> degrees[b] - degrees[a])
                    .limit(links)
                    .toList()
                    .forEach(chosen -> degrees[chosen]++);
            degrees[newcomer] = links;
        }
        Map<Integer, Integer> peers = new TreeMap<>();
        IntStream.of(degrees).forEach(degree -> peers.merge(degree, 1, Integer::sum));
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        peers.forEach((degree, count) -> parts.put(degree.toString(), (double) count));
        return parts.buildOrThrow();
    }
}
