package dsim.algorithms.gossip.report;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.gossip.history.OverlayGraph;
import dsim.algorithms.gossip.history.QuotedFit;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.GraphDiagram;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Series;
import dsim.reports.stats.Tally;
import java.util.Arrays;
import java.util.stream.IntStream;

/// Draws an overlay and its degrees.
public final class OverlayPictures {
    private OverlayPictures() {}

    /// The drawing of the overlay, and the chart of its degrees if it has links.
    public static ImmutableList<Section> of(OverlayGraph overlay) {
        GraphDiagram drawing = new GraphDiagram("The overlay at the end", overlay.nodes());
        Tally tally = overlay.tally();
        return tally.indexOf(1) < tally.distinct()
                ? ImmutableList.of(drawing, chart(tally, overlay.doubts().isEmpty()))
                : ImmutableList.of(drawing);
    }

    private static Chart chart(Tally tally, boolean hasAlpha) {
        double[] degrees =
                IntStream.range(0, tally.distinct()).mapToDouble(tally::value).toArray();
        double[] shares = IntStream.range(0, tally.distinct())
                .mapToDouble(i -> (double) tally.reaching(i) / tally.n())
                .toArray();
        Chart.Builder chart = Chart.titled(
                        "overlay.degrees",
                        "Degrees of the live peers",
                        Axis.log("degree k"),
                        Axis.log("share of peers ≥ k"))
                .with(Series.points("overlay.degrees", degrees, shares));
        QuotedFit.of(tally).filter(_ -> hasAlpha).ifPresent(fit -> {
            double[] ends = {fit.xMin(), degrees[degrees.length - 1]};
            double[] fitted = Arrays.stream(ends)
                    .map(k -> fit.law().survival(k) * fit.tail() / fit.n())
                    .toArray();
            chart.with(Series.line(QuotedFit.nameOf(fit) + ", α = " + Numbers.fixed(fit.alpha(), 2), ends, fitted))
                    .caption("The fit covers the " + Numbers.counted(fit.tail(), "peer") + " with degree "
                            + Numbers.exact(fit.xMin())
                            + " or more. Any degrees have such a fit: 'measure powerlaw' tests"
                            + " whether they follow a power law.");
        });
        return chart.build();
    }
}
