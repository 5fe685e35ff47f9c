package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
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
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One graph, written with any further columns in any position, gives its degrees or a refusal, and never other degrees. */
class FurtherColumnsLawTest {

    private record Edge(int source, int target) {}

    private record Field(String name, IntFunction<Object> inRow) {}

    @Test
    void neverReadsAnotherGraph() {
        check(160);
    }

    @Test
    @Tag("proof")
    void neverReadsAnotherGraphInManyTables() {
        check(1000);
    }

    private static void check(int tables) {
        List<String> misread = new ArrayList<>();
        int refused = 0;
        for (int seed = 1; seed <= tables; seed++) {
            Random random = new Random(seed * 1_000_003L);
            List<Edge> edges = graph(random);
            String table = table(edges, random);
            try {
                GraphDegrees read = GraphFile.read("table.txt", table, true).orElseThrow();
                if (!degreesIn(read.tally()).equals(degreesOf(edges))) {
                    misread.add("seed " + seed + ": " + table.lines().limit(4).toList() + " " + read.summary());
                }
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }

        assertEquals("", String.join("\n", misread));
        assertTrue(refused < tables / 4, refused + " of " + tables + " tables were refused");
    }

    /** A tree or a denser graph that grows by preferential or uniform attachment. Its edges may be shuffled, and listed in both directions. */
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
                    .map(edge -> new Edge(edge.target(), edge.source()))
                    .toList());
        }
        if (random.nextBoolean()) {
            Collections.shuffle(edges, random);
        }
        return edges;
    }

    /** The header is missing, names the columns, or only numbers them. */
    private static String table(List<Edge> edges, Random random) {
        String prefix = random.nextInt(3) == 0 ? "p" : "";
        int rowsPerRound = 2 + random.nextInt(40);
        int heaviest = List.of(5, 20, 100, 1000).get(random.nextInt(4));
        List<Field> further = Lists.newArrayList(
                new Field("time", row -> 1_700_000_000 + row / 3),
                new Field("t", row -> 7 * row + random.nextInt(7)),
                new Field("round", row -> row / rowsPerRound),
                new Field("weight", row -> 1 + random.nextInt(heaviest)),
                new Field("share", row -> "0." + random.nextInt(100)),
                new Field("id", row -> row + 1),
                new Field("key", row -> "e" + row),
                new Field("label", row -> List.of("push", "pull", "ping").get(random.nextInt(3))));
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
