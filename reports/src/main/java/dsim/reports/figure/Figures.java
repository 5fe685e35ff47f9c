package dsim.reports.figure;

import com.google.common.collect.ImmutableList;
import dsim.document.ArrowDiagram;
import dsim.document.BoxDiagram;
import dsim.document.Chart;
import dsim.document.Document;
import dsim.document.GraphDiagram;
import dsim.document.RingDiagram;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Timeline;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// Chooses and names the figures of a report.
public final class Figures {

    /// The first lines of a figure's file, by which dsim recognizes its own files.
    public static final String FILE_START = "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<!-- Drawn by dsim -->\n";

    /// Larger graphs are not drawn.
    public static final int GRAPH_NODES_MAX = 350;

    private static final int NAME_MAX = 100;

    private Figures() {}

    /// The sections that can be drawn. The first is the main figure.
    public static ImmutableList<Section> of(Document report) {
        return Stream.concat(report.presentation().mainFigures().stream(), report.sections().stream())
                .filter(section -> section instanceof ArrowDiagram || isFigure(section))
                .distinct()
                .collect(ImmutableList.toImmutableList());
    }

    /// Whether a page draws a section as a figure.
    public static boolean isFigure(Section section) {
        if (section instanceof Chart chart) {
            return !chart.title().isEmpty() && !hasOnePosition(chart);
        } else if (section instanceof GraphDiagram graph) {
            return !graph.nodes().isEmpty() && graph.nodes().size() <= GRAPH_NODES_MAX;
        } else if (section instanceof RingDiagram ring) {
            return !ring.title().isEmpty();
        }
        return section instanceof Timeline || section instanceof BoxDiagram;
    }

    /// Whether the lines of a chart would be single points above one value of x. The report's tables show such numbers
    /// better.
    private static boolean hasOnePosition(Chart chart) {
        Set<Double> positions = new HashSet<>();
        chart.series().forEach(series -> series.x().forEach(positions::add));
        return positions.size() == 1
                && chart.series().stream()
                        .map(Series::shape)
                        .anyMatch(shape -> shape == Series.Shape.ESTIMATES || shape == Series.Shape.LINE);
    }

    /// The title of a figure as a file name without an ending. It contains only ASCII, which every locale can write.
    public static String name(Section figure) {
        String name = figure.title()
                .toLowerCase(Locale.ROOT)
                .replace("α", "alpha")
                .replaceAll("(?<=[0-9]),(?=[0-9])", "")
                .replaceAll(" [-−](?=[0-9])", " minus ")
                .replaceAll("[^a-z0-9]+", "-");
        name = name.substring(0, Math.min(name.length(), NAME_MAX)).replaceAll("^-|-$", "");
        return name.isEmpty() ? "figure" : name;
    }
}
