package dsim.reports.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.ImmutableIntArray;
import dsim.document.Answer;
import dsim.document.ArrowDiagram;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.GraphDiagram;
import dsim.document.RingDiagram;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Timeline;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

/// A figure's file stands alone.
class FigureFileTest {

    private static final String MARKUP = "<b class=\"x\">R&D var(--c0)";
    private static final double[] X = {1, 2};

    static List<Element> elements(Document svg, String name) {
        NodeList all = svg.getElementsByTagName(name);
        return IntStream.range(0, all.getLength())
                .mapToObj(i -> (Element) all.item(i))
                .toList();
    }

    static Element text(Document svg, String words) {
        return elements(svg, "text").stream()
                .filter(text -> text.getTextContent().equals(words))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no text " + words));
    }

    static double number(Element element, String attribute) {
        return Double.parseDouble(element.getAttribute(attribute));
    }

    private static Chart.Builder chart(String title) {
        return Chart.titled("", title, Axis.linear("x"), Axis.linear("y")).with(Series.line("theory", X, X));
    }

    private static Document file(Section figure) throws Exception {
        return ChartTest.parsed(Drawing.file(figure, Optional.empty()));
    }

    private static GraphDiagram star(List<String> names) {
        return new GraphDiagram(
                MARKUP,
                names.stream()
                        .map(name -> new GraphDiagram.Node(
                                name,
                                GraphDiagram.State.ALIVE,
                                ImmutableIntArray.of(name.equals(names.getFirst()) ? 1 : 0)))
                        .toList());
    }

    static List<Section> figures() {
        return List.of(
                chart(MARKUP).level(1, "limit").build(),
                Timeline.titled("", MARKUP, Axis.linear("t"))
                        .span("a", 0, 1, "down")
                        .mark("a", 1, "crash")
                        .build(),
                new RingDiagram(
                        MARKUP,
                        "",
                        ImmutableList.of(new RingDiagram.Node("a", 0, true), new RingDiagram.Node("b", 0.4, true)),
                        ImmutableList.of(new RingDiagram.Link(0, 1)),
                        "finger",
                        ImmutableList.of(1, 0),
                        "lookup"),
                star(List.of("a", "b")),
                new ArrowDiagram(
                        MARKUP,
                        ImmutableList.of("a", "b"),
                        ImmutableList.of(
                                new ArrowDiagram.Arrow("Ping", "a", "b", 0, 1, ArrowDiagram.Arrow.Fate.ARRIVED)),
                        ImmutableList.of()));
    }

    /// 600 pixels at 96 per inch are 159 mm: an A4 page less two margins of an inch.
    @ParameterizedTest
    @MethodSource("figures")
    void isWhiteAndAsWideAsTheTextOfAPage(Section figure) throws Exception {
        Document svg = file(figure);

        Element root = svg.getDocumentElement();
        Element paper = elements(svg, "rect").getFirst();
        assertEquals(600, number(root, "width"));
        assertEquals(number(paper, "height") / number(paper, "width"), number(root, "height") / 600, 1e-4);
        assertEquals(
                paper.getAttribute("x") + " 0 " + paper.getAttribute("width") + " " + paper.getAttribute("height"),
                root.getAttribute("viewBox"));
        assertEquals("#ffffff", paper.getAttribute("fill"));
    }

    @ParameterizedTest
    @MethodSource("figures")
    void hasOnlyAttributesAndKeepsTextAsText(Section figure) throws Exception {
        Document svg = file(figure);

        for (Element element : elements(svg, "*")) {
            assertTrue(element.getTagName().matches("svg|title|desc|g|clipPath|rect|line|path|circle|text"));
            assertFalse(element.hasAttribute("class") || element.hasAttribute("style"), element.getTagName());
            assertTrue((element.getAttribute("fill") + element.getAttribute("stroke")).matches("(none|#\\w{6})*"));
        }
        assertEquals("15", text(svg, MARKUP).getAttribute("font-size"));
    }

