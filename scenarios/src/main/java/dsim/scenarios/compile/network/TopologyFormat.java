package dsim.scenarios.compile.network;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import com.google.common.primitives.Ints;
import dsim.document.Numbers;
import dsim.reports.graphfile.GraphFile;
import dsim.reports.graphfile.GraphLinks;
import dsim.reports.print.PlainText;
import dsim.scenarios.compile.value.NamedFiles;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Topology;
import dsim.scenarios.model.Topology.Graph;
import dsim.scenarios.model.Topology.Link;
import dsim.scenarios.model.Topology.Shape;
import dsim.scenarios.registry.NodeSource;
import dsim.scenarios.schema.Parameter;
import dsim.scenarios.schema.Parameters;
import dsim.scenarios.schema.RecordType;
import dsim.scenarios.schema.Scope;
import dsim.scenarios.schema.UnionType;
import dsim.scenarios.schema.ValueType;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import dsim.scenarios.yaml.Tree;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Reads `network.topology`: a shape, or the file of a graph.
///
/// The resolved scenario contains the graph in the place of the file's name, as in
/// `{nodes: [a, b, c], links: 1-2 2-3}`, so that a record replays without the file.
public final class TopologyFormat {

    private static final String NETWORK = "network";
    private static final String GROUPS = "nodes";
    private static final String COUNT = "count";

    /// With these limits, a scenario that contains a graph is still small enough to be read again.
    private static final int NODES_MAX = 100_000;

    private static final int LINKS_MAX = 500_000;
    private static final int NAME_LENGTH_MAX = 40;

    private static final String SHAPES =
            Stream.of(Shape.values()).map(ValueTypes::word).collect(Collectors.joining(", "));

    private static final Parameter<ImmutableList<String>> NAMES =
            Parameter.of("nodes", ValueTypes.list(ValueTypes.TEXT), "the names of the nodes in the graph's file");

    private static final Parameter<ImmutableList<Link>> LINKS = Parameter.of(
            "links",
            ValueTypes.TEXT.map("links such as 1-2 2-3", TopologyFormat::links),
            "the links between positions in 'nodes', such as 1-2 2-3");

    private static final ValueType<Topology> TYPE = new UnionType<>(
            ValueTypes.TEXT.map("a shape such as ring, or the file of a graph", TopologyFormat::shape),
            RecordType.of(
                    "a graph such as {nodes: [a, b], links: 1-2}",
                    Parameters.of(NAMES, LINKS),
                    values -> new Graph(values.get(NAMES), values.get(LINKS))));

    static final Parameter<Optional<Topology>> TOPOLOGY = Parameter.of(
            "topology",
            ValueTypes.maybe(TYPE),
            "which nodes of a Java file are neighbours: " + SHAPES + ", or the file of a graph (default: complete)");

    private TopologyFormat() {}

