package dsim.algorithms.torrent.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithm.Deployment;
import dsim.algorithms.torrent.history.Distribution;
import dsim.algorithms.torrent.history.Downloads;
import dsim.algorithms.torrent.protocol.FileTransfer;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Column;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Table;
import dsim.document.Value;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.trace.MessageSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToDoubleFunction;

/// Adds the throughput of clients to the report of a run, beside the formula of Mathis. It has the clients to which the
/// formula applies: their links have a constant latency and lose segments independently.
///
/// Source: M. Mathis, J. Semke, J. Mahdavi, T. Ott, _The Macroscopic Behavior of the TCP Congestion Avoidance
/// Algorithm_, Computer Communication Review 27(3), 1997.
public final class ThroughputTable implements ReportObserver, MessageSink {

    private static final double SEGMENT_BITS = 8 * 1448;
    private static final double MEGA = 1e6;
    private static final String TITLE = "Throughput against loss";

    /// The properties of a client's path that the formula needs.
    private record Path(double loss, double roundTripSeconds) {

        static Optional<Path> of(Link toClient, Link toServer) {
            return toClient.loss() instanceof Loss.Independent loss
                            && loss.probability() > 0
                            && toClient.latency() instanceof Latency.Constant there
                            && toServer.latency() instanceof Latency.Constant back
                            && there.latencyNanos() + back.latencyNanos() > 0
                    ? Optional.of(
                            new Path(loss.probability(), Numbers.inSeconds(there.latencyNanos() + back.latencyNanos())))
                    : Optional.empty();
        }

        double bitsPerSecond() {
            return SEGMENT_BITS / roundTripSeconds * Math.sqrt(1.5 / loss);
        }
    }

    private record Row(Path path, int clients, double bitsPerSecond) {}

    private final Deployment<FileTransfer.Config> run;
    private final Downloads downloads = new Downloads();

    public ThroughputTable(Deployment<FileTransfer.Config> run) {
        this.run = run;
    }

    @Override
    public void on(TraceEvent event) {
        downloads.on(event);
    }

    @Override
    public ImmutableList<Section> sections() {
        List<Row> rows = rows();
        if (rows.size() < 2) {
            return ImmutableList.of();
        }
        Table table = Table.of("throughput", TITLE, rows)
                .with(Column.numbers("loss", "loss", "%"), row -> Value.of(100 * row.path.loss, 2))
                .with(
                        Column.numbers("roundTrip", "round trip", "ms"),
                        row -> Value.of(1e3 * row.path.roundTripSeconds, 1))
                .numbers("clients", "clients", Row::clients)
                .with(Column.numbers("measured", "measured", "Mbit/s"), row -> Value.of(row.bitsPerSecond / MEGA, 2))
                .with(Column.numbers("mathis", "Mathis", "Mbit/s"), row -> Value.of(row.path.bitsPerSecond() / MEGA, 2))
                .build();
        return ImmutableList.of(
                table,
                chart(rows),
                Answer.of("Mathis's formula gives segment size / round trip · √(1.5 / loss), if only loss limits TCP.")
                        .showing(table));
    }

    /// The clients that have the file, by path.
    private List<Row> rows() {
        Address server = run.config().server();
        Map<Path, List<Address>> clients =
                new TreeMap<>(Comparator.comparingDouble(Path::loss).thenComparingDouble(Path::roundTripSeconds));
        for (Address client : run.nodes()) {
            Path.of(run.link().apply(server, client), run.link().apply(client, server))
                    .ifPresent(path -> clients.computeIfAbsent(path, _ -> new ArrayList<>())
                            .add(client));
        }
        double bits = Distribution.ofServer(run.groups()).bits();
        List<Row> rows = new ArrayList<>();
        clients.forEach((path, nodes) -> {
            DoubleSummaryStatistics seconds = downloads.seconds(nodes);
            if (seconds.getCount() > 0) {
                rows.add(new Row(path, (int) seconds.getCount(), bits / seconds.getAverage()));
            }
        });
        return rows;
    }

    private static Chart chart(List<Row> rows) {
        double[] loss = column(rows, row -> 100 * row.path.loss);
        return Chart.titled("throughputChart", TITLE, Axis.log("loss [%]"), Axis.log("throughput [Mbit/s]"))
                .describedAs("The throughput of the clients against the loss of their links, with Mathis's formula.")
                .with(Series.line("Mathis's formula", loss, column(rows, row -> row.path.bitsPerSecond() / MEGA)))
                .with(Series.points("measured", loss, column(rows, row -> row.bitsPerSecond / MEGA))
                        .withColour(0))
                .build();
    }

    private static double[] column(List<Row> rows, ToDoubleFunction<Row> value) {
        return rows.stream().mapToDouble(value).toArray();
    }
}
