package dsim.algorithms.clocks.protocol;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Known cases of R. Gusella and S. Zatti, and of textbooks. */
class ClockAverageTest {

    private static long minutes(int gamma, int... offsets) {
        return ClockAverage.of(
                        IntStream.of(offsets).mapToObj(Duration::ofMinutes).toList(), Duration.ofMinutes(gamma))
                .toMinutes();
    }

    @Test
    void averagesTheLargestGroupOfCloseClocks() {
        assertEquals(5, minutes(35, 0, 25, -10));
        assertEquals(5, minutes(35, 0, 25, -10, 600), "a clock that is far off does not count");
        assertEquals(-5, minutes(34, 0, 25, -10), "the group is a window, not a chain of neighbours");
        assertEquals(0, minutes(10, 0), "a master alone keeps its time");
        assertEquals(1, minutes(2, 0, 2, 100, 102), "of equal groups the earlier clocks count");
    }
}
