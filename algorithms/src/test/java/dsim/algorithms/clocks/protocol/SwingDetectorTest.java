package dsim.algorithms.clocks.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The corrections come from the arithmetic of a master, or from a live run.
class SwingDetectorTest {

    private static List<String> suspicions(List<Double> corrections) {
        SwingDetector detector = new SwingDetector(true);
        List<String> suspicions = new ArrayList<>();
        for (double seconds : corrections) {
            detector.onReport();
            detector.onCorrection(Duration.ofMillis(Math.round(seconds * 1000))).ifPresent(suspicions::add);
        }
        return suspicions;
    }

    /// The corrections of slaves that are 40 s ahead of a master with the wrong sign, if a share of their reports
    /// arrives a round late.
    private static List<Double> withWrongSign(double lateShare) {
        List<Double> corrections = new ArrayList<>();
        double offset = 40;
        double earlierOffset = offset;
        for (int round = 0; round < 12; round++) {
            double sent = -((1 - lateShare) * offset + lateShare * earlierOffset);
            corrections.add(sent - offset);
            earlierOffset = offset;
            offset = sent;
        }
        return corrections;
    }

    @ParameterizedTest
    @CsvSource({"0", "0.05", "0.2", "0.33", "0.5", "0.67", "1"})
    void namesAWrongSignOnceHoweverManyReportsAreLate(double lateShare) {
        assertEquals(1, suspicions(withWrongSign(lateShare)).size());
    }

    /// A second slave joined before the fourth round, and the master read each of its reports just after a round.
    @Test
    void namesAPythonMasterWithTheWrongSign() {
        List<Double> seen = List.of(-49.63, 49.619, -49.62, 57.224, -28.61, -21.987, 25.288, -1.655, -11.816, 6.735);

        assertEquals(1, suspicions(seen).size());
    }

    /// If one of two reports is late, a master with the right sign takes back half of each correction.
    @Test
    void isSureOfTheSignOnlyIfTheSwingDoesNotDieOut() {
        String undamped = suspicions(withWrongSign(0)).getFirst();
        String damped = suspicions(List.of(32.0, -16.0, 8.0, -4.0, 2.0)).getFirst();

        assertTrue(damped.startsWith(undamped + ", or "), damped);
    }

    /// Joins can imitate any corrections, so no rule is free of false alarms. Each class fills twelve rounds with
    /// joins.
    @ParameterizedTest
    @CsvSource({"5", "12", "30"})
    void suspectsACorrectMasterInFewerThanOneOfAThousandClasses(int slaves) {
        Random random = new Random(slaves);
        int classes = 20_000;
        int alarms = 0;
        for (int i = 0; i < classes; i++) {
            alarms += suspicions(withRightSign(slaves, random)).size();
        }

        assertTrue(alarms < classes / 1000, alarms + " false alarms");
    }

    private static List<Double> withRightSign(int slaves, Random random) {
        int[] joining = new int[12];
        random.ints(slaves, 0, joining.length).forEach(round -> joining[round]++);
        List<Double> corrections = new ArrayList<>();
        double average = 0;
        int clocks = 2;
        for (int newcomers : joining) {
            double sum = average * clocks + random.doubles(newcomers, -600, 600).sum();
            clocks += newcomers;
            corrections.add(sum / clocks - average + random.nextDouble(-0.02, 0.02));
            average = sum / clocks;
        }
        return corrections;
    }
}
