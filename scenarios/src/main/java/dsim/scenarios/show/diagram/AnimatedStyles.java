package dsim.scenarios.show.diagram;

import static dsim.scenarios.show.diagram.LoopingSvg.disc;
import static dsim.scenarios.show.diagram.LoopingSvg.label;
import static dsim.scenarios.show.diagram.LoopingSvg.text;

import dsim.document.Numbers;
import dsim.scenarios.show.diagram.AppearanceRecorder.Row;
import dsim.scenarios.show.diagram.NodeStyles.Look;
import dsim.scenarios.show.diagram.NodeStyles.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jgrapht.alg.drawing.model.Point2D;

/// Draws the [NodeStyles] of a scene into an animation.
final class AnimatedStyles {

    private static final int ROWS_MAX = 12;
    private static final int ROW_HEIGHT = 20;
    private static final int CELL_WIDTH = 30;
    private static final int CELLS_LEFT = 90;
    private static final int COLUMNS = 21;
    private static final double MARK_RADIUS = 5;
    private static final String WRONG = "#e5372b";

    /// Draws one part of a look.
    private interface Part {
        String of(int position, Look look, long nanos);
    }

    private final Scene scene;
    private final LoopingSvg svg;
    private final UnaryOperator<Point2D> toImage;
    private final double radius;

    /// The nodes that have a row of cells.
    private final List<Integer> rows;

    AnimatedStyles(Scene scene, LoopingSvg svg, UnaryOperator<Point2D> toImage, double radius) {
        this.scene = scene;
        this.svg = svg;
        this.toImage = toImage;
        this.radius = radius;
        this.rows = IntStream.range(0, scene.nodes.size())
                .filter(node -> scene.looks.steps.get(node).stream()
                        .anyMatch(step -> !step.look().state().row().title().isEmpty()))
                .limit(ROWS_MAX)
                .boxed()
                .toList();
    }

    private void each(Part part) {
        long end = scene.looks.endNanos.orElse(Long.MAX_VALUE);
        for (int position = 0; position < scene.looks.steps.size(); position++) {
            List<Step> steps = scene.looks.steps.get(position);
            String shown = "";
            long since = 0;
            for (Step step : steps) {
                String next = step.look().isCard() ? "" : part.of(position, step.look(), step.atNanos());
                if (!next.equals(shown)) {
                    if (since < step.atNanos()) {
                        svg.during(since, step.atNanos(), shown);
                    }
                    shown = next;
                    since = step.atNanos();
                }
            }
            svg.during(since, end, shown);
        }
    }

    /// The pointers and paths, which lie below the nodes.
    void arrows() {
        each((position, look, nanos) -> {
            StringBuilder arrows = new StringBuilder();
            if (look.pointer() >= 0) {
                arrows.append(arrow(position, look.pointer(), nanos, colour(look), false));
            }
            for (int i = 1; i < look.path().size(); i++) {
                arrows.append(arrow(look.path().get(i - 1), look.path().get(i), nanos, colour(look), true));
            }
            return arrows + pathLabels(look, nanos);
        });
    }

    /// A label stands before the middle of its arrow, so that the labels of opposite arrows do not meet.
    private String pathLabels(Look look, long nanos) {
        List<String> words = look.state().pathLabels();
        StringBuilder labels = new StringBuilder();
        for (int i = 0; i < Math.min(words.size(), look.path().size() - 1); i++) {
            Point2D from = place(look.path().get(i), nanos);
            Point2D at = between(from, between(from, place(look.path().get(i + 1), nanos)));
            labels.append(label(at.getX(), at.getY() + 4, "text-anchor='middle' class='halo'", words.get(i)));
        }
        return labels.toString();
    }

    /// The colours and shares of the nodes, and the marks.
    void fills() {
        each((position, look, nanos) -> {
            Point2D at = place(position, nanos);
            String colour = colour(look);
            if (look.place().isPresent()) {
                return look.state().turn().isPresent() ? disc(at, MARK_RADIUS, "fill:" + colour) : "";
            }
            String outline = "fill:" + colour + ";fill-opacity:.15;stroke-width:2.5;stroke:" + colour;
            return (look.state().group().isEmpty() ? "" : disc(at, radius, outline))
                    + share(at, look.state().percent(), colour);
        });
    }

    private String share(Point2D at, int percent, String colour) {
        String style = "fill-opacity:.5;fill:" + colour;
        if (percent == 0 || percent == 100) {
            return percent == 0 ? "" : disc(at, radius, style);
        }
        double level = radius * (1 - percent / 50.0);
        double half = Math.sqrt(radius * radius - level * level);
        String size = Numbers.fixed(radius, 1);
        return "<path transform='translate(" + text(at) + ")' d='M" + Numbers.fixed(half, 1) + ","
                + Numbers.fixed(level, 1)
                + "A" + size + "," + size + " 0 " + (percent > 50 ? 1 : 0) + " 1 " + Numbers.fixed(-half, 1) + ","
                + Numbers.fixed(level, 1) + "Z' style='" + style + "'/>";
    }

    /// The labels: outside of a ring, and else below their nodes.
    ///
    /// @param areNodesNamed otherwise the nodes are too many, and only marks have labels
    void labels(boolean areNodesNamed) {
        each((position, look, nanos) -> {
            boolean isMark = look.place().isPresent();
            String words = look.state().label();
            if (words.isEmpty() || (!isMark && (!areNodesNamed || words.equals(scene.nodes.get(position))))) {
                return "";
            }
            Point2D at = place(position, nanos);
            String style = " class='halo' style='fill:" + colour(look) + "'";
            if (look.state().turn().isEmpty()) {
                return label(at.getX(), at.getY() + (isMark ? 4 : radius + 15), "text-anchor='middle'" + style, words);
            }
            boolean isLeft = at.getX() < toImage.apply(scene.layout.middle()).getX();
            double aside = (isMark ? MARK_RADIUS : radius) + 6;
            return label(
                    at.getX() + (isLeft ? -aside : aside),
                    at.getY() - (isMark ? 0 : 4),
                    (isLeft ? "text-anchor='end'" : "") + style,
                    words);
        });
    }

