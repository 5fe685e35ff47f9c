package dsim.scenarios.run.report;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Sets;
import com.google.common.primitives.Doubles;
import dsim.actor.Address;
import dsim.algorithm.MetricDefinition;
import dsim.document.ArrowDiagram;
import dsim.document.ArrowDiagram.Arrow;
import dsim.document.Axis;
import dsim.document.Chart;
import dsim.document.Numbers;
import dsim.document.Section;
import dsim.document.Series;
import dsim.document.Timeline;
import dsim.fault.FaultKind;
import dsim.fault.plan.FaultPeriod;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.NodeSpan;
import dsim.scenarios.run.RoleChange;
import dsim.scenarios.run.RunResult;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// The charts of a run: roles and faults over time, messages over time, delays, and metrics that are curves.
///
/// @param others the names of other programs, by their addresses
record RunCharts(RunResult result, RunTimeline observed, ImmutableMap<String, String> others) {

    private static final int LANES_MAX = 24;
    private static final int TYPES_MAX = 4;
    private static final int VALUES_MIN = 40;

    /// The maximum number of time bins in a chart.
    private static final int BINS_MAX = 64;

    /// The ratio of largest to smallest delay from which the axis is logarithmic.
    private static final double LOG_FROM = 50;

    private static final String FLOW = "Messages over time";

    ImmutableList<Section> sections() {
        ImmutableList.Builder<Section> sections = ImmutableList.builder();
        if (!result.roles().isEmpty()
                || !observed.spans().isEmpty()
                || !result.ledger().lines().isEmpty()) {
            sections.add(timeline());
        }
        if (!observed.sent().isEmpty()) {
            long messages = observed.sent().values().stream()
                    .flatMapToLong(Arrays::stream)
                    .sum();
            sections.add(flow(title(FLOW, messages)));
        }
        if (observed.delays().length > 0) {
            sections.add(delays());
        }
        result.metrics().forEach((name, measured) -> {
            if (measured.isCurve()
                    && result.sections().stream().noneMatch(own -> own.key().equals(name))) {
                sections.add(curve(name, measured));
            }
        });
        return sections.build();
    }

    /// The figures for files. If the messages get no arrows, they get their chart, even if they are few.
    ImmutableList<Section> figures() {
        ImmutableList.Builder<Section> figures = ImmutableList.builder();
        ImmutableList<Section> sections = sections();
        if (!observed.arrows().isEmpty()) {
            return figures.add(arrows()).addAll(sections).build();
        }
        figures.addAll(Iterables.filter(sections, Timeline.class));
        if (!observed.sent().isEmpty()) {
            figures.add(flow(FLOW));
        }
        return figures.addAll(sections).build();
    }

    private ArrowDiagram arrows() {
        ImmutableList<Arrow> arrows = observed.arrows().stream()
                .map(arrow -> new Arrow(
                        arrow.type(),
                        others.getOrDefault(arrow.from(), arrow.from()),
                        others.getOrDefault(arrow.to(), arrow.to()),
                        arrow.sentNanos(),
                        arrow.endNanos(),
                        arrow.fate()))
                .collect(ImmutableList.toImmutableList());
        Set<String> names = new LinkedHashSet<>();
        lanes(RoleChange.spans(result.roles())).stream()
                .filter(nodes()::contains)
                .forEach(node -> names.add(node.host()));
        arrows.forEach(arrow -> names.addAll(List.of(arrow.from(), arrow.to())));
        Set<String> ordered = new LinkedHashSet<>();
        nodes().stream().map(Address::host).filter(names::contains).forEach(ordered::add);
        ordered.addAll(names);
        // A known member gets a line even without a message, unless the figure would become too large.
        if (Sets.union(ordered, ImmutableSet.copyOf(others.values())).size() <= LANES_MAX) {
            ordered.addAll(others.values());
        }
        ImmutableList<ArrowDiagram.Outage> outages = observed.spans().stream()
                .filter(span -> names.contains(span.node().host()))
                .map(span -> new ArrowDiagram.Outage(
                        span.node().host(), span.fromNanos(), Math.min(span.toNanos(), result.virtualNanos())))
                .collect(ImmutableList.toImmutableList());
        return new ArrowDiagram("Messages between the nodes", ImmutableList.copyOf(ordered), arrows, outages);
    }

    private Timeline timeline() {
        Timeline.Builder line = Timeline.titled("roles", "Roles and faults", wholeRun())
                .caption("Which node had which role or was down, and the faults.");
        List<NodeSpan> roles = RoleChange.spans(result.roles());
        Set<Address> shown = lanes(roles);
        shown.forEach(node -> line.lane(node.host()));
        double end = Numbers.inSeconds(result.virtualNanos());
        for (NodeSpan span : Iterables.concat(observed.spans(), roles)) {
            if (shown.contains(span.node())) {
                line.span(
                        span.node().host(),
                        Numbers.inSeconds(span.fromNanos()),
                        StrictMath.min(end, Numbers.inSeconds(span.toNanos())),
                        span.state());
            }
        }
        for (FaultPeriod fault : FaultPeriod.in(result.ledger())) {
            FaultKind kind = fault.kind();
            double from = Numbers.inSeconds(fault.from());
            if (kind.scope() == FaultKind.Scope.LINKS && kind.mayLast()) {
                line.span(Timeline.FAULTS, from, StrictMath.min(end, Numbers.inSeconds(fault.to())), kind.toString());
            } else if (fault.line().affected() > 0) {
                line.mark(Timeline.FAULTS, from, kind.toString());
            }
        }
        return line.build();
    }

