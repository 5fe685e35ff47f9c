package dsim.algorithms.gossip.history;

import static dsim.algorithm.MetricDefinition.Unit.COUNT;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.algorithm.Aggregate;
import dsim.algorithm.MetricDefinition;
import dsim.check.Basis;
import dsim.check.Doubt;
import dsim.check.Measurement;
import dsim.document.GraphDiagram;
import dsim.document.Numbers;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import dsim.trace.TraceSink;
import java.util.Arrays;
import java.util.IntSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.TreeMap;

/// The metrics of an overlay that need only its graph. A subclass builds the graph from the events of a run.
public abstract class OverlayGraph implements TraceSink, Doubt.Source {

    /// The evidence behind the α of an overlay.
    public enum Evidence implements Basis {
        /// Whether the peers have joined, so that their degrees describe their choices.
        JOINS
    }

    private Optional<OverlayPaths> paths = Optional.empty();

    /// The metrics `overlay.*` of a kind of overlay.
    public static ImmutableList<MetricDefinition> metrics(Aggregate<? extends OverlayGraph> overlay) {
        return ImmutableList.of(
                overlay.metric(
                        "overlay.edges",
                        COUNT,
                        "links between live peers at the end; both peers must know the link, unless peers link without asking",
                        OverlayGraph::edges),
                overlay.metric(
                        "overlay.degrees",
                        COUNT,
                        "number of peers by degree at the end; the value is the mean degree",
                        OverlayGraph::degreeDistribution),
                overlay.metric(
                                "overlay.alpha",
                                COUNT,
                                "exponent of the degrees at the end by the usual fit; the part 'quoted' is the α that the answer prints",
                                OverlayGraph::alpha)
                        .restingOn(List.of(Evidence.JOINS)),
                overlay.metric(
                        "overlay.components",
                        COUNT,
                        "connected components of the overlay at the end",
                        OverlayGraph::components),
                overlay.metric(
                        "overlay.diameter",
                        COUNT,
                        "diameter of the largest component at the end",
                        OverlayGraph::diameter));
    }

    /// The neighbours of each live peer, both by their position among live peers.
    protected abstract int[][] graph();

    /// The number of links of each live peer.
    public abstract int[] degrees();

    /// The peers to draw, including the dead ones.
    public abstract List<GraphDiagram.Node> nodes();

    /// Must be called whenever a peer or a link comes or goes.
    protected final void onGraphChanged() {
        paths = Optional.empty();
    }

    /// The number of running peers that the graph lacks, because they are still joining.
    protected int joining() {
        return 0;
    }

    @Override
    public List<Doubt> doubts() {
        return unfinishedJoins(tally(), joining()).stream().toList();
    }

    /// The doubt about the α of an overlay in which more than a tenth of the peers have no link, or are still joining.
    /// The degrees then say nothing about a power law.
    ///
    /// @param joining the number of further peers, which have no degree yet
    public static Optional<Doubt> unfinishedJoins(Tally degrees, int joining) {
        long unfinished = QuotedFit.unlinked(degrees) + joining;
        long peers = degrees.n() + joining;
        if (10 * unfinished <= peers) {
            return Optional.empty();
        }
        String state = (unfinished == 1 ? " has " : " have ") + (joining == 0 ? "no link" : "not finished joining");
        return Optional.of(new Doubt(
                Doubt.Kind.MISSING,
                Evidence.JOINS,
                Numbers.grouped(unfinished) + " of " + Numbers.counted(peers, "peer") + state,
                "If they only need more time to join, stop later"));
    }

    public Tally tally() {
        return Tally.of(degrees());
    }

    /// The exponent by the usual fit; none if all degrees are equal.
    Measurement alpha() {
        Tally tally = tally();
        return PowerLawFit.usual(Scale.CONTINUOUS, tally)
                .map(fit -> Measurement.of(
                        tally.n(),
                        fit.alpha(),
                        ImmutableMap.of(
                                "quoted",
                                QuotedFit.of(tally).orElseThrow().alpha(),
                                "x-min",
                                fit.xMin(),
                                "tail",
                                (double) fit.tail(),
                                "discrete",
                                PowerLawFit.usual(Scale.DISCRETE, tally)
                                        .orElseThrow()
                                        .alpha())))
                .orElse(Measurement.NONE);
    }

    public Measurement edges() {
        IntSummaryStatistics degrees = Arrays.stream(degrees()).summaryStatistics();
        return Measurement.of(
                degrees.getCount(),
                degrees.getSum() / 2.0,
                degrees.getCount() == 0
                        ? ImmutableMap.of()
                        : ImmutableMap.of(
                                "peers", (double) degrees.getCount(),
                                "degree-min", (double) degrees.getMin(),
                                "degree-mean", degrees.getAverage(),
                                "degree-max", (double) degrees.getMax()));
    }

    /// Number of peers by degree, lowest degree first; the value is the mean degree.
    public Measurement degreeDistribution() {
        Map<Integer, Integer> count = new TreeMap<>();
        Arrays.stream(degrees()).forEach(degree -> count.merge(degree, 1, Integer::sum));
        ImmutableMap.Builder<String, Double> parts = ImmutableMap.builder();
        count.forEach((degree, number) -> parts.put(degree.toString(), (double) number));
        return new Measurement(degrees().length, Arrays.stream(degrees()).average(), parts.buildOrThrow());
    }

    public Measurement components() {
        return Measurement.of(
                paths().components(), paths().components(), ImmutableMap.of("largest", (double) paths().largest()));
    }

    /// Diameter of the largest component. Exact if its parts `least` and `most` agree, as they do in overlays of
    /// moderate size; otherwise there is no value.
    Measurement diameter() {
        OverlayPaths now = paths();
        if (now.largest() == 0) {
            return Measurement.NONE;
        }
        return new Measurement(
                now.largest(),
                now.least() < now.most() ? OptionalDouble.empty() : OptionalDouble.of(now.least()),
                ImmutableMap.of("least", (double) now.least(), "most", (double) now.most()));
    }

    private OverlayPaths paths() {
        if (paths.isEmpty()) {
            paths = Optional.of(OverlayPaths.of(graph()));
        }
        return paths.get();
    }
}
