package dsim.scenarios.program.check;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.primitives.ImmutableIntArray;
import dsim.algorithm.Aggregate;
import dsim.algorithm.MetricDefinition;
import dsim.algorithm.SharedAggregates;
import dsim.algorithm.advice.PassiveObserver;
import dsim.algorithms.gossip.history.OverlayGraph;
import dsim.algorithms.gossip.report.GossipAnswer;
import dsim.algorithms.gossip.report.OverlayPictures;
import dsim.check.Basis;
import dsim.check.ReportObserver;
import dsim.document.Answer;
import dsim.document.Emphasis;
import dsim.document.GraphDiagram;
import dsim.document.Section;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.program.ProgramSettings;
import dsim.scenarios.program.WatchRule;
import dsim.trace.StateSink;
import dsim.trace.TraceEvent;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/// The overlay that the rules `link` and `unlink` describe. Its peers are the nodes with a rule for links, and the
/// nodes that they name. A link counts if either end has reported it since its last start, and both ends are running.
public final class ProgramOverlay extends OverlayGraph implements StateSink {

    static final Aggregate<ProgramOverlay> AGGREGATE = new Aggregate<>(ProgramOverlay::new);

    /// The facts that the overlay is built from.
    public static final ImmutableSet<Basis> LINKS = ImmutableSet.of(WatchRule.Key.LINK, WatchRule.Key.UNLINK);

    /// The metrics that a run has if [#isIn] its scenario.
    public static final ImmutableList<MetricDefinition> METRICS =
            metrics(AGGREGATE).stream().map(metric -> metric.restingOn(LINKS)).collect(ImmutableList.toImmutableList());

    private final Set<String> allPeers = new LinkedHashSet<>();

    /// A dead peer keeps its links for the picture, until its neighbours unlink it.
    private final ReportedLinks links = new ReportedLinks();

    private final Set<String> started = new HashSet<>();
    private final Set<String> running = new HashSet<>();

    private ProgramOverlay(SharedAggregates run) {
        ProgramAlgorithm.reporting(WatchRule.Key.LINK, run.groups(ProgramSettings.class))
                .forEach(node -> allPeers.add(node.host()));
    }

    /// Whether a group of the scenario has a rule for links.
    public static boolean isIn(Scenario scenario) {
        return ProgramSettings.anyIn(scenario, settings -> settings.has(WatchRule.Key.LINK));
    }

    /// Adds the answer and the pictures to the report of a run.
    public static ReportObserver report(SharedAggregates run) {
        return new Report(run.of(AGGREGATE));
    }

    private record Report(ProgramOverlay overlay) implements PassiveObserver {

        @Override
        public ImmutableSet<Basis> restsOn() {
            return LINKS;
        }

        @Override
        public ImmutableList<Section> sections() {
            Answer answer = overlay.degrees().length > 0
                    ? GossipAnswer.ofGraph(overlay)
                    : Emphasis.PROBLEM.of(
                            "The overlay is empty, because no peer is running at the end. Choose a 'stop.at' at"
                                    + " which the peers run.");
            return ImmutableList.copyOf(Iterables.concat(ImmutableList.of(answer), OverlayPictures.of(overlay)));
        }
    }

    @Override
    public void on(TraceEvent event) {
        links.on(event);
        String node = event.node().host();
        if (event.kind() == TraceEvent.Kind.START) {
            started.add(node);
            running.add(node);
        } else if (event.kind() == TraceEvent.Kind.CRASH || event.subject() instanceof ProgramObservation.Exited) {
            running.remove(node);
        } else if (event.subject() instanceof ProgramObservation.Linked link) {
            allPeers.add(link.node());
            allPeers.add(node);
        } else if (event.subject() instanceof ProgramObservation.Unlinked link && !running.contains(link.node())) {
            links.withdraw(link.node(), node);
        }
        onGraphChanged();
    }

    boolean isPeer(String node) {
        return allPeers.contains(node);
    }

    private List<String> peersAmong(Set<String> nodes) {
        return allPeers.stream().filter(nodes::contains).toList();
    }

    private int[] neighbours(String peer, List<String> peers) {
        return IntStream.range(0, peers.size())
                .filter(other -> links.areLinked(peer, peers.get(other)))
                .toArray();
    }

    @Override
    protected int[][] graph() {
        List<String> peers = peersAmong(running);
        return peers.stream().map(peer -> neighbours(peer, peers)).toArray(int[][]::new);
    }

    @Override
    public int[] degrees() {
        return Arrays.stream(graph()).mapToInt(neighbours -> neighbours.length).toArray();
    }

    @Override
    public List<GraphDiagram.Node> nodes() {
        List<String> peers = peersAmong(started);
        return peers.stream()
                .map(peer -> new GraphDiagram.Node(
                        peer,
                        running.contains(peer) ? GraphDiagram.State.ALIVE : GraphDiagram.State.DEAD,
                        ImmutableIntArray.copyOf(neighbours(peer, peers))))
                .toList();
    }
}
