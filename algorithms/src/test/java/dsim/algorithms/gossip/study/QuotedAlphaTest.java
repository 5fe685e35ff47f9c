package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.random.Seed;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.Tally;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A few weak peers do not make a preferential overlay exponential. Use `-Dseed` for other overlays.
@Tag("proof")
class QuotedAlphaTest {

    private static final int OVERLAYS = 100;

    enum Change {
        NONE,
        ADD_LEAF,
        REMOVE_PEERS
    }

    private final Random random = new Random(Long.getLong("seed", 1));

    @ParameterizedTest
    @CsvSource({"100, ADD_LEAF", "100, REMOVE_PEERS", "1000, ADD_LEAF", "1000, REMOVE_PEERS"})
    void callsAtMostOneInAHundredPreferentialOverlaysExponential(int peers, Change change) {
        long wrong = exponential(peers, /* isPreferential= */ true, change);

        assertTrue(wrong <= 1, wrong + " of " + OVERLAYS);
    }

    @ParameterizedTest
    @CsvSource({"100, 5", "1000, 55"})
    void stillRecognizesUniformOverlays(int peers, int least) {
        long right = exponential(peers, /* isPreferential= */ false, Change.NONE);

        assertTrue(right >= least, right + " of " + OVERLAYS);
    }

    /// Without the bootstrap, no overlay is rejected first, so this counts every overlay that could be called
    /// exponential.
    private long exponential(int peers, boolean isPreferential, Change change) {
        PowerLawStudy.Plan plan = PowerLawStudy.Plan.discrete(0, Seed.of(1));
        return Stream.generate(() -> degrees(grown(peers, isPreferential), peers, change))
                .limit(OVERLAYS)
                .map(degrees -> OverlayFits.of(List.of(degrees), OverlayFits.Shape.OPEN, plan, true))
                .map(fits ->
                        new QuotedAlpha("file", fits, false, OptionalDouble.empty(), Optional.empty()).conclusion())
                .filter(Conclusion.EXPONENTIAL::equals)
                .count();
    }

    /// The ends of all links, in pairs. A random end is a peer drawn in proportion to its degree (Barabási and Albert).
    private List<Integer> grown(int peers, boolean isPreferential) {
        List<Integer> ends = new ArrayList<>(List.of(1, 0, 2, 0, 2, 1));
        for (int peer = 3; peer < peers; peer++) {
            IntStream candidates = isPreferential ? random.ints(0, ends.size()).map(ends::get) : random.ints(0, peer);
            for (int neighbour : candidates.distinct().limit(2).toArray()) {
                Collections.addAll(ends, peer, neighbour);
            }
        }
        return ends;
    }

    private Tally degrees(List<Integer> ends, int peers, Change change) {
        if (change == Change.ADD_LEAF) {
            Collections.addAll(ends, peers, random.nextInt(peers));
        }
        Set<Integer> removed = random.ints(0, peers)
                .distinct()
                .limit(change == Change.REMOVE_PEERS ? peers / 20 : 0)
                .boxed()
                .collect(Collectors.toSet());
        int[] degrees = new int[peers + 1];
        for (int i = 0; i < ends.size(); i += 2) {
            List<Integer> link = ends.subList(i, i + 2);
            if (Collections.disjoint(removed, link)) {
                link.forEach(peer -> degrees[peer]++);
            }
        }
        return Tally.of(IntStream.of(degrees).filter(degree -> degree > 0).toArray());
    }
}
