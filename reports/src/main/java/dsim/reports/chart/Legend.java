package dsim.reports.chart;

import java.util.ArrayList;
import java.util.List;

/// The legend of a drawing: symbols with their names, wrapped to the width of the drawing.
final class Legend {

    /// The maximum width of a symbol.
    static final double SYMBOL = 26;

    private static final double ROW = 19;

    interface Symbol {

        /// Draws a symbol.
        ///
        /// @param index the index of the name
        /// @param x the left edge of the symbol
        /// @param middle the y coordinate of its centre
        void draw(int index, double x, double middle);
    }

    /// The lines of each name. A name that is wider than the drawing has several, and a row of its own.
    private final List<List<String>> names;

    private final List<List<Integer>> rows = new ArrayList<>();

    Legend(List<String> names, double width) {
        this.names = names.stream()
                .map(name -> TextWidth.wrap(name, Svg.FONT, width - SYMBOL - 8))
                .toList();
        double used = width;
        for (int i = 0; i < names.size(); i++) {
            if (used + width(i) > width) {
                rows.add(new ArrayList<>());
                used = 0;
            }
            rows.getLast().add(i);
            used += width(i);
        }
    }

    private double width(int index) {
        return SYMBOL + 8 + TextWidth.of(String.join(" ", names.get(index)), Svg.FONT) + 16;
    }

    double height() {
        return rows.stream().mapToDouble(this::height).sum();
    }

    private double height(List<Integer> row) {
        return names.get(row.getFirst()).size() * ROW;
    }

    void draw(Svg svg, double top, Symbol symbol) {
        double baseline = top + 13;
        for (List<Integer> row : rows) {
            double x = 0;
            for (int index : row) {
                symbol.draw(index, x, baseline - 4.5);
                List<String> lines = names.get(index);
                for (int i = 0; i < lines.size(); i++) {
                    svg.words(Pen.TEXT, x + SYMBOL + 8, baseline + i * ROW, "start", lines.get(i));
                }
                x += width(index);
            }
            baseline += height(row);
        }
    }
}
