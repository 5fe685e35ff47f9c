package dsim.algorithms.gossip.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.random.Seed;
import dsim.reports.stats.PowerLawStudy;
import dsim.reports.stats.PowerLawStudy.Finding;
import dsim.reports.stats.Tally;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class OverlayVerdictTest {

    @Test
    @Tag("release")
    void judgesDegreesLikeTheFullStudy() {
        Random random = new Random(1);
        for (int overlay = 0; overlay < 40; overlay++) {
            int[] degrees = random.doubles(100)
                    .mapToInt(chance -> (int) Math.min(30, 2 / Math.sqrt(chance)))
                    .sorted()
                    .toArray();
            Finding expected = PowerLawStudy.of(Tally.of(degrees), PowerLawStudy.Plan.discrete(1000, Seed.of(1)))
                    .finding();

            String answer = GossipAnswer.quickExponent(Tally.of(degrees));

            assertEquals(expected == Finding.REJECTED, answer.contains("rejects"), answer);
            assertEquals(expected == Finding.POWER_LAW, answer.contains("passes"), answer);
        }
    }
}
