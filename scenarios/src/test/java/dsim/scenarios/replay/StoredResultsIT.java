package dsim.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The replay of a record with programs shows the stored results, and says whether it has verified them. Release 0.23.0
/// wrote the record on JDK 17, and its program prints the version of the JDK.
@Tag("proof")
class StoredResultsIT {

    private static final ObjectMapper JSON = new ObjectMapper();

    private JavaLab lab;

    @BeforeEach
    void copyRecord(@TempDir Path directory) throws IOException {
        lab = new JavaLab(directory);
        lab.copy(Path.of("src/test/resources/dsim/scenarios/program/jvm/jdk17"), "");
    }

    @Test
    void areShownWithoutConsent() throws IOException {
        assertShownUnverified("replay record", 2);
    }

    @Test
    void areShownIfTheReplayDiverges() throws IOException {
        assertShownUnverified("replay record --run-programs", 3);
    }

    @Test
    void areShownIfTheProgramIsMissing() throws IOException {
        Files.delete(lab.directory().resolve("Agent.java"));

        assertShownUnverified("replay record --run-programs", 2);
    }

    @Test
    void areShownIfTheProgramCannotRun() throws IOException {
        lab.program("Agent", "new ProcessBuilder(\"true\").start();");

        assertShownUnverified("replay record --run-programs", 2);
    }

    @Test
    void areShownIfPythonIsMissing() throws IOException, InterruptedException {
        PythonLab.assumePython();
        lab.write("a.py", "print(1)");
        lab.write("s.yaml", "{stop: {at: 1s}, nodes: {p: {python: a.py}}}");
        lab.dsim("run s.yaml --out new").assertSays(0);
        Map<String, String> noPython =
                Map.of("DSIM_PYTHON", lab.directory().resolve("none").toString());

        try (Program replay = Program.withEnvironment(lab.directory(), noPython, "replay", "new", "--run-programs")) {
            replay.prints("the stored verdict is pass");
            assertEquals(2, replay.exitCode());
        }
    }

    @Test
    void comeWithAWarningInPlaceOfAPage() {
        lab.dsim("replay record --html p.html")
                .assertSays(2, "--html p.html: nothing was written", "the stored verdict is pass");

        assertFalse(Files.exists(lab.directory().resolve("p.html")));
    }

    @Test
    void omitIdleMetricsAndShowTimesInSeconds() throws IOException {
        lab.program("Agent", "Thread.sleep(9000);");
        lab.write("s.yaml", "{stop: {at: 2s}, nodes: {p: {java: Agent.java}}, faults: [{at: 1s, crash: p}]}");
        lab.dsim("run s.yaml --out new").assertSays(0);
        JsonNode metrics =
                JSON.readTree(lab.directory().resolve("new/run.json")).get("metrics");
        assertTrue(metrics.has("election.messages") && metrics.has("requests.done"), metrics.toString());

        Shell.Said said = lab.dsim("replay new");

        said.assertSays(2, "times in seconds", "firedAt 1.000", "messages.sent 0");
        assertFalse(said.out().contains("election.") || said.out().contains("requests."), said.out());
    }

    @Test
    void areVerifiedByAnIdenticalReplay() throws IOException {
        lab.dsim("run agent.yaml --out new").assertSays(1);

        JsonNode report = json("replay new --run-programs", 0);

        assertEquals("true", report.get("verified").toString());
        assertEquals("fail", report.get("verdict").asString());
    }

    @Test
    void tellAVacuousCheckFromAPassedOne() throws IOException {
        lab.program("Agent", "System.exit(1);");
        lab.write("s.yaml", "{stop: {at: 1s}, nodes: {p: {java: Agent.java}}, expect: [{always: {never-prints: x}}]}");
        lab.dsim("run s.yaml --out new").assertSays(5);

        Map<String, String> checks = recorded(json("replay new", 2), "comparedChecks");

        assertEquals("yes", checks.get("always never-prints 'x'.vacuous"), checks.toString());
    }

    @Test
    void areNotShownIfTheRecordWasModified() throws IOException {
        Path record = lab.directory().resolve("record/run.json");
        Files.writeString(record, Files.readString(record).replace("\"pass\"", "\"fail\""));

        Shell.Said said = lab.dsim("replay record");

        said.assertSays(2);
        assertEquals("", said.out());
    }

    private void assertShownUnverified(String command, int exitCode) throws IOException {
        JsonNode report = json(command, exitCode);

        assertEquals("false", report.get("verified").toString());
        assertEquals(Map.of("verdict", "pass"), recorded(report, "verdicts"));
        assertEquals(
                Map.of("always no-exception", "true", "finally prints 'Java/17'", "true"),
                recorded(report, "comparedChecks"));
        assertEquals("219", recorded(report, "comparedMetrics").get("messages.bytes"));
        lab.dsim(command).assertSays(exitCode, "verified no", "verdict pass", "'Java/17' passed", "messages.bytes 219");
    }

    private JsonNode json(String command, int exitCode) throws IOException {
        Shell.Said said = lab.dsim(command + " --json");
        said.assertSays(exitCode);
        return JSON.readTree(said.out());
    }

    private static Map<String, String> recorded(JsonNode report, String table) {
        Map<String, String> values = new LinkedHashMap<>();
        report.get(table)
                .forEach(row -> values.put(
                        row.get("name").asString(), row.get("recorded").asString()));
        return values;
    }
}
