package dsim.scenarios.show.diagram;

import com.google.common.xml.XmlEscapers;
import dsim.document.Numbers;
import dsim.reports.print.PlainText;
import java.util.ArrayList;
import java.util.List;
import org.jgrapht.alg.drawing.model.Point2D;

/// The elements of an SVG image that shows a stretch of a run in a loop. Each element says when it is visible.
final class LoopingSvg {

    /// The last picture stays this long before the loop begins again.
    private static final double REST_MILLIS = 2000;

    final long fromNanos;
    final long toNanos;
    final double loopMillis;
    private final Pace pace;
    private final StringBuilder svg = new StringBuilder();

    LoopingSvg(Pace pace, long fromNanos, long toNanos) {
        this.pace = pace;
        this.fromNanos = fromNanos;
        this.toNanos = toNanos;
        this.loopMillis = millis(toNanos) + REST_MILLIS;
    }

    /// When an instant is shown.
    double millis(long nanos) {
        return pace.millisAt(Math.max(fromNanos, Math.min(toNanos, nanos))) - pace.millisAt(fromNanos);
    }

    void always(String elements) {
        svg.append(elements);
    }

    /// Shows elements between two instants of the run.
    void during(long from, long to, String elements) {
        if (to > Math.max(from, fromNanos) && from <= toNanos && !elements.isEmpty()) {
            visible(millis(from), to >= toNanos ? loopMillis : millis(to), elements);
        }
    }

    void visible(double fromMillis, double toMillis, String elements) {
        svg.append("<g opacity='0'>" + elements + "<animate attributeName='opacity' values='0;1;0' calcMode='discrete'"
                + timing(0, fromMillis, toMillis) + "/></g>\n");
    }

    String timing(double... millis) {
        List<String> shares = new ArrayList<>();
        for (double each : millis) {
            shares.add(Numbers.fixed(Math.min(1, each / loopMillis), 5));
        }
        return " keyTimes='" + String.join(";", shares) + "' dur='" + Math.round(loopMillis)
                + "ms' repeatCount='indefinite'";
    }

    @Override
    public String toString() {
        return svg.toString();
    }

    static String disc(Point2D at, double radius, String style) {
        return "<circle transform='translate(" + text(at) + ")' r='" + Numbers.fixed(radius, 1) + "' style='" + style
                + "'/>";
    }

    static String line(Point2D from, Point2D to, String attributes) {
        return "<path d='M" + text(from) + "L" + text(to) + "' " + attributes + "/>";
    }

    static String cross(Point2D at, double half, String attributes) {
        String corner = text(Point2D.of(at.getX() - half, at.getY() - half));
        long side = Math.round(2 * half);
        return "<path class='dead' d='M" + corner + "l" + side + " " + side + "m0 -" + side + "l-" + side + " " + side
                + "'" + attributes + "/>";
    }

    static String label(double x, double y, String attributes, String words) {
        return "<text x='" + Math.round(x) + "' y='" + Math.round(y) + "' " + attributes + ">" + escaped(words)
                + "</text>";
    }

    static String text(Point2D at) {
        return Math.round(at.getX()) + "," + Math.round(at.getY());
    }

    static String escaped(String words) {
        return XmlEscapers.xmlContentEscaper().escape(PlainText.escaped(words));
    }
}