    private Axis wholeRun() {
        return Axis.time().holding(0, Numbers.inSeconds(StrictMath.max(result.virtualNanos(), 1)));
    }

    private List<Address> nodes() {
        return result.scenario().nodes().toList();
    }

    /// The nodes to show: all if they are few, otherwise those that held a role or were down. In a live run, another
    /// program may hold a role too.
    private Set<Address> lanes(List<NodeSpan> roles) {
        Set<Address> all = new LinkedHashSet<>(nodes());
        roles.stream().sorted(Comparator.comparingLong(NodeSpan::fromNanos)).forEach(span -> all.add(span.node()));
        if (all.size() <= LANES_MAX) {
            return all;
        }
        Set<Address> some = new LinkedHashSet<>();
        Iterables.concat(roles, observed.spans()).forEach(span -> some.add(span.node()));
        return all.stream()
                .filter(some::contains)
                .limit(LANES_MAX)
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private ImmutableList<String> types() {
        return observed.sent().entrySet().stream()
                .sorted(Comparator.comparingLong((Map.Entry<String, long[]> type) ->
                        -Arrays.stream(type.getValue()).sum()))
                .map(Map.Entry::getKey)
                .collect(ImmutableList.toImmutableList());
    }

    private String moreTypes() {
        int more = types().size() - TYPES_MAX;
        return more > 0 ? ", the " + TYPES_MAX + " most frequent of " + types().size() : "";
    }

    /// A chart of a handful of values says nothing. Without a title, it appears only in JSON.
    private static String title(String words, long values) {
        return values < VALUES_MIN ? "" : words;
    }

    /// The message rate over time, by type.
    private Chart flow(String title) {
        double seen = result.virtualNanos() / (double) observed.binNanos();
        // A power of two, as the bins of the timeline: they stay whole or binary parts of a second.
        int together = Integer.highestOneBit(2 * (int) StrictMath.max(1, StrictMath.ceil(seen / BINS_MAX)));
        double bin = Numbers.inSeconds(together * observed.binNanos());
        int bins = (int) StrictMath.max(1, StrictMath.ceil(seen / together));
        double[] x = new double[bins];
        Arrays.setAll(x, i -> i * bin);
        Chart.Builder chart = Chart.titled(
                        "flow",
                        title,
                        wholeRun(),
                        Axis.linear("messages per second").holding(0, 0))
                .caption("Messages sent, by type" + moreTypes() + ".");
        types().stream().limit(TYPES_MAX).forEach(type -> {
            long[] counts = observed.sent().getOrDefault(type, new long[0]);
            double[] y = new double[bins];
            for (int i = 0; i < StrictMath.min(counts.length, bins * together); i++) {
                y[i / together] += counts[i] / bin;
            }
            chart.with(Series.steps(type, x, y));
        });
        return chart.build();
    }

    private Chart delays() {
        double[] millis =
                Arrays.stream(observed.delays()).map(nanos -> nanos / 1e6).toArray();
        boolean isWide = millis[0] > 0 && millis[millis.length - 1] > LOG_FROM * millis[0];
        return Chart.titled(
                        "delays",
                        title("Delay of messages", millis[0] < millis[millis.length - 1] ? millis.length : 1),
                        isWide ? Axis.log("delay [ms]") : Axis.linear("delay [ms]"),
                        Axis.linear("share of messages").holding(0, 1))
                .caption("Time from sending to delivery. Lost messages are left out; of duplicates, the first counts.")
                .with(Series.steps("arrived within", millis, observed.shares()))
                .build();
    }

    /// The chart of a metric: ratios as a curve over time, counts as a complementary distribution function.
    private static Chart curve(String name, Measured measured) {
        double[] x = measured.parts().keySet().stream()
                .mapToDouble(Double::parseDouble)
                .toArray();
        double[] y = Doubles.toArray(measured.parts().values());
        if (measured.unit() == MetricDefinition.Unit.RATIO) {
            return Chart.titled(name, name, Axis.time(), Axis.linear("share").holding(0, 1))
                    .with(Series.line(name, x, y))
                    .build();
        }
        double all = Arrays.stream(y).sum();
        double[] reaching = new double[y.length];
        double sum = 0;
        for (int i = y.length - 1; i >= 0; i--) {
            sum += y[i];
            reaching[i] = sum / all;
        }
        return Chart.titled(name, name, Axis.log("value"), Axis.log("share with this value or more"))
                .with(Series.points(name, x, reaching))
                .build();
    }
}
