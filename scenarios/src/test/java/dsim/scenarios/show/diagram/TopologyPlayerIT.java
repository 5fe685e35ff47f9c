package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Chromium;
import dsim.scenarios.testkit.NodeFiles;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/// The player draws the links of a topology, and gives each shape its usual layout.
@Tag("proof")
class TopologyPlayerIT {

    /// For each node, its column or its row in the drawing, from 0.
    private static final String RANKS = """
        (all => all.map(one => new Set(all.filter(other => other < one)).size).join(''))(
            drawnAt(0).nodes.map(node => Math.round(node.point[%d])))""";

    private static final String LINKS = "drawnAt(0).links.map(ends => ends.toSorted().join('-')).sort().join(' ')";

    private NodeFiles files;

    @BeforeEach
    void writeEcho(@TempDir Path directory) {
        Chromium.assumeInstalled();
        files = new NodeFiles(directory);
        files.example("echo");
    }

    private List<String> drawn(String options, String... expressions) throws IOException {
        files.dsim("run Echo.java --html run.html " + options).assertSays(0);
        return Chromium.open(files.directory(), 1280, "run.html", expressions)
                .valueStream()
                .map(JsonNode::asString)
                .toList();
    }

    @ParameterizedTest
    @SampleOf(csv = @CsvSource(delimiter = '|', textBlock = """
        ring | 4 | 1210    | 0121    | n1-n2 n1-n4 n2-n3 n3-n4
        line | 4 | 0123    | 0000    | n1-n2 n2-n3 n3-n4
        line | 2 | 01      | 00      | n1-n2
        star | 5 | 11210   | 10121   | n1-n2 n1-n3 n1-n4 n1-n5
        tree | 7 | 3150246 | 0112222 | n1-n2 n1-n3 n2-n4 n2-n5 n3-n6 n3-n7
        grid | 6 | 012012  | 000111  | n1-n2 n1-n4 n2-n3 n2-n5 n3-n6 n4-n5 n5-n6
        """))
    void aShapeHasItsLayout(String shape, int nodes, String columns, String rows, String links) throws IOException {
        assertEquals(
                List.of(columns, rows, links),
                drawn("--topology " + shape + " --nodes " + nodes, RANKS.formatted(0), RANKS.formatted(1), LINKS));
    }

    @Test
    void labelsShowTheIdThePlainFieldsAndTheFieldsOfMessages() throws IOException {
        files.write("Echo.java", """
            record Token(int hops) {}
            class Echo extends dsim.algorithm.Node<Token> {
                int[] counts = {1, 2, 3};
                boolean isHolding;
                int seen = 5;
                int third;
                public void onStart() { if (isFirst()) send(right(), new Token(id())); }
                public void onMessage(dsim.actor.Address from, Token token) {}
            }""");
        files.write("g.dot", "graph { 1 -- 2 }");

        List<String> page = drawn(
                "--topology g.dot --latency 10ms",
                "drawnAt(0.005).nodes[0].written.join('|')",
                "drawnAt(0.005).messages[0].written.join('|')",
                "drawnAt(0.005).nodes[0].look.tables[0].rows.map(row => row[0]).join('|')",
                "document.body.textContent");

        String id = page.getFirst().replaceFirst("id (\\d+).*", "$1");
        assertEquals(
                List.of("id " + id + "|isHolding=false|seen=5", "Token|hops=" + id, "id()|counts|isHolding|seen|third"),
                page.subList(0, 3));
        assertFalse(page.getLast().contains("n1 is '1'"));
    }

    @Test
    void theNamesOfAGraphStayText() throws IOException {
        files.write("g.dot", "graph { \"<b>hub</b>\" -- x; \"<b>hub</b>\" -- y }");

        List<String> page = drawn("--topology g.dot", LINKS, "document.body.textContent");

        assertEquals("n1-n2 n1-n3", page.getFirst());
        assertTrue(page.getLast().contains("n1 is '<b>hub</b>'"));
    }
}
