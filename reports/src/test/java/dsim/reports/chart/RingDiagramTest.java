package dsim.reports.chart;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.RingDiagram;
import dsim.document.RingDiagram.Link;
import dsim.document.RingDiagram.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.w3c.dom.Document;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

class RingDiagramTest {

    private static Document ring(ImmutableList<Node> nodes) throws Exception {
        return ChartTest.parsed(Drawing.svg(
                new RingDiagram(
                        "Ring",
                        "",
                        nodes,
                        ImmutableList.of(new Link(0, 1)),
                        "finger",
                        ImmutableList.of(0, 1, 2),
                        "way"),
                "r",
                Drawing.WIDTH,
                Optional.empty()));
    }

    @Test
    void groupsLinksWithTheirNode() throws Exception {
        Document svg = ring(ImmutableList.of(
                new Node("a", 0, true), new Node("b", 0.25, true), new Node("", 0.5, true), new Node("k", 0.4, false)));

        NodeList groups = svg.getElementsByTagName("g");
        List<Integer> paths = new ArrayList<>();
        for (int i = 0; i < groups.getLength(); i++) {
            paths.add(((Element) groups.item(i)).getElementsByTagName("path").getLength());
        }
        assertEquals(List.of(2), paths);
        assertTrue(ChartTest.words(svg).containsAll(List.of("Ring", "finger", "way", "a", "b", "k")));
    }

    @Test
    void avoidsOverlappingLabels() throws Exception {
        ImmutableList.Builder<Node> nodes = ImmutableList.builder();
        for (int i = 0; i < 20; i++) {
            nodes.add(new Node("n" + i, 0.2 + i * 1e-4, true));
        }

        NodeList labels = ring(nodes.build()).getElementsByTagName("text");

        double before = 0;
        for (int i = 0; i < labels.getLength(); i++) {
            Element label = (Element) labels.item(i);
            if (label.getTextContent().startsWith("n")) {
                double y = Double.parseDouble(label.getAttribute("y"));
                assertTrue(y - before > 15, label.getTextContent() + " at " + y);
                before = y;
            }
        }
    }
}
