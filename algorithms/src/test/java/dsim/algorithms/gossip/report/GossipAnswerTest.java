package dsim.algorithms.gossip.report;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.check.Measurement;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GossipAnswerTest {

    @ParameterizedTest
    @CsvSource({"1, 1 link, 1 copy", "1.001, 1 link, 1 copy", "1.5, 1.5 links, 1.5 copies"})
    void usesTheSingularIfAMeanIsShownAsOne(double mean, String links, String copies) {
        String answer = GossipAnswer.statistics(Measurement.of(1, mean), Measurement.of(1, mean - 1), Measurement.NONE)
                .getFirst();

        assertTrue(answer.contains(links + " ") && answer.contains(copies), answer);
    }
}
