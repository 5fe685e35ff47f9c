package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class OverlayTest {

    @TempDir
    private Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    private JsonNode json(String line) {
        return JsonMapper.shared().readTree(dsim(line + " --json").out());
    }

    @Test
    void isDrawnWithItsDeadPeerDegreesAndCoverage() throws IOException {
        dsim("run gossip-classroom --html page.html");

        String page = Files.readString(directory.resolve("page.html"));
        for (String part : List.of(
                "9 live nodes, 23 links", "<title>peer4: dead</title>", "usual fit, α = 5.53", "Coverage over time")) {
            assertTrue(page.contains(part), part);
        }
    }

    @Test
    void hasTheSameExponentAfterExportAndImport() {
        double ofRun = json("run gossip-classroom --out record")
                .at("/metrics/overlay.alpha/value")
                .asDouble();

        dsim("export record --format overlay --out overlay.graphml");

        JsonNode ofFile = json("measure powerlaw overlay.graphml --bootstrap 0");
        assertEquals(9, ofFile.get("n").asInt());
        assertEquals(ofRun, ofFile.get("alphaUsual").asDouble());
    }

    @ParameterizedTest
    @CsvSource({"overlay, peer, 9", "overlay, 'peer1,peer2', 2", "graphml, peer, 10", "graphml, 'seed,peer1', 4"})
    void hasOnlyTheSelectedNodesAndGroups(String format, String selection, int nodes) {
        String graph = dsim("export gossip-classroom --format " + format + " --nodes " + selection)
                .out();

        assertEquals(
                nodes, graph.lines().filter(line -> line.contains("<node ")).count(), graph);
    }

    @Test
    void isNotExportedWhereThereIsNone() {
        dsim("export bully-leader-crash --format overlay").assertSays(ExitCode.USAGE, "has no overlay");
    }

    @Test
    void isNotReadFromBrokenGraphMl() throws IOException {
        Files.writeString(directory.resolve("cut.xml"), "<graphml>\n<graph><node id='a'/>");
        Files.writeString(directory.resolve("typed.xml"), "<!DOCTYPE graphml SYSTEM 'cut.xml'><graphml/>");

        dsim("measure powerlaw cut.xml").assertSays(ExitCode.USAGE, "invalid GraphML in line 2");
        dsim("measure powerlaw typed.xml").assertSays(ExitCode.USAGE, "DOCTYPE");
    }

    /// Each newcomer but the first two adds two links.
    @Test
    void growsByTheProtocolOnRequest() {
        JsonNode overlay = json("measure alpha --rules uniform --sizes 1500 --seeds 1..1 --bootstrap 0 --list-limit 20")
                .at("/overlays/0");

        assertEquals("protocol", overlay.get("builtBy").asString());
        assertEquals(2 * 1500 - 3, overlay.get("edges").asInt());
    }
}
