package dsim.reports.chart;

import com.google.common.xml.XmlEscapers;
import dsim.document.Numbers;

/** Writes SVG, one element per line. Texts are escaped, and coordinates have at most two decimals. */
final class Svg {

    /** The margin on the left and right. */
    private static final double MARGIN = 3;

    private final StringBuilder text = new StringBuilder();

    /**
     * Begins a drawing.
     *
     * @param description the text alternative for screen readers
     */
    Svg(String id, double width, double height, String title, String description) {
        text.append("<svg xmlns=\"http://www.w3.org/2000/svg\" class=\"drawing\" role=\"img\"");
        attribute("viewBox", number(-MARGIN) + " 0 " + number(width + 2 * MARGIN) + " " + number(height));
        attribute("aria-labelledby", id + "-title " + id + "-desc");
        text.append(">\n");
        text.append("<title id=\"" + id + "-title\">" + escaped(title) + "</title>\n");
        text.append("<desc id=\"" + id + "-desc\">" + escaped(description) + "</desc>\n");
    }

    /** Formats a coordinate with at most two decimals. */
    static String number(double value) {
        String fixed = Numbers.fixed(value, 2);
        int end = fixed.length();
        while (fixed.charAt(end - 1) == '0') {
            end--;
        }
        return fixed.substring(0, fixed.charAt(end - 1) == '.' ? end - 1 : end);
    }

    private static String escaped(String words) {
        return XmlEscapers.xmlContentEscaper().escape(words);
    }

    /** Joins the parts of a path: texts and coordinates. */
    static String path(Object... parts) {
        StringBuilder path = new StringBuilder();
        boolean isAfterNumber = false;
        for (Object part : parts) {
            boolean isNumber = part instanceof Double;
            path.append(isNumber && isAfterNumber ? " " : "").append(string(part));
            isAfterNumber = isNumber;
        }
        return path.toString();
    }

    private static String string(Object value) {
        return value instanceof Double number ? number(number) : value.toString();
    }

    private void attribute(String name, Object value) {
        text.append(' ').append(name).append("=\"");
        text.append(XmlEscapers.xmlAttributeEscaper().escape(string(value))).append('"');
    }

    /**
     * Writes an element without content.
     *
     * @param attributes alternating names and values; numbers are coordinates
     */
    void element(String name, Object... attributes) {
        begin(name, attributes);
        text.setLength(text.length() - 2);
        text.append("/>\n");
    }

    /** Begins an element with content, with attributes as in {@link #element}. */
    void begin(String name, Object... attributes) {
        text.append('<').append(name);
        for (int i = 0; i < attributes.length; i += 2) {
            attribute(attributes[i].toString(), attributes[i + 1]);
        }
        text.append(">\n");
    }

    /** Ends the innermost open element, which has this name. */
    void end(String name) {
        text.append("</").append(name).append(">\n");
    }

    /** Writes the text that appears when the pointer rests on the open element. */
    void tooltip(String words) {
        text.append("<title>").append(escaped(words)).append("</title>\n");
    }

    /** Draws a straight line. */
    void line(String kind, double x1, double y1, double x2, double y2) {
        element("line", "class", kind, "x1", x1, "y1", y1, "x2", x2, "y2", y2);
    }

    /**
     * Writes a text.
     *
     * @param anchor the part of the text that is at x: {@code start}, {@code middle} or {@code end}
     */
    void words(String kind, double x, double y, String anchor, String words) {
        begin("text", "class", kind, "x", x, "y", y, "text-anchor", anchor);
        text.setLength(text.length() - 1);
        text.append(escaped(words)).append("</text>\n");
    }

    /** Completes the drawing and returns its SVG. */
    String finished() {
        return text + "</svg>\n";
    }
}
