package dsim.algorithms.clocks.live;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Chart;
import dsim.document.Series;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CorrectionChartTest {

    private static final long SECOND = 1_000_000_000;

    private final CorrectionChart corrections = new CorrectionChart();

    @ParameterizedTest
    @CsvSource({"-999, [ms], 250, -999", "-1500, [s], 0.25, -1.5", "1000, [s], 0.25, 1"})
    void drawsEachTotalInTheUnitOfTheAxis(long lastMillis, String unit, double first, double last) {
        corrections.add(2 * SECOND, Duration.ofMillis(250));
        corrections.add(5 * SECOND, Duration.ofMillis(lastMillis));

        Chart chart = corrections.chart("");

        assertTrue(chart.y().label().endsWith(unit), chart.y().label());
        assertPoints(chart.series().get(0), new double[] {0, 2, 5}, new double[] {0, first, last});
        assertPoints(chart.series().get(1), new double[] {2, 5}, new double[] {first, last});
    }

    @Test
    void keepsTheLatestCorrectionOfALongRun() {
        for (int second = 1; second <= 10_005; second++) {
            corrections.add(second * SECOND, Duration.ofSeconds(2L * second));
        }

        Series points = corrections.chart("").series().get(1);

        assertEquals(
                List.of(9_999.0, 10_005.0),
                points.x().subArray(9_998, points.x().length()).asList());
        assertEquals(
                List.of(19_998.0, 20_010.0),
                points.y().subArray(9_998, points.y().length()).asList());
    }

    private static void assertPoints(Series series, double[] x, double[] y) {
        assertArrayEquals(x, series.x().toArray(), 1e-9);
        assertArrayEquals(y, series.y().toArray(), 1e-9);
    }
}
