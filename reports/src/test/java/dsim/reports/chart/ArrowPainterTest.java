package dsim.reports.chart;

import static dsim.reports.chart.FigureFileTest.elements;
import static dsim.reports.chart.FigureFileTest.number;
import static dsim.reports.chart.FigureFileTest.text;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.ArrowDiagram;
import dsim.document.ArrowDiagram.Arrow;
import dsim.document.ArrowDiagram.Arrow.Fate;
import dsim.document.ArrowDiagram.Outage;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;

class ArrowPainterTest {

    private static final long SECOND = 1_000_000_000;

    private static Document drawn(List<Outage> outages, Arrow... arrows) throws Exception {
        return ChartTest.parsed(Drawing.file(
                new ArrowDiagram(
                        "T", ImmutableList.of("a", "b"), ImmutableList.copyOf(arrows), ImmutableList.copyOf(outages)),
                Optional.empty()));
    }

    /// The line of the first or second node.
    private static Element lane(Document svg, int index) {
        return elements(svg, "line").stream()
                .filter(line -> number(line, "y1") == number(line, "y2"))
                .toList()
                .get(index);
    }

    private static double[] numbers(Element path) {
        return Pattern.compile("-?[0-9.]+")
                .matcher(path.getAttribute("d"))
                .results()
                .mapToDouble(found -> Double.parseDouble(found.group()))
                .toArray();
    }

    @Test
    void spacesTheInstantsEvenlyAndCountsTheTypes() throws Exception {
        Document svg = drawn(
                List.of(),
                new Arrow("Ping", "a", "b", 0, SECOND, Fate.ARRIVED),
                new Arrow("Pong", "b", "a", SECOND, 60 * SECOND, Fate.ARRIVED),
                new Arrow("Ping", "a", "b", 0, 60 * SECOND, Fate.ARRIVED));

        double left = number(lane(svg, 0), "x1");
        double right = number(lane(svg, 0), "x2");
        double a = number(lane(svg, 0), "y1");
        double b = number(lane(svg, 1), "y1");
        List<Element> paths = elements(svg, "path");
        assertArrayEquals(new double[] {left, a, (left + right) / 2, b}, numbers(paths.get(2)), 0.01);
        assertArrayEquals(new double[] {(left + right) / 2, b, right, a}, numbers(paths.get(4)), 0.01);
        assertEquals(paths.get(1).getAttribute("stroke-dasharray"), paths.get(4).getAttribute("stroke-dasharray"));
        assertNotEquals(
                paths.get(2).getAttribute("stroke-dasharray"), paths.get(4).getAttribute("stroke-dasharray"));
        assertEquals(
                List.of("T", "Ping (2)", "Pong (1)", "0 s", "1 s", "60 s", "time (not to scale)", "a", "b"),
                ChartTest.words(svg).subList(0, 9));
        assertEquals(right, number(text(svg, "60 s"), "x"));
    }

    @Test
    void keepsTheLabelsAroundTheLanes() throws Exception {
        Document svg = drawn(List.of(), new Arrow("Ping", "a", "b", 0, SECOND, Fate.ARRIVED));

        double a = number(lane(svg, 0), "y1");
        double b = number(lane(svg, 1), "y1");
        Element axis = text(svg, "time (not to scale)");
        assertEquals(a + 4.5, number(text(svg, "a"), "y"));
        assertEquals(number(lane(svg, 0), "x1") - 8, number(text(svg, "a"), "x"), 0.01);
        assertTrue(number(text(svg, "Ping (1)"), "y") < a - 13);
        assertTrue(number(text(svg, "1 s"), "y") > b + 26);
        assertTrue(number(axis, "y") > number(text(svg, "1 s"), "y") + 13);
        assertEquals(number(lane(svg, 0), "x2"), number(axis, "x"));
        assertTrue(number(svg.getDocumentElement(), "height") > number(axis, "y") + 26);
        assertEquals(
                2,
                elements(svg, "line").stream()
                        .filter(line -> number(line, "y2") > b)
                        .count());
    }