    /// The height of the rows of cells with their title.
    int rowsHeight() {
        return rows.isEmpty() ? 0 : (rows.size() + 1) * ROW_HEIGHT + 8;
    }

    /// The rows of cells. All show the same columns: those that end with the longest row.
    void rows(int top) {
        List<Long> times = new ArrayList<>();
        rows.forEach(node -> scene.looks.steps.get(node).forEach(step -> times.add(step.atNanos())));
        times.add(scene.looks.endNanos.orElse(Long.MAX_VALUE));
        List<Long> sorted = times.stream().distinct().sorted().toList();
        for (int i = 0; i + 1 < sorted.size(); i++) {
            if (sorted.get(i) <= svg.toNanos && sorted.get(i + 1) > svg.fromNanos) {
                svg.during(sorted.get(i), sorted.get(i + 1), rowsAt(sorted.get(i), top));
            }
        }
    }

    private String rowsAt(long nanos, int top) {
        List<Row> now =
                rows.stream().map(node -> lookAt(node, nanos).state().row()).toList();
        int first = Math.max(
                0,
                now.stream()
                                .mapToInt(row -> row.skipped() + row.cells().size())
                                .max()
                                .orElse(0)
                        - COLUMNS);
        String title = now.stream()
                .map(Row::title)
                .filter(text -> !text.isEmpty())
                .findFirst()
                .orElse("");
        StringBuilder cells = new StringBuilder(
                label(12, top + 14, "class='faint'", title + (first > 0 ? ", from no. " + (first + 1) : "")));
        for (int i = 0; i < now.size(); i++) {
            Row row = now.get(i);
            int y = top + (i + 1) * ROW_HEIGHT;
            cells.append(label(12, y + 14, "", scene.nodes.get(rows.get(i))));
            for (int index = Math.max(first, row.skipped());
                    index < row.skipped() + row.cells().size();
                    index++) {
                cells.append(cell(
                        CELLS_LEFT + (index - first) * CELL_WIDTH,
                        y,
                        row.cells().get(index - row.skipped()),
                        index < row.marked()));
            }
        }
        return cells.toString();
    }

    private String cell(int x, int y, String words, boolean isMarked) {
        String colour = "var(--c" + scene.looks.colourOfCell(words) + ")";
        return "<path d='M" + x + "," + (y + 1) + "h" + (CELL_WIDTH - 2) + "v" + (ROW_HEIGHT - 3) + "H" + x
                + "Z' style='stroke:" + colour
                + ";fill:" + (isMarked ? colour : "none") + "'/>"
                + label(
                        x + CELL_WIDTH / 2.0 - 1,
                        y + 14,
                        "text-anchor='middle' style='font-size:11px;fill:" + (isMarked ? "var(--paper)" : colour) + "'",
                        words);
    }

    /// The look at a time; before the first one, that one.
    private Look lookAt(int position, long nanos) {
        List<Step> steps = scene.looks.steps.get(position);
        int latest = 0;
        while (latest + 1 < steps.size() && steps.get(latest + 1).atNanos() <= nanos) {
            latest++;
        }
        return steps.get(latest).look();
    }

    private Point2D place(int position, long nanos) {
        return toImage.apply(
                position < scene.nodes.size()
                        ? scene.layout.place(position)
                        : lookAt(position, nanos).place().orElseThrow());
    }

    /// A path between nodes on a ring is bent, to keep clear of those that it passes.
    private String arrow(int from, int to, long nanos, String colour, boolean isPath) {
        Point2D start = place(from, nanos);
        Point2D end = place(to, nanos);
        Point2D bend = isPath && scene.layout.hasRing() && to < scene.nodes.size()
                ? between(between(start, end), toImage.apply(scene.layout.middle()))
                : start;
        double dx = end.getX() - bend.getX();
        double dy = end.getY() - bend.getY();
        double length = Math.sqrt(dx * dx + dy * dy);
        double gap = 2 + (to < scene.nodes.size() ? radius : MARK_RADIUS);
        if (length <= gap + radius) {
            return "";
        }
        double x = dx / length;
        double y = dy / length;
        Point2D tip = Point2D.of(end.getX() - gap * x, end.getY() - gap * y);
        Point2D base = Point2D.of(tip.getX() - 9 * x, tip.getY() - 9 * y);
        return "<path d='M" + text(start) + "Q" + text(bend) + " " + text(base) + "' style='fill:none;stroke:" + colour
                + ";stroke-width:" + (isPath ? "3" : "1.5") + "'/>"
                + "<path d='M" + text(tip) + "L" + text(Point2D.of(base.getX() - 4 * y, base.getY() + 4 * x)) + " "
                + text(Point2D.of(base.getX() + 4 * y, base.getY() - 4 * x)) + "Z' style='fill:" + colour + "'/>";
    }

    private static Point2D between(Point2D one, Point2D other) {
        return Point2D.of((one.getX() + other.getX()) / 2, (one.getY() + other.getY()) / 2);
    }

    private static String colour(Look look) {
        if (look.state().isWrong()) {
            return WRONG;
        }
        return look.colour() < 0 ? "var(--faint)" : "var(--c" + look.colour() + ")";
    }
}
