package dsim.reports.chart;

import java.util.List;

/** The names to the left of a drawing's lanes. They take at most a third of its width. */
final class LaneNames {

    private static final double FONT = 13;

    private final double width;

    LaneNames(List<String> lanes, double drawingWidth) {
        double widest = lanes.stream()
                .mapToDouble(lane -> TextWidth.of(lane, FONT))
                .max()
                .orElse(0);
        this.width = StrictMath.min(widest, drawingWidth / 3);
    }

    /** Where the lanes begin. */
    double right() {
        return width + 20;
    }

    void draw(Svg svg, String lane, double middle) {
        svg.words(Pen.TEXT, right() - 8, middle + 4.5, "end", lane);
    }
}
