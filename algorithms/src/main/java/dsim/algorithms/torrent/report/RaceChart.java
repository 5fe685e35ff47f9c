package dsim.algorithms.torrent.report;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.torrent.protocol.TransferObservation.Joined;
import dsim.algorithms.torrent.protocol.TransferObservation.PieceCompleted;
import dsim.check.ReportObserver;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Series;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Charts how much of the file each group has over time. Clients and peers share the chart, so that a reader can
/// compare them.
public final class RaceChart implements ReportObserver, StateSink {

    private static final int POINTS_MAX = 50;

    private static final class Group {

        /// When the first node has joined, and then when each piece has arrived.
        private final List<Double> seconds = new ArrayList<>();

        private long piecesNeeded;

        Series line(String name) {
            int pieces = seconds.size() - 1;
            int points = Math.min(POINTS_MAX, pieces);
            double[] times = new double[points + 1];
            double[] percents = new double[points + 1];
            for (int i = 0; i <= points; i++) {
                int received = (int) ((long) pieces * i / Math.max(1, points));
                times[i] = seconds.get(received);
                percents[i] = 100.0 * received / piecesNeeded;
            }
            return Series.line(name, times, percents);
        }
    }

    private record Download(Group group, BitSet pieces) {}

    private final Map<String, Group> groups = new TreeMap<>();
    private final Map<Address, Download> downloads = new HashMap<>();

    @Override
    public void on(TraceEvent event) {
        if (event.subject() instanceof Joined joined && joined.missing() > 0 && !downloads.containsKey(event.node())) {
            Group group = groups.computeIfAbsent(event.node().host().replaceFirst("\\d+$", ""), _ -> new Group());
            if (group.seconds.isEmpty()) {
                group.seconds.add(Numbers.inSeconds(event.timeNanos()));
            }
            group.piecesNeeded += joined.missing();
            downloads.put(event.node(), new Download(group, new BitSet()));
        } else if (event.subject() instanceof PieceCompleted completed) {
            Download download = downloads.get(event.node());
            if (download != null && !download.pieces().get(completed.piece())) {
                download.pieces().set(completed.piece());
                download.group().seconds.add(Numbers.inSeconds(event.timeNanos()));
            }
        }
    }

    @Override
    public ImmutableList<Section> sections() {
        Chart.Builder chart = Chart.titled(
                        "",
                        "The race for the file",
                        Axis.time(),
                        Axis.linear("share of the file [%]").holding(0, 100))
                .caption(
                        "Each line shows the mean of a group's nodes. It reaches 100 % when the last node has the whole file.");
        groups.forEach((name, group) -> chart.with(group.line(name)));
        return groups.isEmpty() ? ImmutableList.of() : ImmutableList.of(chart.build());
    }
}
