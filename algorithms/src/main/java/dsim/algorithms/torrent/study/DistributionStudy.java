package dsim.algorithms.torrent.study;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Param;
import dsim.algorithm.Study;
import dsim.algorithm.Trials;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Numbers;
import dsim.document.Paragraphs;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.reports.stats.Interval;
import dsim.reports.stats.MeanInterval;
import dsim.reports.stats.Summary;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** {@code measure distribution}: the textbook's curves of a server and of peers, with measured times on them. */
public final class DistributionStudy {

    private static final int CURVE_POINTS = 60;

    private DistributionStudy() {}

    public record Options(
            @Param(
                    value = "numbers of nodes that need the file",
                    byDefault = "[10, 30, 100, 1000]",
                    min = "1",
                    max = "10000")
            ImmutableList<Integer> sizes,

            @Param(value = "runs of the swarm for each number of nodes", byDefault = "3", min = "1", max = "1000")
            int runs) {

        public Options {
            if (sizes.isEmpty()) {
                throw new IllegalArgumentException("no sizes: write --sizes 10,100");
            }
        }
    }

    private record Run(DistributionTrial trial, double time) {}

    /** The runs of one distribution with the same number of nodes. */
    private record Point(boolean isSwarm, int nodes, Summary times) {

        private Optional<Interval> interval() {
            return MeanInterval.of(times, MeanInterval.Kind.AMOUNT).interval();
        }

        private double low() {
            return interval().map(Interval::low).orElse(times.mean());
        }

        private double high() {
            return interval().map(Interval::high).orElse(times.mean());
        }

        private Value estimate() {
            return times.n() > 1
                    ? MeanInterval.of(times, MeanInterval.Kind.AMOUNT).estimate()
                    : Value.of(times.mean(), 3);
        }
    }

    public static Study<Options> study() {
        return new Study<>(
                "distribution",
                "measures how long a server and peers need to distribute a file",
                Options.class,
                DistributionStudy::report);
    }

    private static Document report(Options options, Trials trials) {
        ImmutableList<DistributionTrial> planned = options.sizes().stream()
                .distinct()
                .flatMap(nodes -> Stream.concat(
                        Stream.of(new DistributionTrial(false, nodes, 1)),
                        LongStream.rangeClosed(1, options.runs())
                                .mapToObj(seed -> new DistributionTrial(true, nodes, seed))))
                .sorted(Comparator.comparingInt(DistributionTrial::cost))
                .collect(toImmutableList());
        ImmutableList<Run> runs = trials.run(planned, trial -> new Run(trial, trial.measure(trials)));
        ImmutableList<Point> servers = points(runs, false);
        ImmutableList<Point> swarms = points(runs, true);
        long beaten =
                runs.stream().filter(run -> run.time() < run.trial().bound()).count();
        return new Document(
                "Distribution time of a file",
                beaten == 0 ? Status.PASS : Status.FAIL,
                beaten == 0
                        ? "no run is faster than the lower bounds"
                        : beaten + " of " + runs.size() + " runs are faster than the lower bounds",
                ImmutableList.of(chart(servers, swarms), table(servers, swarms), notes(), answer(servers, swarms)),
                Optional.of(data(runs)),
                ImmutableList.of());
    }

    private static Answer answer(ImmutableList<Point> servers, ImmutableList<Point> swarms) {
        Point server = servers.get(servers.size() - 1);
        Point swarm = swarms.get(swarms.size() - 1);
        return Answer.of("For " + Numbers.counted(server.nodes(), "node") + ", a server needs "
                        + Numbers.significant(server.times().mean(), 3)
                        + " times as long as one of them takes to upload the file (F/u), and a swarm "
                        + Numbers.significant(swarm.times().mean(), 3) + " times.")
                .showing(table(servers, swarms));
    }

    private static ImmutableList<Point> points(ImmutableList<Run> runs, boolean isSwarm) {
        return runs.stream()
                .filter(run -> run.trial().isSwarm() == isSwarm)
                .mapToInt(run -> run.trial().nodes())
                .distinct()
                .sorted()
                .mapToObj(nodes -> new Point(isSwarm, nodes, Summary.of(times(runs, isSwarm, nodes))))
                .collect(toImmutableList());
    }

    private static double[] times(ImmutableList<Run> runs, boolean isSwarm, int nodes) {
        return runs.stream()
                .filter(run -> run.trial().isSwarm() == isSwarm && run.trial().nodes() == nodes)
                .mapToDouble(Run::time)
                .toArray();
    }

