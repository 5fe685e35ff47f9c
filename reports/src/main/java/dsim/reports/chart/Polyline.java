package dsim.reports.chart;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/// A line through points from left to right. Points that are not needed are left out: the line passes them by at most a
/// third of a pixel.
///
/// Source: H. Imai, M. Iri, _Polygonal approximations of a curve_, 1988 (the cone of slopes that pass all points left
/// out).
final class Polyline {

    private static final double TOLERANCE = 0.33;

    private record Point(double x, double y) {}

    private final List<Point> points = new ArrayList<>();

    /// The slopes from the last but one point that pass all points left out since.
    private double leastSlope;

    private double mostSlope;

    void add(double x, double y) {
        Point next = new Point(x, y);
        if (points.size() > 1 && isPassing(next)) {
            points.removeLast();
        } else {
            leastSlope = Double.NEGATIVE_INFINITY;
            mostSlope = Double.POSITIVE_INFINITY;
        }
        if (!points.isEmpty()) {
            Point from = points.getLast();
            leastSlope = StrictMath.max(leastSlope, slope(from, x, y - TOLERANCE));
            mostSlope = StrictMath.min(mostSlope, slope(from, x, y + TOLERANCE));
        }
        points.add(next);
    }

    private boolean isPassing(Point next) {
        double slope = slope(points.get(points.size() - 2), next.x(), next.y());
        return leastSlope <= slope && slope <= mostSlope;
    }

    /// Infinite, or NaN, if the line is vertical: then all points are needed.
    private static double slope(Point from, double x, double y) {
        return (y - from.y()) / (x - from.x());
    }

    boolean isEmpty() {
        return points.isEmpty();
    }

    /// The line as an SVG path.
    String path() {
        return path("M", points);
    }

    /// A path along this line and back along another one.
    String around(Polyline back) {
        return path() + path("L", back.points.reversed()) + "Z";
    }

    private static String path(String start, List<Point> points) {
        return points.stream().map(point -> Svg.path(point.x(), point.y())).collect(Collectors.joining("L", start, ""));
    }
}
