package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Joiner;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import dsim.reports.stats.Tally;
import dsim.testkit.Sample;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// One graph, written with any further columns in any position, gives its degrees or a refusal, and never other
/// degrees.
class FurtherColumnsLawTest {

    private record Edge(int source, int target) {}

    private record Field(String name, IntFunction<Object> inRow) {}

    @Tag("proof")
    @Test
    void neverReadsAnotherGraph() {
        assertTrue(refusedAmong(160, false) < 40);
    }

    /// The sides share no node, so most tables that do not begin with them are refused.
    @Tag("proof")
    @Test
    void neverReadsAnotherBipartiteGraph() {
        assertTrue(refusedAmong(160, true) < 120);
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 30, 100, 300, 5000})
    void readsWeightedListsWithoutAHeader(int heaviest) {
        Random random = new Random(heaviest);
        List<Edge> withLoops = Stream.generate(() -> new Edge(popular(200, random), popular(200, random)))
                .limit(900)
                .toList();
        for (List<Edge> edges : List.of(graph(random), withLoops, bipartite(random), sidesFromOne(random))) {
            String table = edges.stream()
                    .map(edge -> edge.source() + " " + edge.target() + " " + (1 + random.nextInt(heaviest)))
                    .collect(Collectors.joining("\n"));
            String withoutWeights = table.replaceAll("(?m) \\d+$", "");

            assertEquals(
                    degreesIn(read(withoutWeights).tally()),
                    degreesIn(read(table).tally()));
        }
    }

    /// The delays lie in the range of the shuffled names, so any two columns share values.
    @ParameterizedTest
    @ValueSource(strings = {"peer,delay,neighbour\n", "a,b,c\n", ""})
    void takesNoDelaysForTheNodesOfATree(String header) {
        for (int seed = 1; seed <= Sample.BEFORE_PROOFS.of(60); seed++) {
            Random random = new Random(seed * 1_000_003L);
            List<Integer> names = new ArrayList<>(
                    IntStream.rangeClosed(1, 5 * seed + 5).boxed().toList());
            Collections.shuffle(names, random);
            List<Edge> edges = IntStream.range(1, names.size())
                    .mapToObj(child -> new Edge(names.get(child), names.get(random.nextInt(1 + random.nextInt(child)))))
                    .toList();
            String table = edges.stream()
                    .map(edge -> edge.source() + "," + (1 + random.nextInt(names.size())) + "," + edge.target())
                    .collect(Collectors.joining("\n", header, ""));

            assertEquals(degreesOf(edges), degreesIn(readOrName(table, "1", "3").tally()), "seed " + seed);
        }
    }

    /// Each new peer makes two links. So few rows show no other sign of a graph than the shared names.
    @ParameterizedTest
    @CsvSource({"12, 5000, b", "20, 5000, b", "8, 10, delay", "12, 10, delay", "20, 10, rtt"})
    void takesNoDelaysForTheNodesOfASmallGraph(int peers, int delayMax, String heading) {
        for (int seed = 0; seed < Sample.BEFORE_PROOFS.of(100); seed++) {
            Random random = new Random(seed * 7919L + peers);
            List<Integer> names =
                    new ArrayList<>(IntStream.rangeClosed(1, peers).boxed().toList());
            Collections.shuffle(names, random);
            List<Integer> ends = new ArrayList<>(List.of(0));
            List<Edge> edges = new ArrayList<>();
            StringBuilder table = new StringBuilder("peer," + heading + ",neighbour");
            for (int peer = 1; peer < peers; peer++) {
                int[] neighbours = IntStream.generate(() -> ends.get(random.nextInt(ends.size())))
                        .distinct()
                        .limit(Math.min(2, peer))
                        .sorted()
                        .toArray();
                for (int neighbour : neighbours) {
                    Collections.addAll(ends, peer, neighbour);
                    Edge edge = new Edge(names.get(peer), names.get(neighbour));
                    edges.add(edge);
                    table.append("\n" + edge.source() + "," + (1 + random.nextInt(delayMax)) + "," + edge.target());
                }
            }

            assertEquals(
                    degreesOf(edges),
                    degreesIn(readOrName(table.toString(), "1", "3").tally()),
                    "seed " + seed);
        }
    }

    /// Shuffled names hide the order in which the graph grew, and two nodes link to themselves.
    @Test
    void takesNoDelaysForTheNodesOfAGraphWithLoops() {
        for (int seed = 1; seed <= Sample.BEFORE_PROOFS.of(60); seed++) {
            Random random = new Random(seed * 1_000_003L);
            List<Edge> grown = graph(random);
            int nodes = grown.stream().mapToInt(Edge::source).max().orElseThrow();
            List<Integer> names =
                    new ArrayList<>(IntStream.rangeClosed(1, nodes).boxed().toList());
            Collections.shuffle(names, random);
            String table = Stream.concat(grown.stream(), Stream.of(new Edge(3, 3), new Edge(9, 9)))
                    .map(edge -> names.get(edge.source() - 1) + " " + (1 + random.nextInt(nodes)) + " "
                            + names.get(edge.target() - 1))
                    .collect(Collectors.joining("\n"));

            assertEquals(degreesOf(grown), degreesIn(readOrName(table, "1", "3").tally()), "seed " + seed);
        }
    }

    @Test
    void takesNoNameOfAnEndForAFurtherEnd() {
        Random random = new Random(1);
        String table = Stream.generate(() -> popular(40, random))
                .limit(300)
                .map(park -> "p" + park + ",u" + popular(400, random) + ",Park " + park + "," + random.nextInt(5))
                .collect(Collectors.joining("\n", "park_id,user_id,park_name,stars\n", ""));

        assertReadsFirstColumns(table);
    }

    /// Each user asks once, and hardly any user also answers. The id of the request and two counts follow.
    @Test
    void readsASparseGraphOfNamesWithoutAHeader() {
        Random random = new Random(1);
        String table = IntStream.range(0, 400)
                .mapToObj(row -> "u" + row + ",u" + (row < 5 ? row + 9 : 400 + popular(2000, random)) + ",t" + row + ","
                        + popular(9000, random) + "," + popular(90, random))
                .collect(Collectors.joining("\n"));

        assertReadsFirstColumns(table);
    }

    private static void assertReadsFirstColumns(String table) {
        String ends = table.replaceAll("(?m)^(\\w+,\\w+),.*", "$1");

        assertEquals(degreesIn(read(ends).tally()), degreesIn(read(table).tally()));
    }

    @Test
    @Tag("proof")
    void readsTheFirstColumnsBeforeNumbersThatLookLikeNodes() {
        for (int seed = 1; seed <= 10; seed++) {
            Random random = new Random(seed * 1_000_003L);
            List<IntFunction<Integer>> numbers = List.of(row -> row + 1, row -> row / 20, _ -> popular(400, random));
            for (List<Edge> drawn : List.of(graph(random), bipartite(random), sidesFromOne(random))) {
                List<Edge> edges = drawn.stream()
                        .filter(edge -> edge.source() != edge.target())
                        .distinct()
                        .toList();
                for (IntFunction<Integer> number : numbers) {
                    String table = IntStream.range(0, edges.size())
                            .mapToObj(row -> edges.get(row).source() + " "
                                    + edges.get(row).target() + " " + number.apply(row))
                            .collect(Collectors.joining("\n"));

                    assertEquals(degreesOf(edges), degreesIn(read(table).tally()), "seed " + seed);
                }
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"%d", "8:%02d", "3/%d/2020", "%dms", "1.5e-%02d", "%2$d %3$d"})
    void readsRegularGraphsBeforeWeightsAndTimes(String attributes) {
        List<IntFunction<Edge>> shapes = List.of(
                row -> new Edge(row, row + 1),
                row -> new Edge(row, (row + 1) % 100),
                row -> new Edge(0, row + 1),
                row -> new Edge(row / 2, row + 1),
                row -> new Edge(row / 4, 900 + row % 4));
        Random random = new Random(1);
        for (IntFunction<Edge> shape : shapes) {
            List<Edge> edges = IntStream.range(0, 100).mapToObj(shape).toList();
            List<String> rows = new ArrayList<>();
            for (Edge edge : edges) {
                int weight = 1 + random.nextInt(28);
                int start = 2000 + 3 * rows.size();
                rows.add(edge.source() + " " + edge.target() + " "
                        + String.format(Locale.ROOT, attributes, weight, start, start + weight));
            }

            assertEquals(
                    degreesOf(edges), degreesIn(read(String.join("\n", rows)).tally()));
        }
    }

    @ParameterizedTest
    @CsvSource({"child parent ms, C P W", "id parent_id ms, C P W", "node via ms, C P W", "'', C P W 70W"})
    void readsATreeThatIsNumberedLevelByLevel(String header, String layout) {
        assertEquals(
                degreesOf(levels()), degreesIn(read(header + levelsAs(layout)).tally()));
    }

    /// By their values, the rows of such a tree equal the numbered rows of a sorted bipartite list.
    @ParameterizedTest
    @CsvSource({
        "parent ms child, P W C",
        "ms parent child, W P C",
        "event_id user item, C P W",
        "msg step a b, C P W W",
        "user id item, P C W"
    })
    void refusesFirstColumnsThatHaveARival(String header, String layout) {
        assertThrows(AmbiguousEndsException.class, () -> read(header + levelsAs(layout)));
    }

    @Test
    void readsATreeWhoseEdgesHaveTheNumbersOfItsChildren() {
        Random random = new Random(1);
        List<Edge> edges = IntStream.range(1, 500)
                .mapToObj(child -> new Edge(child, random.nextInt(child)))
                .toList();
        String table = edges.stream()
                .map(edge -> edge.source() + " " + edge.target() + " " + edge.source())
                .collect(Collectors.joining("\n"));

        assertEquals(degreesOf(edges), degreesIn(read(table).tally()));
        assertTrue(read(table).doubt().isPresent());
    }

    @Test
    void hasNoDoubtBecauseOfEqualConstants() {
        assertTrue(read(levelsAs("C P 1 1")).doubt().isEmpty());
    }

    @Test
    void takesNoIdsAndChildrenForARing() {
        Random random = new Random(1);
        String table = IntStream.range(1, 500)
                .mapToObj(id -> id + " " + (501 - id) + " " + popular(100, random))
                .collect(Collectors.joining("\n"));

        assertThrows(AmbiguousEndsException.class, () -> read(table));
    }

    /// A tree in which every tenth node has 20 children, and the other nodes have one.
    private static List<Edge> levels() {
        List<Edge> edges = new ArrayList<>();
        for (int parent = 0; parent < 100; parent++) {
            for (int children = parent % 10 == 0 ? 20 : 1; children > 0; children--) {
                edges.add(new Edge(parent, edges.size() + 1));
            }
        }
        return edges;
    }

    /// Writes a row for each edge, with the parent for P, the child for C and a random weight for each W.
    private static String levelsAs(String layout) {
        Random random = new Random(1);
        String rows = levels().stream()
                .map(edge -> "\n"
                        + layout.replace("P", Integer.toString(edge.source()))
                                .replace("C", Integer.toString(edge.target())))
                .collect(Collectors.joining());
        return Pattern.compile("W").matcher(rows).replaceAll(_ -> Integer.toString(5 + random.nextInt(200)));
    }

    @Test
    void takesNoIdsAndRoundsForATree() {
        List<Edge> edges = bipartite(new Random(1));
        String table = IntStream.range(0, edges.size())
                .mapToObj(row -> (row + 1) + " " + row / 20 + " "
                        + edges.get(row).source() + " " + edges.get(row).target())
                .collect(Collectors.joining("\n"));

        assertThrows(AmbiguousEndsException.class, () -> read(table));
    }

    @Test
    void readsAShortListWithLabelsAndWarns() {
        GraphDegrees read = read("1 7 road\n1 8 rail\n2 7 air\n2 8 road\n3 7 rail");

        assertEquals(ImmutableMultiset.of(1, 2, 2, 2, 3), degreesIn(read.tally()));
        assertTrue(read.doubt().isPresent());
    }

    @Test
    void findsRoadsOfWhichMostRunBothWays() {
        List<Edge> roads = new ArrayList<>();
        for (int crossing = 1; crossing < 200; crossing++) {
            roads.add(new Edge(crossing, crossing + 1));
            roads.add(new Edge(crossing + 1, crossing % 5 == 0 ? crossing / 2 : crossing));
        }
        Random random = new Random(1);
        String table = roads.stream()
                .map(road -> 1000 * popular(20, random) + " " + road.source() + " " + road.target())
                .collect(Collectors.joining("\n"));

        assertEquals(degreesOf(roads), degreesIn(read(table).tally()));
    }

    @Test
    void refusesWeightsThatLookLikeTheSideAfterThem() {
        Random random = new Random(1);
        String table = sidesFromOne(random).stream()
                .distinct()
                .map(edge -> (1 + random.nextInt(100)) + " " + edge.source() + " " + edge.target())
                .collect(Collectors.joining("\n"));

        assertThrows(IllegalArgumentException.class, () -> read(table));
    }

    /// Weights or rounds in the range of a numbered side can pass for nodes.
    @Test
    @Tag("proof")
    void neverReadsAnotherNumberedBipartiteGraphInSilence() {
        for (int seed = 1; seed <= 20; seed++) {
            Random random = new Random(seed * 1_000_003L);
            List<Edge> fromOne = sidesFromOne(random);
            List<Edge> apart = bipartite(random);

            assertDoubtedOrRefused(fromOne.stream()
                    .map(edge -> (1 + random.nextInt(100)) + " " + edge.source() + " " + edge.target()));
            assertDoubtedOrRefused(
                    fromOne.stream().map(edge -> popular(300, random) + " " + edge.target() + " " + edge.source()));
            assertDoubtedOrRefused(IntStream.range(0, apart.size())
                    .mapToObj(row -> apart.get(row).source() + " " + row / 3 + " "
                            + apart.get(row).target()));
        }
    }

    private static void assertDoubtedOrRefused(Stream<String> rows) {
        GraphDegrees read;
        try {
            read = read(rows.collect(Collectors.joining("\n")));
        } catch (AmbiguousEndsException _) {
            return;
        }
        assertTrue(read.doubt().isPresent(), read.summary());
    }

    /// A bipartite graph whose sides are both numbered from 1.
    private static List<Edge> sidesFromOne(Random random) {
        return Stream.generate(() -> new Edge(1 + random.nextInt(90), popular(400, random)))
                .limit(700)
                .toList();
    }

    /// Reads a table, and names its columns of nodes if it is refused.
    private static GraphDegrees readOrName(String table, String source, String target) {
        try {
            return read(table);
        } catch (AmbiguousEndsException _) {
            return new GraphFile("table.txt", table, Optional.empty()).readColumns(source, target);
        }
    }

    private static GraphDegrees read(String table) {
        return new GraphFile("table.txt", table, Optional.empty()).read(true).orElseThrow();
    }

    @Test
    @Tag("release")
    void neverReadsAnotherGraphInManyTables() {
        assertTrue(refusedAmong(1000, false) < 250);
    }

    /// Checks the law, and returns the number of refused tables.
    private static int refusedAmong(int tables, boolean isBipartite) {
        List<String> misread = new ArrayList<>();
        int refused = 0;
        for (int seed = 1; seed <= tables; seed++) {
            Random random = new Random(seed * 1_000_003L);
            List<Edge> edges = isBipartite ? bipartite(random) : graph(random);
            String table = table(edges, isBipartite || random.nextInt(3) == 0 ? "p" : "", random);
            try {
                GraphDegrees read = read(table);
                if (!degreesIn(read.tally()).equals(degreesOf(edges))) {
                    misread.add("seed " + seed + ": " + table.lines().limit(4).toList() + " " + read.summary());
                }
            } catch (IllegalArgumentException _) {
                refused++;
            }
        }

        assertEquals("", String.join("\n", misread));
        return refused;
    }

    /// A tree or a denser graph that grows by preferential or uniform attachment. Its edges may be shuffled, and listed
    /// in both directions.
    private static List<Edge> graph(Random random) {
        int nodes = 30 + random.nextInt(300);
        int links = 1 + random.nextInt(3);
        boolean isPreferential = random.nextBoolean();
        List<Integer> ends = new ArrayList<>(List.of(1));
        List<Edge> edges = new ArrayList<>();
        for (int node = 2; node <= nodes; node++) {
            Set<Integer> chosen = new TreeSet<>();
            for (int link = 0; link < links; link++) {
                chosen.add(isPreferential ? ends.get(random.nextInt(ends.size())) : 1 + random.nextInt(node - 1));
            }
            for (int old : chosen) {
                edges.add(new Edge(node, old));
                ends.addAll(List.of(node, old));
            }
        }
        if (random.nextInt(4) == 0) {
            edges.addAll(edges.stream()
                    .map(edge -> new Edge(/* source= */ edge.target(), /* target= */ edge.source()))
                    .toList());
        }
        if (random.nextBoolean()) {
            Collections.shuffle(edges, random);
        }
        return edges;
    }

    /// Users who choose among items, of which a few are popular.
    private static List<Edge> bipartite(Random random) {
        int users = 30 + random.nextInt(200);
        int items = 30 + random.nextInt(200);
        return Stream.generate(() -> new Edge(1 + random.nextInt(users), 9000 + popular(items, random)))
                .limit(3L * users)
                .toList();
    }

    private static int popular(int nodes, Random random) {
        return (int) Math.pow(nodes, random.nextDouble());
    }

    /// The header is missing, names the columns, or only numbers them.
    private static String table(List<Edge> edges, String prefix, Random random) {
        int rowsPerRound = 2 + random.nextInt(40);
        int heaviest = List.of(5, 20, 100, 1000).get(random.nextInt(4));
        List<Field> further = Lists.newArrayList(
                new Field("time", row -> 1_700_000_000 + row / 3),
                new Field("t", row -> 7 * row + random.nextInt(7)),
                new Field("round", row -> row / rowsPerRound),
                new Field("weight", _ -> 1 + random.nextInt(heaviest)),
                new Field("share", _ -> "0." + random.nextInt(100)),
                new Field("id", row -> row + 1),
                new Field("key", row -> "e" + row),
                new Field("label", _ -> List.of("push", "pull", "ping").get(random.nextInt(3))));
        Collections.shuffle(further, random);
        List<Field> fields = new ArrayList<>(further.subList(0, 1 + random.nextInt(3)));
        fields.add(new Field("left", row -> prefix + edges.get(row).source()));
        fields.add(new Field("right", row -> prefix + edges.get(row).target()));
        Collections.shuffle(fields, random);

        Joiner cells = Joiner.on(List.of(",", ";", "\t", " ").get(random.nextInt(4)));
        List<String> lines = new ArrayList<>();
        switch (random.nextInt(3)) {
            case 0 -> lines.add(cells.join(Lists.transform(fields, Field::name)));
            case 1 -> lines.add(cells.join(List.of("a", "b", "c", "d", "e").subList(0, fields.size())));
            default -> {}
        }
        IntStream.range(0, edges.size())
                .forEach(row -> lines.add(cells.join(
                        fields.stream().map(field -> field.inRow().apply(row)).toList())));
        return String.join("\n", lines);
    }

    private static Multiset<Integer> degreesOf(List<Edge> edges) {
        SetMultimap<Integer, Integer> neighbours = LinkedHashMultimap.create();
        for (Edge edge : edges) {
            neighbours.put(edge.source(), edge.target());
            neighbours.put(edge.target(), edge.source());
        }
        return ImmutableMultiset.copyOf(Iterables.transform(neighbours.asMap().values(), Collection::size));
    }

    private static Multiset<Integer> degreesIn(Tally tally) {
        Multiset<Integer> degrees = LinkedHashMultiset.create();
        for (int i = 0; i < tally.distinct(); i++) {
            degrees.add((int) tally.value(i), (int) tally.count(i));
        }
        return degrees;
    }
}