    private static Topology shape(String word) {
        return Stream.of(Shape.values())
                .filter(shape -> ValueTypes.word(shape).equals(word))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("unknown topology '" + word + "': expected " + SHAPES
                        + ", or the file of a graph, such as campus.dot"));
    }

    private static ImmutableList<Link> links(String text) {
        ImmutableList.Builder<Link> links = ImmutableList.builder();
        for (String link :
                Splitter.on(CharMatcher.whitespace()).omitEmptyStrings().split(text)) {
            int dash = link.indexOf('-');
            Integer a = Ints.tryParse(link.substring(0, Math.max(0, dash)));
            Integer b = Ints.tryParse(link.substring(dash + 1));
            if (a == null || b == null) {
                throw new IllegalArgumentException("expected a link such as 1-2, found '" + link + "'");
            }
            links.add(new Link(a - 1, b - 1));
        }
        return links.build();
    }

    private static Optional<Tree> valueIn(Tree.Mapping scenario) {
        return scenario.mapping(NETWORK).flatMap(network -> network.value(TOPOLOGY.name()));
    }

    private static void put(Tree.Mapping mapping, String key, Tree value) {
        mapping.put(key, mapping.value(key).isPresent() ? mapping.keyPlace(key) : value.place(), value);
    }

    /// Replaces the name of a graph's file by the graph, and gives a single group the graph's number of nodes.
    public static void includeGraph(Tree.Mapping scenario, Scope scope) {
        if (valueIn(scenario).orElse(null) instanceof Tree.Leaf file
                && CharMatcher.anyOf("./\\").matchesAnyOf(file.text())) {
            Tree.Mapping network = scenario.mapping(NETWORK).orElseThrow();
            readFile(file, scope)
                    .ifPresentOrElse(
                            graph -> put(network, TOPOLOGY.name(), graph),
                            () -> network.remove(TOPOLOGY.name())); // one error is enough
        }
        if (valueIn(scenario).orElse(null) instanceof Tree.Mapping graph
                && graph.value(NAMES.name()).orElse(null) instanceof Tree.Listing names
                && !names.items().isEmpty()) {
            resize(scenario.mappingsIn(GROUPS).values(), names);
        }
    }

    /// A size from the command line stays, so that [#check] reports the contradiction.
    private static void resize(Collection<Tree.Mapping> groups, Tree.Listing names) {
        if (groups.size() != 1) {
            return;
        }
        Tree.Mapping group = groups.iterator().next();
        String size = Integer.toString(names.items().size());
        boolean isTyped = group.value(COUNT)
                .filter(count -> count.place().origin().kind() == Source.Kind.COMMAND_LINE)
                .isPresent();
        if (!isTyped && !group.text(COUNT).equals(Optional.of(size))) {
            put(group, COUNT, new Tree.Leaf(names.place(), size, false));
        }
    }

    /// The graph in a file; empty if there is a problem, which has been reported. The browser leaves this method out.
    private static Optional<Tree> readFile(Tree.Leaf file, Scope scope) {
        return NamedFiles.readBytes(file.text(), file.place(), scope, bytes -> {
            GraphLinks graph = new GraphFile(file.text(), GraphFile.decode(bytes), Optional.empty())
                    .readLinks(NODES_MAX, LINKS_MAX);
            checkArgument(
                    !graph.isDirected(),
                    "it declares directions, but the links of a topology work in both directions. Save it as an"
                            + " undirected graph");
            graph.doubt().ifPresent(doubt -> scope.diagnostics().warning(file.place(), PlainText.escaped(doubt)));
            return tree(graph, file.place());
        });
    }

    private static Tree tree(GraphLinks graph, SourceRange place) {
        String links = IntStream.range(0, graph.ends().length() / 2)
                .mapToObj(link ->
                        (graph.ends().get(2 * link) + 1) + "-" + (graph.ends().get(2 * link + 1) + 1))
                .collect(Collectors.joining(" "));
        List<Tree> names = Lists.transform(graph.names(), name -> new Tree.Leaf(place, shortened(name), true));
        Tree.Mapping tree = new Tree.Mapping(place);
        tree.put(NAMES.name(), place, Tree.Listing.of(place, names));
        tree.put(LINKS.name(), place, new Tree.Leaf(place, links, true));
        return tree;
    }

    /// Keeps both ends of a long name, because names such as URLs differ only at their end.
    private static String shortened(String name) {
        int half = NAME_LENGTH_MAX / 2;
        return name.codePointCount(0, name.length()) <= NAME_LENGTH_MAX
                ? name
                : name.substring(0, name.offsetByCodePoints(0, half)) + "..."
                        + name.substring(name.offsetByCodePoints(name.length(), -half));
    }

    /// Refuses a topology that the nodes would ignore, and a graph of another size than the scenario.
    public static void check(Tree.Mapping scenario, Topology topology, List<Group> groups, Scope scope) {
        Optional<SourceRange> place = valueIn(scenario).map(Tree::place);
        if (place.isEmpty()) {
            return;
        }
        Optional<Group> other = groups.stream()
                .filter(group -> !NodeSource.isPath(group.algorithm().name()))
                .findFirst();
        int nodes = groups.stream().mapToInt(group -> group.count().orElse(1)).sum();
        if (other.isPresent()) {
            scope.refuse(
                    place.get(),
                    "only an algorithm in one Java file takes a topology, as in 'run: Echo.java'. The group '"
                            + other.get().name() + "' runs " + other.get().runs()
                            + ", which chooses its own neighbours");
        } else if (groups.stream().map(Group::algorithm).distinct().count() > 1) {
            scope.refuse(place.get(), "with a topology, all groups must run the same Java file");
        } else if (topology instanceof Graph graph && graph.names().size() != nodes) {
            scope.refuse(
                    place.get(),
                    "this graph has " + Numbers.counted(graph.names().size(), "node") + ", but the scenario has "
                            + Numbers.grouped(nodes)
                            + (groups.size() == 1
                                    ? ". The graph sets the number of nodes, so give no other number"
                                    : ". Let the counts of the groups add up to the nodes of the graph"));
        }
    }

    /// Copies an included graph and its size to the scenario as it was written, which can then be saved anywhere.
    public static void copyGraph(Tree.Mapping resolved, Tree.Mapping written) {
        if (valueIn(resolved).orElse(null) instanceof Tree.Mapping graph
                && valueIn(written).isPresent()) {
            put(written.mapping(NETWORK).orElseThrow(), TOPOLOGY.name(), graph.copy());
            written.mappingsIn(GROUPS)
                    .forEach((name, group) -> Optional.ofNullable(
                                    resolved.mappingsIn(GROUPS).get(name))
                            .flatMap(from -> from.value(COUNT))
                            .ifPresent(count -> put(group, COUNT, count)));
        }
    }
}
