package dsim.algorithms.gossip.metrics;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.primitives.Doubles;
import dsim.check.Measurement;
import dsim.check.ReportObserver;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.GraphDiagram;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Series;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import dsim.trace.TraceEvent;
import java.util.Arrays;
import java.util.stream.IntStream;

/** The pictures of a gossip run: the overlay, its degrees, and the coverage over time. The aggregates receive the events. */
record OverlayReport(Overlay overlay, Deliveries deliveries) implements ReportObserver {

    @Override
    public void on(TraceEvent event) {}

    @Override
    public ImmutableSet<TraceEvent.Kind> kinds() {
        return ImmutableSet.of();
    }

    @Override
    public ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        sections.add(new GraphDiagram("The overlay at the end", overlay.nodes()));
        Tally degrees = overlay.tally();
        if (degrees.indexOf(1) < degrees.distinct()) {
            sections.add(degrees(degrees));
        }
        Measurement coverage = deliveries.coverageOverTime();
        if (coverage.samples() > 0) {
            sections.add(coverage(coverage));
        }
        return sections.build();
    }

    private static Chart degrees(Tally tally) {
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
        PowerLawFit.usual(Scale.CONTINUOUS, tally).ifPresent(fit -> {
            double[] ends = {fit.xMin(), degrees[degrees.length - 1]};
            double[] fitted = Arrays.stream(ends)
                    .map(k -> fit.law().survival(k) * fit.tail() / fit.n())
                    .toArray();
            chart.with(Series.line("usual fit, α = " + Numbers.fixed(fit.alpha(), 2), ends, fitted))
                    .caption("The fit covers the " + Numbers.counted(fit.tail(), "peer") + " with degree "
                            + Numbers.exact(fit.xMin())
                            + " or more. Any degrees have such a fit: 'measure powerlaw' tests"
                            + " whether they follow a power law.");
        });
        return chart.build();
    }

    private static Chart coverage(Measurement curve) {
        double[] seconds =
                curve.parts().keySet().stream().mapToDouble(Double::parseDouble).toArray();
        return Chart.titled(
                        "gossip.coverage-over-time",
                        "Coverage over time",
                        Axis.linear("time [s]"),
                        Axis.linear("share").holding(0, 1))
                .with(Series.line(
                        "gossip.coverage-over-time",
                        seconds,
                        Doubles.toArray(curve.parts().values())))
                .caption("The share of the peers that have a message, by the time since it began.")
                .build();
    }
}
