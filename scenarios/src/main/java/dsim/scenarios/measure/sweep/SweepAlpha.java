package dsim.scenarios.measure.sweep;

import com.google.common.collect.ImmutableSet;
import dsim.document.Numbers;
import dsim.reports.stats.PowerLawStudy;
import dsim.scenarios.measure.sweep.SweepReport.Point;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The exponent α in a sweep of a gossip network, with its caveats.
final class SweepAlpha {
    private static final String METRIC = "overlay.alpha";
    private static final String QUOTED = METRIC + ".quoted";
    private static final String USUAL_DISCRETE = METRIC + ".discrete";
    private static final ImmutableSet<String> EXPONENTS = ImmutableSet.of(METRIC, QUOTED, USUAL_DISCRETE);

    private SweepAlpha() {}

    /// Adds α after the first metric if the sweep is about the overlay's size, because that is the lab's own
    /// experiment. The quoted α always comes before the other fits.
    ///
    /// @param overridden the paths that the command line sets for all points
    static List<String> addedTo(List<String> metrics, List<Point> points, List<String> overridden) {
        if (points.stream().noneMatch(point -> point.values().containsKey(QUOTED))) {
            return metrics;
        }
        Set<String> varied = points.getFirst().point().values().keySet();
        List<String> all = new ArrayList<>(metrics);
        if ((varied.isEmpty() ? overridden : varied).stream().anyMatch(path -> path.endsWith(".count"))) {
            all.add(1, QUOTED);
            all.add(METRIC);
        }
        return all.stream()
                .flatMap(metric -> EXPONENTS.contains(metric) ? Stream.of(QUOTED, metric) : Stream.of(metric))
                .distinct()
                .toList();
    }

    /// Names the fit of each α among the metrics, and warns of few peers; empty if no α is shown.
    static String caveat(List<Point> points, List<String> metrics) {
        List<String> exponents = metrics.stream().filter(EXPONENTS::contains).toList();
        if (exponents.isEmpty()) {
            return "";
        }
        boolean hasFewPeers = values(points, "overlay.edges.peers").anyMatch(peers -> peers < PowerLawStudy.TAIL_MIN);
        boolean isOnlyOne = exponents.size() == 1;
        String unreliable = (isOnlyOne ? ", and is" : ". Each α is") + " unreliable with fewer than "
                + PowerLawStudy.TAIL_MIN + " peers";
        return exponents.stream()
                        .map(metric ->
                                (isOnlyOne ? "This α" : "The α in " + metric) + " comes from " + fitOf(metric, points))
                        .collect(Collectors.joining(". "))
                + (hasFewPeers ? unreliable : "")
                + ". A sweep shows the mean α. For the median and a test for a power law, give the scenario to 'dsim measure alpha'.";
    }

    /// A run's quoted α equals its usual α exactly if the usual fit has stood in for the discrete fit.
    private static String fitOf(String metric, List<Point> points) {
        if (!metric.equals(QUOTED)) {
            return metric.equals(USUAL_DISCRETE) ? "the usual fit with discrete=True" : "the usual fit";
        }
        double[] quoted = values(points, QUOTED).toArray();
        double[] usual = values(points, METRIC).toArray();
        long standIns = IntStream.range(0, usual.length)
                .filter(run -> quoted[run] == usual[run])
                .count();
        if (standIns == 0 || standIns == quoted.length) {
            return standIns == 0 ? "the discrete fit" : "the usual fit";
        }
        return "the discrete fit in " + Numbers.counted(quoted.length - standIns, "run") + " and from the usual fit in "
                + Numbers.counted(standIns, "run");
    }

    /// Says in how many runs α was fitted to an overlay that is not connected; empty if there is no such run.
    static String splitOverlays(List<Point> points, List<String> metrics) {
        long split = values(points, "overlay.components")
                .filter(components -> components > 1)
                .count();
        return split == 0 || metrics.stream().noneMatch(name -> name.startsWith(METRIC))
                ? ""
                : "In " + Numbers.counted(split, "run")
                        + ", some peers have no link or the overlay falls apart, so α does not describe one network.";
    }

    private static DoubleStream values(List<Point> points, String metric) {
        return points.stream()
                .flatMapToDouble(point -> Arrays.stream(point.values().getOrDefault(metric, new double[0])));
    }
}
