package dsim.reports.chart;

/// The style of a series: colour, dash pattern and mark. Six styles are repeated cyclically.
///
/// @param dash the dash pattern in the syntax of SVG; `none` for solid lines
/// @param outline the outline of a mark, centred at 0, 0, as an SVG path
record Look(Colour colour, String dash, String outline) {

    private static final Colour[] COLOURS = {Colour.C0, Colour.C1, Colour.C2, Colour.C3, Colour.C4, Colour.C5};

    private static final String[] DASHES = {"none", "8 4", "2 3", "10 3 2 3", "5 2", "1 4"};

    private static final String[] OUTLINES = {
        "m-3.6 0a3.6 3.6 0 1 0 7.2 0a3.6 3.6 0 1 0 -7.2 0z",
        "m-3.3 -3.3h6.6v6.6h-6.6z",
        "m0 -4.4l4.2 7.4h-8.4z",
        "m0 -4.6l4.6 4.6l-4.6 4.6l-4.6 -4.6z",
        "m0 4.4l4.2 -7.4h-8.4z",
        "m-3.4 -3.4l6.8 6.8m0 -6.8l-6.8 6.8",
    };

    /// A cross that is larger than every mark, so that it is visible on top of a mark.
    static final Look FLAG = new Look(Colour.INK, DASHES[0], "m-7 -7l14 14m0 -14l-14 14");

    /// The style of the series with an index, from 0.
    static Look of(int index) {
        int turn = Math.floorMod(index, OUTLINES.length);
        return new Look(COLOURS[turn], DASHES[turn], OUTLINES[turn]);
    }

    /// This style in another colour.
    Look in(Colour other) {
        return new Look(other, dash, outline);
    }

    /// This style with a dashed line.
    Look dashed() {
        return withDashes(1);
    }

    /// This style with the dash pattern of a number. The number 0 gives a solid line.
    Look withDashes(int number) {
        return new Look(colour, DASHES[Math.floorMod(number, DASHES.length)], outline);
    }

    /// Draws a line.
    void path(Svg svg, Pen pen, String path) {
        svg.element("path", "class", pen, "d", path, "stroke", colour, "stroke-dasharray", dash);
    }

    /// Draws marks. For each, the path has a move to its position and the outline.
    void marks(Svg svg, String path) {
        svg.element("path", "class", Pen.MARK, "d", path, "stroke", colour);
    }

    /// Draws whiskers as solid lines.
    void whiskers(Svg svg, String path) {
        svg.element("path", "class", Pen.LINE, "d", path, "stroke", colour);
    }

    /// Draws the head of an arrow, from the middle of its base to its tip.
    void head(Svg svg, double baseX, double baseY, double x, double y) {
        double dx = (baseY - y) / 2.4;
        double dy = (x - baseX) / 2.4;
        area(svg, Svg.path("M", x, y, "L", baseX + dx, baseY + dy, "L", baseX - dx, baseY - dy, "z"), 1);
    }

    void area(Svg svg, String path, double opacity) {
        svg.element("path", "d", path, "fill", colour, "fill-opacity", opacity);
    }

    /// Fills a rectangle.
    void area(Svg svg, double x, double y, double width, double height, double opacity) {
        area(svg, Svg.path("M", x, y, "h", width, "v", height, "h", -width, "z"), opacity);
    }
}
