package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.MoreCollectors;
import dsim.scenarios.testkit.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// `--topology` in the commands. Each node of `Greet` sends one message to each neighbour, so there are two per link.
class TopologyCommandTest {

    /// A path a-b-c-d with a chord b-d, and a node without links.
    private static final String DOT = "graph g { a -- b -- c -- d; b -- d; d -- b; a -- a; lonely }";

    private NodeFiles files;

    @BeforeEach
    void writeFiles(@TempDir Path directory) throws IOException {
        files = new NodeFiles(directory);
        files.write("g.dot", DOT);
        files.write("Greet.java", """
            record Hello() {}

            class Greet extends dsim.algorithm.Node<Hello> {
                int heard;

                public void onStart() { sendAll(new Hello()); }

                public void onMessage(dsim.actor.Address from, Hello hello) { heard++; }

                @Finally boolean hasHeardAll() { return heard == neighbours().size(); }
            }
            """);
    }

    private static List<String> column(JsonNode rows, String name) {
        return rows.valueStream().map(row -> row.required(name).asString()).toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        g.dot     | graph { z -- y; y -- x; w }                                           | z y x w | 4
        g.edges   | 0 1~10 2~2 0                                                          | 0 1 2 10 | 6
        g.txt     | library hall~hall lab~lab library                                     | library hall lab | 6
        g.csv     | source,target~Oslo,Bern~Bern,Rom                                      | Oslo Bern Rom | 4
        g.gml     | graph [ node [ id 7 ] node [ id 3 ] node [ id 5 ] edge [ source 7 target 3 ] ] | 3 5 7 | 2
        g.net     | *Vertices 4~*Edges~1 4                                                | 1 2 3 4 | 2
        g.adjlist | a b c~b c~d                                                           | a b c d | 6
        g.graphml | <graphml><graph><node id="only"/></graph></graphml>                   | only | 0
        """)
    void aGraphSetsTheNodesAndTheReportNamesThem(String file, String text, String names, int messages)
            throws IOException {
        files.write(file, "\uFEFF" + text.replace("~", "\r\n") + "\r\n");

        JsonNode run = files.json(0, "run Greet.java --topology " + file);

        assertEquals(List.of(names.split(" ")), column(run.required("graphNodes"), "name"));
        assertEquals("n1", column(run.required("graphNodes"), "node").getFirst());
        assertEquals(messages, run.required("metrics").required("messages.sent").asInt());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        g.dot     | digraph { a -> b }
        g.gml     | graph [ directed 1 edge [ source 1 target 2 ] ]
        g.net     | *Vertices 2~*Arcs~1 2
        g.csv     | Source,Target,Type~a,b,Directed~b,c,Directed
        g.graphml | <graphml><graph edgedefault="directed"><edge source="a" target="b"/></graph></graphml>
        g.graphml | <graphml><graph><edge source="a" target="b" directed="true"/></graph></graphml>
        g.gexf    | <gexf><graph><edges><edge source="a" target="b" type="directed"/></edges></graph></gexf>
        """)
    void aGraphWithDirectionsIsRefused(String file, String text) throws IOException {
        files.write(file, text.replace('~', '\n'));

        files.dsim("run Greet.java --topology " + file).assertSays(2, file, "directions");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run Greet.java --topology rign                                  | ring, line
        run Greet.java --topology missing.dot                           | cannot be read
        run Greet.java --topology g.dot --nodes 4                       | 5 nodes
        run Greet.java --set network.topology={nodes:\t[a],links:\t1-2} | 1-2
        run Greet.java --set network.topology={nodes:\t[a],links:\tab}  | 'ab'
        run ring --topology ring                                        | Java file
        run ring --topology complete                                    | Java file
        """)
    void aWrongTopologyIsRefused(String command, String reason) {
        files.dsim(command).assertSays(2, reason);
    }

    @Test
    void aRecordKeepsItsGraph() throws IOException {
        JsonNode saved = files.json(0, "run Greet.java --topology g.dot --out saved");
        Files.delete(files.directory().resolve("g.dot"));

        files.dsim("replay saved --run-programs").assertSays(0);
        JsonNode changed = files.json(0, "run saved --run-programs --latency 1s");

        assertEquals(saved.required("graphNodes"), changed.required("graphNodes"));
        assertEquals(8, changed.required("metrics").required("messages.sent").asInt());
    }

    @Test
    void aSavedRunTakesAnotherGraph() throws IOException {
        files.write("pair.dot", "graph { a -- b }");
        files.json(0, "run Greet.java --topology g.dot --out saved");

        assertEquals(2, files.sent("run saved --run-programs --topology pair.dot"));
    }

    @Test
    void aScenarioFindsTheGraphBesideIt() throws IOException {
        Files.createDirectory(files.directory().resolve("lab"));
        files.write("lab/h.dot", "graph { a -- b -- c }");
        files.write(
                "lab/s.yaml",
                "{stop: {when: quiescent}, network: {topology: h.dot}, nodes: {p: {run: ../Greet.java}}}");

        assertEquals(4, files.sent("run lab/s.yaml"));
    }

    @Test
    void aGraphSpansSeveralGroups() throws IOException {
        files.write("s.yaml", """
            stop: {when: quiescent}
            network: {topology: g.dot}
            nodes: {p: {run: Greet.java, count: 2}, q: {run: Greet.java, count: 3}}
            """);

        assertEquals(8, files.sent("run s.yaml"));
        assertEquals(4, files.sent("run s.yaml --set nodes.q.without=[q1]"));
        files.dsim("run s.yaml --nodes q=4").assertSays(2, "5 nodes");
    }

    @Test
    void anOmittedNodeLeavesNoGapInAShape() {
        assertEquals(2 * 7, files.sent("run Greet.java --topology ring --set nodes.n.without=[n3]"));
    }

    @Test
    void anOmittedNodeOfAGraphTakesItsLinksAlong() {
        JsonNode run = files.json(0, "run Greet.java --topology g.dot --set nodes.n.without=[n2]");

        assertEquals(List.of("n1", "n3", "n4", "n5"), column(run.required("graphNodes"), "node"));
        assertEquals(List.of("a", "c", "d", "lonely"), column(run.required("graphNodes"), "name"));
        assertEquals(2, run.required("metrics").required("messages.sent").asInt());
    }

    @Test
    void aSweepComparesTopologies() {
        JsonNode sweep = files.json(0, "sweep Greet.java --topology star,grid,g.dot --seeds 1..1");

        assertEquals(
                List.of(14, 20, 8),
                sweep.required("results")
                        .valueStream()
                        .map(run -> run.required("metrics")
                                .required("messages.sent")
                                .asInt())
                        .toList());
    }

    private String savedFailure() throws IOException {
        try (Stream<Path> all = Files.list(files.directory())) {
            return all.map(file -> file.getFileName().toString())
                    .filter(name -> name.matches("hunt-Greet-\\d+\\.yaml"))
                    .collect(MoreCollectors.onlyElement());
        }
    }

    @Test
    void shrinkingMakesAShapeSmaller() throws IOException {
        files.dsim("hunt Greet.java --topology ring --loss 20% --seeds 1..30").assertSays(1);

        JsonNode shrunk = files.json(1, "run " + savedFailure());

        assertTrue(shrunk.required("metrics").required("messages.sent").asInt() <= 2 * 3, "a ring of at most three");
    }

    @Test
    void shrinkingLeavesAGraphWhole() throws IOException {
        files.dsim("hunt Greet.java --topology g.dot --loss 20% --seeds 1..30").assertSays(1);
        Files.delete(files.directory().resolve("g.dot"));

        JsonNode shrunk = files.json(1, "run " + savedFailure());

        assertEquals(List.of("a", "b", "c", "d", "lonely"), column(shrunk.required("graphNodes"), "name"));
    }

    @Test
    void theTopologyCanBeExported() {
        String graph = files.dsim("export Greet.java --topology line --nodes 3 --format overlay")
                .out();

        assertTrue(graph.contains("n3"), graph);
        assertEquals(2, graph.split("<edge ", -1).length - 1, graph);
    }
}