    @Test
    void hasThePensAndLightColoursOfAPage() throws Exception {
        Chart chart = chart("T").build();

        Element inFile = elements(file(chart), "path").getFirst();
        Element onPage = elements(ChartTest.parsed(Drawing.svg(chart, "c", Drawing.WIDTH, Optional.empty())), "path")
                .getFirst();

        assertEquals("#0067a5", inFile.getAttribute("stroke"));
        assertEquals("2", inFile.getAttribute("stroke-width"));
        assertEquals("stroke:var(--c0)", onPage.getAttribute("style"));
        assertEquals("line", onPage.getAttribute("class"));
        assertTrue(Drawing.STYLE.matches("(?s).*--c0: #0067a5;.*prefers-color-scheme: dark.*--c0: #5cb8f2;.*"));
        assertTrue(Drawing.STYLE.contains(".drawing .line { fill: none; stroke-width: 2; stroke-linejoin: round; }"));
        assertTrue(Drawing.STYLE.contains(".drawing .title { fill: var(--ink); font-size: 15px;"));
    }

    @Test
    void wrapsTheCaptionBelowTheAxis() throws Exception {
        String caption = "word ".repeat(30).strip();

        Document svg = file(chart("T").caption(caption).build());

        List<Element> lines = elements(svg, "text").stream()
                .filter(text -> text.getTextContent().startsWith("word"))
                .toList();
        assertEquals(
                caption,
                String.join(" ", lines.stream().map(Element::getTextContent).toList()));
        assertTrue(number(lines.get(0), "y") > number(text(svg, "x"), "y") + 13);
        assertEquals(18, number(lines.get(1), "y") - number(lines.get(0), "y"));
        assertEquals(number(lines.getLast(), "y") + 12, number(svg.getDocumentElement(), "height"));
    }

    @Test
    void givesASeriesWithoutANameNoEntryInTheLegend() throws Exception {
        Document svg = file(chart("T")
                .with(Series.points("", X, X))
                .with(Series.line("other", X, X))
                .level(1, "limit")
                .build());

        assertEquals(
                List.of("T", "theory", "other", "limit"), ChartTest.words(svg).subList(0, 4));
        List<Element> symbols = elements(svg, "path");
        assertTrue(symbols.get(0).getAttribute("d").startsWith("M0 "));
        assertTrue(symbols.get(1).getAttribute("d").startsWith("M13 "), "the mark lies on the line");
    }

    @Test
    void shortensTextsThatTheEdgeWouldCutOff() throws Exception {
        String name = "first" + "0".repeat(200) + "last";
        Chart chart = Chart.titled("", name, Axis.linear(name), Axis.linear(name))
                .with(Series.line(name, X, X))
                .build();

        List<Element> texts = elements(file(chart), "text").stream()
                .filter(text -> text.getTextContent().matches("first0+…0+last"))
                .toList();

        assertEquals(4, texts.size());
        for (Element text : texts) {
            double width = TextWidth.of(text.getTextContent(), text.hasAttribute("font-size") ? 16.5 : 13);
            double left = number(text, "x") - (text.getAttribute("text-anchor").equals("end") ? width : 0);
            assertTrue(left >= -12 && left + width <= 588 && width > 520, text.getTextContent());
        }
    }

    @Test
    void keepsTheLabelsOfAGraphApart() throws Exception {
        List<String> names = IntStream.range(0, 30)
                .mapToObj(i -> "peer-with-a-long-name-" + i)
                .toList();

        List<Element> boxes = elements(file(star(names)), "rect").subList(1, 31);

        for (Element one : boxes) {
            assertTrue(number(one, "x") >= 0 && number(one, "x") + number(one, "width") <= 760.01);
            for (Element other : boxes.subList(0, boxes.indexOf(one))) {
                assertTrue(Math.abs(number(one, "y") - number(other, "y")) >= 13
                        || number(one, "x") >= number(other, "x") + number(other, "width")
                        || number(other, "x") >= number(one, "x") + number(one, "width"));
            }
        }
    }

    @Test
    void labelsTheValueThatALogarithmicAxisHolds() {
        assertEquals(List.of("2", "3", "5", "10", "20", "50"), labels(3, 2, 80));
        assertEquals(List.of("3", "10", "100"), labels(3, 2, 300));
        assertEquals(List.of("1", "11", "100"), labels(11, 1, 300));
    }

    private static List<String> labels(double held, double... values) {
        return Ticks.of(Axis.log("α").holding(held, held), values).labelled().stream()
                .map(Ticks.Tick::label)
                .toList();
    }

    @Test
    void refusesASectionThatIsNoFigure() {
        assertThrows(IllegalArgumentException.class, () -> Drawing.file(Answer.of("No."), Optional.empty()));
    }
}
