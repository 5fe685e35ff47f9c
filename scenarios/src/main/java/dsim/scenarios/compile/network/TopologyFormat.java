package dsim.scenarios.compile.network;

import com.google.common.collect.Maps;
import dsim.reports.graphfile.GraphFile;
import dsim.scenarios.compile.value.NamedFiles;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Topology;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads `network.topology`.
public final class TopologyFormat {

    private static final String NETWORK = "network";
    private static final String TOPOLOGY = "topology";

    private TopologyFormat() {}

    private static Map<String, Tree.Mapping> groups(Tree.Mapping scenario) {
        return Maps.filterValues(
                scenario.mappingsIn("nodes"),
                group ->
                        group.text("run").filter(name -> name.endsWith(".java")).isPresent());
    }

    private static void put(Tree.Mapping mapping, String key, SourceRange place, String text) {
        mapping.put(key, place, new Tree.Leaf(place, text, !key.equals("count")));
    }

    /** Replaces the file of a graph by its links. They also give the size of the group of a file's own scenario. */
    public static void includeGraph(Tree.Mapping scenario, Scope scope) {
        Optional<String> text = scenario.text(NETWORK, TOPOLOGY).filter(given -> !Topology.SHAPES.contains(given));
        if (text.isEmpty()) {
            return;
        }
        Tree.Mapping network = scenario.mapping(NETWORK).orElseThrow();
        SourceRange place = network.valuePlace(TOPOLOGY);
        Optional<String> links = text.filter(Topology::isLinks);
        if (links.isEmpty() && text.get().contains(".")) {
            links = NamedFiles.read(
                    text.get(),
                    place,
                    scope,
                    graph -> new GraphFile(text.get(), graph, Optional.empty())
                            .read(true)
                            .orElseThrow()
                            .links()
                            .get());
            put(network, TOPOLOGY, place, links.orElse(Topology.COMPLETE.text()));
        }
        links.ifPresent(all -> groups(scenario).values().stream()
                .filter(group -> group.valuePlace("count").origin().name().endsWith(".java"))
                .forEach(group -> put(group, "count", group.valuePlace("count"), "" + new Topology(all).size())));
    }

    /** Refuses a topology that would be ignored, or that has another size. */
    public static void checkTopology(Tree.Mapping scenario, Topology topology, List<Group> groups, Scope scope) {
        if (topology.equals(Topology.COMPLETE)) {
            return;
        }
        SourceRange place = scenario.mapping(NETWORK).orElseThrow().valuePlace(TOPOLOGY);
        int nodes = groups.stream().mapToInt(Group::size).sum();
        if (groups(scenario).size() < groups.size()
                || groups.stream().map(Group::algorithm).distinct().count() > 1) {
            scope.refuse(place, "a topology needs all groups to run the same file, as in run: Echo.java");
        } else if (topology.size() > 0 && topology.size() != nodes) {
            scope.refuse(place, "this graph has " + topology.size() + " nodes, but the scenario has " + nodes);
        }
    }

    /// Copies the included graph to the scenario as it was written, so that this scenario can be saved anywhere.
    public static void copyGraph(Tree.Mapping resolved, Tree.Mapping written) {
        Optional<String> links = resolved.text(NETWORK, TOPOLOGY).filter(Topology::isLinks);
        if (links.isEmpty() || written.text(NETWORK, TOPOLOGY).isEmpty()) {
            return;
        }
        Tree.Mapping network = written.mapping(NETWORK).orElseThrow();
        put(network, TOPOLOGY, network.valuePlace(TOPOLOGY), links.get());
        groups(written)
                .forEach((name, group) -> resolved.mapping("nodes")
                        .orElseThrow()
                        .text(name, "count")
                        .ifPresent(count -> put(group, "count", group.valuePlace("count"), count)));
    }
}
