package dsim.scenarios.testkit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/// A file of `--svg`, read as a person reads it: by its texts, its legend and the ticks of its time axis.
public record Figure(List<Element> elements) {

    public static Figure read(Path file) throws IOException {
        try {
            NodeList all = DocumentBuilderFactory.newDefaultInstance()
                    .newDocumentBuilder()
                    .parse(file.toFile())
                    .getElementsByTagName("*");
            return new Figure(IntStream.range(0, all.getLength())
                    .mapToObj(i -> (Element) all.item(i))
                    .toList());
        } catch (ParserConfigurationException | SAXException e) {
            throw new IOException(e);
        }
    }

    public List<Element> all(String tag) {
        return elements.stream()
                .filter(element -> element.getTagName().equals(tag))
                .toList();
    }

    public List<String> texts() {
        return all("text").stream().map(Element::getTextContent).toList();
    }

    /// All texts as one string, so that a wrapped caption is whole again.
    public String prose() {
        return String.join(" ", texts());
    }

    public static double number(Element element, String attribute) {
        return Double.parseDouble(element.getAttribute(attribute));
    }

    /// The first text with this content.
    public Element text(String content) {
        return all("text").get(texts().indexOf(content));
    }

    /// The colour, dashes and outline of the symbol that precedes a name in the legend, without its position.
    public String look(String name) {
        Element symbol = elements.get(elements.indexOf(text(name)) - 1);
        return symbol.getAttribute("stroke") + " " + symbol.getAttribute("stroke-dasharray") + " "
                + symbol.getAttribute("d").replaceFirst("^M[\\d. ]+", "");
    }

    /// The value on the horizontal axis at an x coordinate.
    public double timeAt(double x) {
        TreeMap<Double, Double> ticks = new TreeMap<>();
        for (Element text : all("text")) {
            if (text.getAttribute("text-anchor").equals("middle")
                    && text.getTextContent().matches("-?[\\d.]+")) {
                ticks.put(number(text, "x"), Double.valueOf(text.getTextContent()));
            }
        }
        Map.Entry<Double, Double> first = ticks.firstEntry();
        Map.Entry<Double, Double> last = ticks.lastEntry();
        return first.getValue()
                + (x - first.getKey()) * (last.getValue() - first.getValue()) / (last.getKey() - first.getKey());
    }

    /// The bars in a lane of a timeline, each as its first and last time in whole tenths of a second.
    public List<List<Double>> bars(String lane) {
        double baseline = number(text(lane), "y");
        return all("rect").stream()
                .filter(bar -> bar.hasAttribute("y")
                        && number(bar, "y") < baseline
                        && baseline < number(bar, "y") + number(bar, "height"))
                .map(bar -> List.of(tenths(number(bar, "x")), tenths(number(bar, "x") + number(bar, "width"))))
                .toList();
    }

    private double tenths(double x) {
        return Math.round(10 * timeAt(x)) / 10.0;
    }
}
