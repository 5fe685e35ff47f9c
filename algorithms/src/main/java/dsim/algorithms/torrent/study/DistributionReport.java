package dsim.algorithms.torrent.study;

import static com.google.common.collect.ImmutableList.toImmutableList;

import com.google.common.collect.ImmutableList;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Column;
import dsim.document.Document;
import dsim.document.Paragraphs;
import dsim.document.Series;
import dsim.document.Status;
import dsim.document.Table;
import dsim.document.Value;
import dsim.reports.stats.Interval;
import dsim.reports.stats.MeanInterval;
import dsim.reports.stats.Summary;
import java.util.List;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;

/// The report of `measure distribution`: the measured times beside the least possible times.
record DistributionReport(LeastTimes least, ImmutableList<Run> runs) {

    private static final int CURVE_POINTS = 60;

    record Run(DistributionTrial trial, double seconds) {

        /// The time in units of F/u.
        double time() {
            return seconds / trial.exercise().uploadSeconds();
        }
    }

    /// How a chart or table gives times: people read seconds, and the JSON fields are in units of F/u.
    private enum Scale {
        SECONDS,
        RELATIVE;

        double unit(Exercise exercise) {
            return this == SECONDS ? 1 : exercise.uploadSeconds();
        }

        String key(String key) {
            return this == SECONDS ? "" : key;
        }

        String title(String title) {
            return this == SECONDS ? title : "";
        }
    }

    /// A row of the table.
    private record Case(Exercise exercise, int nodes) {}

    /// The runs of one distribution with the same number of nodes.
    private record Point(int nodes, Summary times) {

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

    Document document() {
        long beaten =
                runs.stream().filter(run -> run.seconds() < run.trial().bound()).count();
        Table table = table(Scale.SECONDS);
        return new Document(
                "Distribution time of a file",
                beaten == 0 ? Status.PASS : Status.FAIL,
                beaten == 0
                        ? "no run is faster than the lower bounds"
                        : beaten + " of " + runs.size() + " runs are faster than the lower bounds",
                ImmutableList.of(
                        chart(Scale.SECONDS),
                        table,
                        least.formulas(),
                        chart(Scale.RELATIVE),
                        table(Scale.RELATIVE),
                        notes(),
                        Answer.of(
                                        least.conclusion(),
                                        "The measured swarm runs BitTorrent in a scale model with 64 pieces. Unlike the formula, it cannot keep every link busy.")
                                .showing(table, least.formulas())),
                Optional.of(data()),
                ImmutableList.of());
    }

    /// Empty if the study was interrupted before these runs.
    private Optional<Point> point(Case of, boolean isSwarm, Scale scale) {
        double[] times = runs.stream()
                .filter(run -> run.trial().isSwarm() == isSwarm
                        && of.equals(
                                new Case(run.trial().exercise(), run.trial().nodes())))
                .mapToDouble(run -> run.seconds() / scale.unit(of.exercise()))
                .toArray();
        return times.length == 0 ? Optional.empty() : Optional.of(new Point(of.nodes(), Summary.of(times)));
    }

    private ImmutableList<Point> points(Exercise exercise, boolean isSwarm, Scale scale) {
        return least.sizes().stream()
                .flatMap(nodes -> point(new Case(exercise, nodes), isSwarm, scale).stream())
                .collect(toImmutableList());
    }

    private Optional<Value> measured(Case of, boolean isSwarm, Scale scale) {
        return point(of, isSwarm, scale)
                .map(point -> scale == Scale.SECONDS && point.interval().isEmpty()
                        ? Value.of(point.times().mean(), least.decimals())
                        : point.estimate());
    }

    private Value bound(Case of, boolean isSwarm, Scale scale) {
        return Value.of(
                of.exercise().bound(isSwarm, of.nodes()) / scale.unit(of.exercise()),
                scale == Scale.SECONDS ? least.decimals() : 3);
    }

