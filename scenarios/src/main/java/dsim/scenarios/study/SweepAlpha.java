package dsim.scenarios.study;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.document.Numbers;
import dsim.reports.stats.PowerLawStudy;
import dsim.scenarios.study.SweepReport.Point;
import java.util.Arrays;
import java.util.List;
import java.util.stream.DoubleStream;

/** The exponent α in a sweep of a gossip network, with its caveats. */
final class SweepAlpha {
    private static final String METRIC = "overlay.alpha";

    private SweepAlpha() {}

    /** Adds α after the first metric if the overlay's size varies, because that is the lab's own experiment. */
    static ImmutableList<String> addedTo(ImmutableList<String> metrics, List<Point> points) {
        boolean variesSize = points.get(0).point().values().keySet().stream().anyMatch(path -> path.endsWith(".count"));
        if (!variesSize || points.stream().noneMatch(point -> point.values().containsKey(METRIC))) {
            return metrics;
        }
        return ImmutableSet.<String>builder()
                .add(metrics.get(0), METRIC)
                .addAll(metrics)
                .build()
                .asList();
    }

    /** Names the fit, and warns of few peers; empty if α is not shown. */
    static String caveat(List<Point> points, List<String> metrics) {
        if (!metrics.contains(METRIC)) {
            return "";
        }
        boolean hasFewPeers = values(points, "overlay.edges.peers").anyMatch(peers -> peers < PowerLawStudy.TAIL_MIN);
        return "This α comes from the usual fit"
                + (hasFewPeers ? ", and is unreliable with fewer than " + PowerLawStudy.TAIL_MIN + " peers" : "")
                + ". To test for a power law, give the scenario to 'dsim measure alpha'.";
    }

    /** Says in how many runs α was fitted to an overlay that is not connected; empty if there is no such run. */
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