    @Test
    void pointsTheHeadAlongTheArrow() throws Exception {
        List<Element> paths = elements(drawn(List.of(), new Arrow("Ping", "b", "a", 0, 1, Fate.ARRIVED)), "path");

        double[] line = numbers(paths.get(1));
        double[] head = numbers(paths.get(2));
        assertArrayEquals(new double[] {line[2], line[3]}, new double[] {head[0], head[1]});
        double along = Math.atan2(line[3] - line[1], line[2] - line[0]);
        assertEquals(along - 0.4, Math.atan2(head[1] - head[3], head[0] - head[2]), 0.01);
        assertEquals(along + 0.4, Math.atan2(head[1] - head[5], head[0] - head[4]), 0.01);
    }

    @Test
    void slantsAMessageWhoseEndIsUnknown() throws Exception {
        List<Element> paths = elements(drawn(List.of(), new Arrow("Ping", "a", "b", 1, 1, Fate.UNSEEN)), "path");

        double[] line = numbers(paths.get(1));
        assertEquals(24, line[2] - line[0], 0.02);
    }

    @ParameterizedTest
    @CsvSource({"ARRIVED, 0, false, false", "LOST, 12, true, false", "UNSEEN, 12, false, true"})
    void stopsShortUnlessTheMessageHasArrived(Fate fate, double gap, boolean hasCross, boolean hasCircle)
            throws Exception {
        Document svg = drawn(List.of(), new Arrow("Ping", "a", "b", 0, 1, fate));

        List<Element> paths = elements(svg, "path");
        String words = String.join(" ", ChartTest.words(svg));
        assertEquals(number(lane(svg, 1), "y1") - gap, numbers(paths.get(1))[3]);
        assertEquals(
                hasCross, paths.get(2).getAttribute("d").endsWith(Look.of(5).outline()));
        assertEquals(
                hasCircle, paths.get(2).getAttribute("d").endsWith(Look.of(0).outline()));
        assertEquals(
                List.of(hasCross, hasCircle, false),
                List.of(words.contains("cross"), words.contains("circle"), words.contains("grey")));
    }

    @Test
    void bendsAMessageToTheSameNodeAboveItsLane() throws Exception {
        Document svg = drawn(List.of(), new Arrow("Ping", "b", "b", 0, 1, Fate.ARRIVED));

        double left = number(lane(svg, 1), "x1");
        double right = number(lane(svg, 1), "x2");
        double y = number(lane(svg, 1), "y1");
        assertArrayEquals(
                new double[] {left, y, (left + right) / 2, y - 28.8, right, y},
                numbers(elements(svg, "path").get(1)),
                0.01);
    }

    @Test
    void coversALaneWhileItsNodeIsDown() throws Exception {
        Document svg = drawn(List.of(new Outage("b", 5, 9)), new Arrow("Ping", "a", "b", 0, 5, Fate.LOST));

        double half = (number(lane(svg, 1), "x2") - number(lane(svg, 1), "x1")) / 2;
        assertArrayEquals(
                new double[] {number(lane(svg, 1), "x1") + half, number(lane(svg, 1), "y1") - 5, half, 10, -half},
                numbers(elements(svg, "path").get(1)),
                0.01);
        assertTrue(String.join(" ", ChartTest.words(svg)).contains("grey"));
    }

    @Test
    void leavesOutTimesThatWouldTouch() throws Exception {
        Document svg = drawn(
                List.of(),
                LongStream.range(100, 160)
                        .mapToObj(i -> new Arrow("Ping", "a", "b", i * SECOND, (i + 1) * SECOND, Fate.ARRIVED))
                        .toArray(Arrow[]::new));

        // An instant takes 8.6 pixels, and a label 37 and a gap of 12.
        assertEquals(List.of("100 s", "106 s", "112 s"), ChartTest.words(svg).subList(2, 5));
    }
}