    private Table table(Scale scale) {
        List<Case> cases = least.exercises().stream()
                .flatMap(exercise -> least.sizes().stream().map(nodes -> new Case(exercise, nodes)))
                .toList();
        Table.Columns<Case> table =
                Table.of(scale.key("distribution"), scale.title("Seconds until all N nodes have the file"), cases);
        if (scale == Scale.RELATIVE) {
            table.numbers("peerUp", "u", row -> row.exercise().peerUp());
        } else if (least.exercises().size() > 1) {
            table.words("", "upload of a peer", row -> row.exercise().peerRate());
        }
        return table.numbers("nodes", "N", Case::nodes)
                .numbers("serverBound", "server, least", row -> bound(row, false, scale))
                .numbers("server", "measured", row -> measured(row, false, scale))
                .numbers("peerBound", "peers, least", row -> bound(row, true, scale))
                .numbers("peers", "measured", row -> measured(row, true, scale))
                .build();
    }

    private Chart chart(Scale scale) {
        double fewest = least.sizes().getFirst();
        double most = least.largestSize();
        double[] x = IntStream.rangeClosed(0, CURVE_POINTS)
                .mapToDouble(i -> fewest * StrictMath.pow(most / fewest, (double) i / CURVE_POINTS))
                .toArray();
        Chart.Builder chart = Chart.titled(
                        scale.key("curves"),
                        scale.title("Time until all N nodes have the file"),
                        Axis.log("nodes N"),
                        Axis.log(scale == Scale.SECONDS ? "time [s]" : "time [F/u]"))
                .caption("If only the server uploads, the time grows in proportion to N. If the nodes also upload to"
                        + " each other, it levels off. Lines without marks are the least possible times, marks are measured"
                        + " means, with 95 % intervals where the runs give one.");
        Exercise first = least.exercises().getFirst();
        chart.with(
                Series.line("server only, least possible", x, curve(x, n -> first.serverBound(n) / scale.unit(first))));
        for (Exercise each : least.exercises()) {
            String name = least.qualified("with peers, least possible", each);
            chart.with(Series.line(name, x, curve(x, n -> each.peerBound(n) / scale.unit(each))));
        }
        chart.with(
                measured("server only, measured", points(first, false, scale)).withColour(0));
        for (Exercise each : least.exercises()) {
            chart.with(measured(least.qualified("with peers, measured", each), points(each, true, scale))
                    .withColour(1 + least.exercises().indexOf(each)));
        }
        return chart.build();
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
                        "The runs simulate 64 pieces of 256 KiB, with rates in the given proportions, and their times are"
                                + " converted to the given file and rates."
                                + " Like the formulas, the runs leave out the headers and windows of TCP (tcp: simple).",
                        "The lower bounds assume that the file can be divided without limit. A piece can be passed on"
                                + " only when it is complete: with 64 pieces and equal uplinks, 1000 nodes need at least"
                                + " (64 + ⌊log2 1000⌋)/64 = 1.14 times F/u (Mundinger, Weber, Weiss)."));
    }

    private Table data() {
        return Table.of("runs", "Runs", runs)
                .words("distribution", "distribution", run -> run.trial().isSwarm() ? "peers" : "server")
                .numbers("nodes", "nodes", run -> run.trial().nodes())
                .numbers("seed", "seed", run -> run.trial().seed())
                .with(Column.numbers("time", "time", "F/u"), run -> Value.of(run.time(), 4))
                .with(
                        Column.numbers("bound", "least", "F/u"),
                        run -> Value.of(
                                run.trial().bound() / run.trial().exercise().uploadSeconds(), 4))
                .with(Column.numbers("seconds", "time", "s"), run -> Value.of(run.seconds(), 3))
                .with(
                        Column.numbers("boundSeconds", "least", "s"),
                        run -> Value.of(run.trial().bound(), 3))
                .with(
                        Column.numbers("peerUp", "u", "bit/s"),
                        run -> run.trial().exercise().peerUp())
                .build();
    }
}
