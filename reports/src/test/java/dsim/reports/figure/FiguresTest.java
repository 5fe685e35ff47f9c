package dsim.reports.figure;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableIntArray;
import dsim.document.Answer;
import dsim.document.ArrowDiagram;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Document;
import dsim.document.GraphDiagram;
import dsim.document.RingDiagram;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Timeline;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FiguresTest {

    private static Chart chart(String title, double... x) {
        return Chart.titled("", title, Axis.linear("x"), Axis.linear("y"))
                .with(Series.line("line", x, x))
                .build();
    }

    private static GraphDiagram graph(int nodes) {
        return new GraphDiagram(
                nodes + " nodes",
                IntStream.range(0, nodes)
                        .mapToObj(i -> new GraphDiagram.Node("n" + i, GraphDiagram.State.ALIVE, ImmutableIntArray.of()))
                        .toList());
    }

    private static RingDiagram ring(String title) {
        return new RingDiagram(title, "", ImmutableList.of(), ImmutableList.of(), "", ImmutableList.of(), "");
    }

    private static List<String> titles(Section... sections) {
        return Figures.of(Document.of("Report", Status.NONE, "", List.of(sections))).stream()
                .map(Section::title)
                .toList();
    }

    @Test
    void areTheSectionsThatAPageDraws() {
        double[] one = {1};
        Chart point = Chart.titled("", "point", Axis.linear("x"), Axis.linear("y"))
                .with(Series.points("point", one, one))
                .build();

        assertEquals(
                List.of("line", "point", "350 nodes", "ring", "roles"),
                titles(
                        Answer.of("Yes."),
                        chart("", 1, 2),
                        chart("line of one point", 1),
                        chart("line", 1, 2),
                        point,
                        graph(0),
                        graph(350),
                        graph(351),
                        ring(""),
                        ring("ring"),
                        Timeline.titled("", "roles", Axis.linear("t")).build()));
    }

    @Test
    void beginWithTheMainFiguresAndRepeatNone() {
        Section arrows = new ArrowDiagram("arrows", ImmutableList.of(), ImmutableList.of(), ImmutableList.of());

        Document report = Document.of("", Status.NONE, "", List.of(ring("first"), ring("second")))
                .presented(plain -> plain.withMainFigures(List.of(ring("second"), arrows)));

        assertEquals(
                List.of("second", "arrows", "first"),
                Figures.of(report).stream().map(Section::title).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
        The exponent α of the degrees    ; the-exponent-alpha-of-the-degrees
        preferential, a = -1, N = 10,000 ; preferential-a-minus-1-n-10000
        ../R&D <1>                       ; r-d-1
        図                               ; figure
        """)
    void areNamedAfterTheirTitles(String title, String name) {
        assertEquals(name, Figures.name(ring(title)));
    }

    @Test
    void haveNamesThatAFileSystemAccepts() {
        assertEquals("x".repeat(100), Figures.name(ring("x".repeat(300))));
    }
}
