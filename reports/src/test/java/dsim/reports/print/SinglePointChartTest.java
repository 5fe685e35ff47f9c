package dsim.reports.print;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Document;
import dsim.document.Series;
import dsim.document.Status;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SinglePointChartTest {

    @ParameterizedTest
    @CsvSource({"1, false", "2, true"})
    void aLineNeedsTwoPoints(int points, boolean isDrawn) {
        double[] values = IntStream.rangeClosed(1, points).asDoubleStream().toArray();
        Chart chart = Chart.titled("", "Cost", Axis.linear("loss"), Axis.linear("messages"))
                .with(Series.estimates("ring", values, values, values, values))
                .build();
        Document report =
                new Document("Study", Status.NONE, "", ImmutableList.of(chart), Optional.empty(), ImmutableList.of());

        assertEquals(isDrawn, HtmlPrinter.body(report).contains("<svg"));
    }
}
