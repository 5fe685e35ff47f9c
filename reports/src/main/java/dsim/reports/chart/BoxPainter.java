package dsim.reports.chart;

import dsim.document.BoxDiagram;
import dsim.document.BoxDiagram.Box;
import dsim.document.BoxDiagram.Link;
import dsim.document.BoxDiagram.Stroke;
import dsim.document.BoxDiagram.Tone;
import java.util.DoubleSummaryStatistics;

/// Draws boxes and arrows, centred below their title.
final class BoxPainter {

    private static final double TOP = 40;
    private static final double LINE = 16;
    private static final double PADDING = 4;
    private static final double HEAD = 9;

    /// The label of a longer arrow stands past the middle, so that the labels within a triangle do not meet.
    private static final double LONG_ARROW = 150;

    /// The distance from the baseline of a text to its middle.
    private static final double BASELINE = 4.5;

    private final BoxDiagram diagram;
    private final double width;
    private final double height;
    private final double shiftX;
    private final double shiftY;

    /// Prepares a drawing, which is wider than `widthMin` only if the boxes need that.
    BoxPainter(BoxDiagram diagram, double widthMin) {
        DoubleSummaryStatistics xs = new DoubleSummaryStatistics();
        DoubleSummaryStatistics ys = new DoubleSummaryStatistics();
        for (Box box : diagram.boxes()) {
            xs.accept(box.x() - halfWidth(box));
            xs.accept(box.x() + halfWidth(box));
            ys.accept(box.y() - halfHeight(box));
            ys.accept(box.y() + halfHeight(box));
        }
        this.diagram = diagram;
        this.width = StrictMath.max(widthMin, xs.getMax() - xs.getMin());
        this.shiftX = (width - xs.getMin() - xs.getMax()) / 2;
        this.shiftY = TOP - ys.getMin();
        this.height = ys.getMax() + shiftY + 2 * PADDING;
    }

    private static double halfWidth(Box box) {
        return StrictMath.max(box.widthMin() / 2, TextWidth.widest(box.lines()) / 2 + 1.5 * PADDING);
    }

    private static double halfHeight(Box box) {
        return box.lines().size() * LINE / 2 + PADDING;
    }

    String painted(Svg.Medium medium) {
        Svg svg = new Svg(medium, width, height, diagram.title(), diagram.caption());
        svg.words(Pen.TITLE, 0, 22, "start", diagram.title());
        diagram.links().forEach(link -> draw(svg, link));
        diagram.boxes().forEach(box -> draw(svg, box));
        return svg.finished(diagram.caption());
    }

    private void draw(Svg svg, Box box) {
        double x = box.x() + shiftX;
        double y = box.y() + shiftY;
        if (box.tone() != Tone.HEADING) {
            String frame = rectangle(x, y, halfWidth(box), halfHeight(box));
            Colour colour = colour(box.tone());
            svg.element("path", "class", Pen.MARK, "d", frame, "stroke", colour);
            svg.element("path", "d", frame, "fill", colour, "fill-opacity", box.tone() == Tone.PLAIN ? 0 : 0.12);
        }
        double baseline = y - (box.lines().size() - 1) * LINE / 2 + BASELINE;
        for (String line : box.lines()) {
            svg.words(Pen.TEXT, x, baseline, "middle", line);
            baseline += LINE;
        }
    }

    private static Colour colour(Tone tone) {
        return switch (tone) {
            case HEADING, PLAIN -> Colour.C5;
            case HIGHLIGHTED -> Colour.C0;
            case PASSED -> Colour.C2;
            case FAILED -> Colour.C1;
        };
    }

    private static String rectangle(double x, double y, double halfWidth, double halfHeight) {
        return Svg.path(
                "M", x - halfWidth, y - halfHeight, "H", x + halfWidth, "V", y + halfHeight, "H", x - halfWidth, "z");
    }

    private void draw(Svg svg, Link link) {
        Box from = link.from();
        Box to = link.to();
        if (link.stroke() == Stroke.FAINT_LINE) {
            String line = Svg.path("M", from.x() + shiftX, from.y() + shiftY, "L", to.x() + shiftX, to.y() + shiftY);
            svg.element("path", "class", Pen.SPOKE, "d", line, "stroke", Colour.FAINT);
            return;
        }
        double fromX = nearest(from, to.x());
        double toX = nearest(to, fromX);
        double length = StrictMath.hypot(toX - fromX, to.y() - from.y());
        double dx = (toX - fromX) / length;
        double dy = (to.y() - from.y()) / length;
        double aside = hasWayBack(link) ? 2 * PADDING : 0;
        double x = fromX + shiftX - dy * aside;
        double y = from.y() + shiftY + dx * aside;
        double start = toFrame(from, dx, dy);
        double tip = length - toFrame(to, dx, dy);
        double base = tip - HEAD;
        Look look = new Look(Colour.C0, link.stroke() == Stroke.DASHED_ARROW ? "7 5" : "none", "");
        look.path(svg, Pen.LINE, Svg.path("M", x + start * dx, y + start * dy, "L", x + base * dx, y + base * dy));
        look.head(svg, x + base * dx, y + base * dy, x + tip * dx, y + tip * dy);
        if (!link.label().isEmpty()) {
            double half = TextWidth.of(link.label(), Svg.FONT) / 2;
            double clear = StrictMath.abs(dy) * half + StrictMath.abs(dx) * LINE / 2 + PADDING;
            double along = start + (tip - start) * (tip - start > LONG_ARROW ? 0.6 : 0.5);
            double labelX = x + dx * along - dy * clear;
            double labelY = y + dy * along + dx * clear;
            svg.element("path", "class", Pen.BACKING, "d", rectangle(labelX, labelY, half, LINE / 2));
            svg.words(Pen.TEXT, labelX, labelY + BASELINE, "middle", link.label());
        }
    }

    /// Two arrows in opposite directions keep to their right, so that they do not hide each other.
    private boolean hasWayBack(Link link) {
        return diagram.links().stream()
                .anyMatch(other -> other.from().equals(link.to()) && other.to().equals(link.from()));
    }

    /// The x at which an arrow aims. In a flat box, it is near the other end, so that the arrow is not flat too.
    private static double nearest(Box box, double x) {
        double room = StrictMath.max(0, halfWidth(box) - 2 * halfHeight(box));
        return Math.clamp(x, box.x() - room, box.x() + room);
    }

    /// The distance from the point at which an arrow aims to the frame, in a direction of length 1.
    private static double toFrame(Box box, double dx, double dy) {
        double beside = box.x() + halfWidth(box) - nearest(box, Double.POSITIVE_INFINITY);
        return 1 / StrictMath.max(StrictMath.abs(dx) / beside, StrictMath.abs(dy) / halfHeight(box));
    }
}
