package dsim.reports.graphfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.reports.stats.Tally;
import java.io.StringWriter;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jgrapht.Graph;
import org.jgrapht.Graphs;
import org.jgrapht.graph.DefaultEdge;
import org.jgrapht.graph.Multigraph;
import org.jgrapht.nio.GraphExporter;
import org.jgrapht.nio.dot.DOTExporter;
import org.jgrapht.nio.gexf.GEXFExporter;
import org.jgrapht.nio.gml.GmlExporter;
import org.jgrapht.nio.graphml.GraphMLExporter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the readers of GraphML, GEXF, GML and DOT. In the files of these tests, a tilde is a line break.
class MarkupReadersTest {

    /// JGraphT writes the files, and counts the neighbours.
    @ParameterizedTest
    @EnumSource(names = {"GRAPHML", "GEXF", "GML", "DOT"})
    void readWhatAnotherProgramHasWritten(GraphFormat format) {
        for (int seed = 0; seed < 20; seed++) {
            Graph<Integer, DefaultEdge> graph = drawn(seed);
            int[] expected = graph.vertexSet().stream()
                    .mapToInt(node -> Graphs.neighborSetOf(graph, node).size())
                    .toArray();

            assertEquals(
                    degrees(Tally.of(expected)),
                    degrees(read(format, written(graph, format)).tally()),
                    "seed " + seed);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"GRAPHML", "GEXF", "GML", "DOT"})
    void refuseAFileThatIsCutOffAnywhere(GraphFormat format) {
        String whole = written(drawn(1), format).strip();

        for (int length = 0; length < whole.length(); length += 7) {
            String cut = whole.substring(0, length);
            assertThrows(IllegalArgumentException.class, () -> read(format, cut), cut);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            GRAPHML | ~~<?xml version='1.0' encoding='UTF-16'?><graphml><edge source='a' target='b'/></graphml> | 1 1
            GRAPHML | <graphml><!-- <node id='x'/> --><edge source='a&amp;' target='b'/><node id='a&#38;'/></graphml> | 1 1
            GRAPHML | <g:graphml xmlns:g='g'><g:node id='c'/><g:edge source='a' target='b'/></g:graphml> | 0 1 1
            GEXF    | <gexf><node id='a'><nodes><node id='c'/></nodes></node><edge source='a' target='b'/></gexf> | 0 1 1
            GML     | graph [ node [ label "x" ] node [ ] edge [ source 1 target 2 ] ] | 0 0 1 1
            GML     | graph [ node [ id 1 graphics [ id 7 ] ] edge [ target 2 w [ source 8 ] source "1" ] ] | 1 1
            GML     | graph[node[id 1 label"] edge ["]~# node [ id 3 ]~edge[source 1 target 2]] | 1 1
            GML     | graph [ node [ id 1 label "a \\"b\\" c" path "C:\\"~] edge [ source 1 target 2 ] ] | 1 1
            GML     | graph [ node [ id 1 label "12\\" disk" ] edge [ source 1 target 2 ] ] | 1 1
            GML     | graph [ node [ id 1 fill #FF0000 ] edge [ source 1 target 2 ] ] ] | 1 1
            DOT     | STRICT Graph "my graph" { node [shape=box; w=1][x]; rankdir=LR; a -- b -- c } | 1 1 2
            DOT     | graph { {a b} -- {c; {d}} -- e } | 2 2 2 3 3
            DOT     | graph { x; a -- subgraph s { b -- c } } | 0 2 2 2
            DOT     | graph { /* a -- x */ "a" -- b // -- y~# c -- z~"node" -- a:p:n [label="} -- \\""] } | 1 1 2
            DOT     | graph { "a" + "b" -- c; ab -- -1.5; é--c } | 1 1 2 2
            DOT     | graph { a -- b } graph { c -- d } | 1 1
            DOT     | graph { a -- b } }~-- done -- | 1 1
            DOT     | graph { a -- b # or c~  # c -- d~} | 1 1
            DOT     | graph { a -- b [weight=1e-07]; b -- c [weight=-1e+22] } | 1 1 2
            DOT     | digraph { peer-1 -> peer-2; peer-2->node-a; 1--2 } | 1 1 1 1 2
            """)
    void findTheDegrees(GraphFormat format, String file, String expected) {
        assertEquals(expected, degrees(read(format, file).tally()));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            GRAPHML | ~<graphml>~<node/></graphml> | line 3: the attribute 'id'
            GEXF    | <gexf>~<node label='a'/></gexf> | line 2: the attribute 'id'
            GEXF    | <gexf>~<edge source='a'/></gexf> | line 2: the attribute 'target'
            GRAPHML | <graphml>~<hyperedge/></graphml> | line 2: hyperedges
            GRAPHML | <graphml>~<graph>~</graphml> | line 3
            GRAPHML | <!DOCTYPE graphml [<!ENTITY a 'b'>]><graphml/> | DOCTYPE
            GML     | graph [~node [ id 1 label "a ]~] | line 2
            GML     | graph [ edge [ source 1 target 2 ]~edge [ source 1 ]~] | line 2
            GML     | graph [ edge [ source 1 target 2 ] ]~edge [ source 1 target 3 ] ] | line 2
            GML     | graph [~node [ id 1 ]~~= ] | line 4
            DOT     | graph {~a -- b~c -- "d~} | line 3
            DOT     | graph {~a, b -- c } | line 2
            DOT     | graph {~node -- a } | line 2
            DOT     | graph { a -- b }~c -- d~} | line 2
            """)
    void nameTheLineOfAnError(GraphFormat format, String file, String expected) {
        String message = assertThrows(IllegalArgumentException.class, () -> read(format, file))
                .getMessage();

        assertTrue(message.contains(expected), message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            GRAPHML | <graphml><graph edgedefault='directed'><edge source='a' target='b'/></graph></graphml> | directed
            GEXF | <gexf><graph defaultedgetype='directed'><edge source='a' target='b'/></graph></gexf> | directed
            GEXF | <gexf><graph><edge source='a' target='b'/></graph></gexf> | undirected
            GML | graph [ directed 1 edge [ source 1 target 2 ] ] | directed
            GML | graph [ directed 0 multigraph 1 edge [ source 1 target 2 ] ] | undirected
            DOT | digraph { a -> b } | directed
            DOT | graph { a -- b } | undirected
            """)
    void reportTheDirection(GraphFormat format, String file, String direction) {
        String summary = read(format, file).summary();

        assertTrue(summary.startsWith(format.title() + ", " + direction + ":"), summary);
    }

    @Test
    void sayIfGraphsAreMerged() {
        String graph = "<graph><edge source='a' target='b'/></graph>";

        assertFalse(read(GraphFormat.GRAPHML, "<graphml>" + graph + "</graphml>")
                .summary()
                .contains("graph merged"));
        assertTrue(read(GraphFormat.GRAPHML, "<graphml>" + graph + graph + "</graphml>")
                .summary()
                .contains("2 graphs"));
    }

    @Test
    void refuseEndlessNesting() {
        assertThrows(IllegalArgumentException.class, () -> read(GraphFormat.DOT, "graph " + "{".repeat(100_000)));
    }

    private static Graph<Integer, DefaultEdge> drawn(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Graph<Integer, DefaultEdge> graph = new Multigraph<>(DefaultEdge.class);
        IntStream.range(0, 20).forEach(graph::addVertex);
        for (int i = 0; i < 30; i++) {
            int source = random.nextInt(1, 20);
            graph.addEdge(source, random.nextInt(source));
        }
        return graph;
    }

    private static String written(Graph<Integer, DefaultEdge> graph, GraphFormat format) {
        GraphExporter<Integer, DefaultEdge> exporter = switch (format) {
            case GRAPHML -> new GraphMLExporter<>();
            case GEXF -> new GEXFExporter<>();
            case GML -> new GmlExporter<>();
            default -> new DOTExporter<>();
        };
        StringWriter file = new StringWriter();
        exporter.exportGraph(graph, file);
        return file.toString();
    }

    private static GraphDegrees read(GraphFormat format, String file) {
        return new GraphFile("file", file.replace('~', '\n'), Optional.of(format))
                .read(true)
                .orElseThrow();
    }

    /// All degrees in ascending order.
    private static String degrees(Tally tally) {
        return IntStream.range(0, tally.distinct())
                .mapToObj(i -> ((int) tally.value(i) + " ").repeat((int) tally.count(i)))
                .collect(Collectors.joining())
                .strip();
    }
}