    private static Table table(ImmutableList<Point> servers, ImmutableList<Point> swarms) {
        return Table.of(
                        "distribution",
                        "Time until all N nodes have the file, in units of F/u",
                        Stream.concat(servers.stream(), swarms.stream())
                                .map(Point::nodes)
                                .distinct()
                                .sorted()
                                .toList())
                .numbers("nodes", "N", nodes -> nodes)
                .numbers("serverBound", "server, least", nodes -> Value.of(DistributionTrial.serverBound(nodes), 3))
                .numbers("server", "measured", nodes -> estimate(servers, nodes))
                .numbers("peerBound", "peers, least", nodes -> Value.of(DistributionTrial.peerBound(nodes), 3))
                .numbers("peers", "measured", nodes -> estimate(swarms, nodes))
                .build();
    }

    private static Value estimate(ImmutableList<Point> points, int nodes) {
        return points.stream()
                .filter(point -> point.nodes() == nodes)
                .findFirst()
                .map(Point::estimate)
                .orElse(Value.NONE);
    }

    private static Chart chart(ImmutableList<Point> servers, ImmutableList<Point> swarms) {
        double least = servers.get(0).nodes();
        double most = Stream.concat(servers.stream(), swarms.stream())
                .mapToInt(Point::nodes)
                .max()
                .orElseThrow();
        double[] x = IntStream.rangeClosed(0, CURVE_POINTS)
                .mapToDouble(i -> least * StrictMath.pow(most / least, (double) i / CURVE_POINTS))
                .toArray();
        return Chart.titled(
                        "curves", "Time until all N nodes have the file", Axis.log("nodes N"), Axis.log("time [F/u]"))
                .caption("If only the server uploads, the time grows in proportion to N. If the nodes also upload to"
                        + " each other, it levels off a little above F/u, the time in which one node uploads the"
                        + " whole file. Lines without marks are the least possible times, marks are measured"
                        + " means, with 95 % intervals where the runs give one.")
                .with(Series.line("server only, least: N F/u_s", x, curve(x, DistributionTrial::serverBound)))
                .with(Series.line("with peers, least: N F/(u_s + N u)", x, curve(x, DistributionTrial::peerBound)))
                .with(measured("server only, measured", servers).withColour(0))
                .with(measured("with peers, measured", swarms).withColour(1))
                .build();
    }

    private static double[] curve(double[] x, DoubleUnaryOperator bound) {
        return DoubleStream.of(x).map(bound).toArray();
    }

    private static Series measured(String name, ImmutableList<Point> points) {
        return Series.estimates(
                name,
                numbers(points, Point::nodes),
                numbers(points, point -> point.times().mean()),
                numbers(points, Point::low),
                numbers(points, Point::high));
    }

    private static double[] numbers(ImmutableList<Point> points, ToDoubleFunction<Point> number) {
        return points.stream().mapToDouble(number).toArray();
    }

    private static Paragraphs notes() {
        return new Paragraphs(
                "notes",
                "Notes",
                ImmutableList.of(
                        "The server is measured once, since nothing in its runs is random; the peers with 95 %"
                                + " intervals if there are at least 10 runs (--runs) and enough of them differ.",
                        "F/u is the time in which a node uploads the file: one hour in the textbook (Kurose, Ross),"
                                + " 134 s in these runs, with 64 pieces of 256 KiB and u = 1 Mbit/s. The server has u_s ="
                                + " 10 u. Like the formulas, the runs leave out the headers and windows of TCP (tcp: simple).",
                        "The lower bounds assume that the file can be divided without limit. A piece can be passed on"
                                + " only when it is complete: with 64 pieces and equal uplinks, 1000 nodes need at least"
                                + " (64 + ⌊log2 1000⌋)/64 = 1.14 (Mundinger, Weber, Weiss)."));
    }

    private static Table data(ImmutableList<Run> runs) {
        return Table.of("runs", "Runs", runs)
                .words("distribution", "distribution", run -> run.trial().isSwarm() ? "peers" : "server")
                .numbers("nodes", "nodes", run -> run.trial().nodes())
                .numbers("seed", "seed", run -> run.trial().seed())
                .with(Column.numbers("time", "time", "F/u"), run -> Value.of(run.time(), 4))
                .with(
                        Column.numbers("bound", "least", "F/u"),
                        run -> Value.of(run.trial().bound(), 4))
                .build();
    }
}
