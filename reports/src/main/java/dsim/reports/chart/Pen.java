package dsim.reports.chart;

import com.google.common.collect.ImmutableMap;
import java.util.Locale;

/// The strokes, fills and fonts of drawings. A page has a CSS class for each pen, and a file has attributes.
enum Pen {
    TEXT("fill", Colour.INK),
    TITLE("fill", Colour.INK, "font-size", 15, "font-weight", "bold"),
    FAINT("fill", Colour.FAINT),
    GRID("stroke", Colour.GRID),
    AXIS("stroke", Colour.FAINT),
    RULE("stroke", Colour.FAINT, "stroke-width", 1.25, "stroke-dasharray", "5 3"),
    FAILURE("stroke", Colour.C1, "stroke-width", 2.5),
    FAILED("fill", Colour.C1),
    LINE("fill", "none", "stroke-width", 2, "stroke-linejoin", "round"),
    THIN("fill", "none", "stroke-width", 1.25, "stroke-linejoin", "round"),
    SPOKE("fill", "none", "stroke-width", 1.25, "opacity", 0.35),
    MARK("fill", Colour.PAPER, "stroke-width", 1.6),
    LINK("stroke", Colour.FAINT, "opacity", 0.6),
    LOST("stroke", Colour.C1, "opacity", 0.6, "stroke-dasharray", "4 3"),
    ALIVE("fill", Colour.C0, "stroke", Colour.PAPER),
    DEAD("stroke", Colour.C1, "stroke-width", 3),
    REMOTE("fill", Colour.PAPER, "stroke", Colour.C2, "stroke-width", 2),
    /// The patch of paper behind a label that lies on lines.
    BACKING("fill", Colour.PAPER, "opacity", 0.75);

    /// The values by the names of SVG's presentation attributes, which are also properties of CSS.
    @SuppressWarnings("ImmutableEnumChecker") // colours, numbers and strings
    final ImmutableMap<String, Object> properties;

    Pen(Object... namesAndValues) {
        this.properties = ImmutableMap.copyOf(Svg.pairs(namesAndValues));
    }

    /// The name of the pen's class on a page.
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /// The rule of the pen in a page's style sheet.
    String css() {
        StringBuilder rule = new StringBuilder(".drawing ." + this + " {");
        properties.forEach((name, value) -> rule.append(" " + name + ": ")
                .append(value instanceof Colour colour ? colour.css() : value)
                .append(name.equals("font-size") ? "px;" : ";"));
        return rule + " }";
    }
}
