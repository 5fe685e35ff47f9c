package dsim.algorithms.gossip.study;

import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.random.Seed;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.Tally;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class MedianAlphaTest {

    /** The more leaves an overlay has beside its ten other peers, the steeper its distribution, and the larger its α. */
    private static Tally overlay(long leaves) {
        return Tally.ofCounts(Map.of(1.0, leaves, 2.0, 10L));
    }

    @Test
    void testsTheLowerOfTwoMiddleOverlays() {
        Tally lower = overlay(40);
        PowerLawStudy.Plan plan = PowerLawStudy.Plan.discrete(0, Seed.of(1));

        MedianAlpha alpha = MedianAlpha.of(
                        List.of(overlay(160), overlay(80), overlay(20), lower),
                        degrees -> PowerLawStudy.of(degrees, plan))
                .orElseThrow();

        assertSame(lower, alpha.degrees());
        assertTrue(alpha.study().fit().alpha() < alpha.median());
    }
}
