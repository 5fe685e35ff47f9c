package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Shell;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The endings of a live run have the same effect as in the simulator, and its recording keeps them.
class LiveEndingsIT {

    /// The final check is false throughout the run, because the election is planned for much later.
    private static final String LATE_ELECTION = """
        stop: {at: 2h}
        nodes: {p: {run: bully, count: 3, params: {elect-on-start: false, probe-every: never}}}
        workload: [{at: 1h, do: elect, node: p1}]
        expect: [{finally: leader-agreed}, {metric: messages.sent, min: 1, as-written: true}]
        """;

    private static final String LATE_CRASH = """
        stop: {at: 2h}
        nodes: {p: {run: bully, count: 3}}
        faults: [{at: 1h, crash: leader}]
        """;

    @TempDir
    private Path directory;

    @Test
    @Tag("proof")
    void ctrlCLeavesTheFinalChecksUntested() throws IOException, InterruptedException {
        assertInconclusiveAfterCtrlC(LATE_ELECTION, List.of(true, true));
    }

    @Test
    @Tag("proof")
    void ctrlCDoesNotBlameAFaultThatWasPlannedForLater() throws IOException, InterruptedException {
        assertInconclusiveAfterCtrlC(LATE_CRASH, List.of());
    }

    private void assertInconclusiveAfterCtrlC(String scenario, List<Boolean> areVacuous)
            throws IOException, InterruptedException {
        Files.writeString(directory.resolve("s.yaml"), scenario);
        Process process =
                Program.process(directory, "live", "run", "s.yaml", "--as-planned", "--record", "s.rec", "--json");
        try (BufferedReader err = process.errorReader(StandardCharsets.UTF_8)) {
            assertTrue(err.lines().anyMatch(line -> line.contains("p3 at ")));

            Program.signal(process, "INT");

            JsonNode live =
                    JsonMapper.shared().readTree(process.getInputStream().readAllBytes());
            assertEquals(130, process.waitFor());
            for (JsonNode report : List.of(live, json("replay", "s.rec", "--json"))) {
                assertEquals(
                        areVacuous,
                        report.findValue("checks").findValues("vacuous").stream()
                                .map(JsonNode::asBoolean)
                                .toList());
            }
            assertEquals("inconclusive", live.get("verdict").asString());
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void aChosenEndJudgesTheFinalStateAndSkipsAMarkedLimit() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), LATE_ELECTION);

        JsonNode report = json("live", "run", "s.yaml", "--as-planned", "--for", "100ms", "--json");

        assertEquals("fail", report.get("verdict").asString());
        assertEquals(1, report.get("checks").size());
        assertEquals("messages.sent", report.at("/setAside/0").asString());
    }

    @Test
    void aChosenEndBeforeAFaultDoesNotCallThatFaultIdle() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), LATE_CRASH);

        Shell.Said run = Shell.in(directory).run("live", "run", "s.yaml", "--as-planned", "--for", "100ms", "--brief");

        assertEquals(5, run.exitCode());
        assertFalse(run.out().contains("may-be-idle"), run.out());
    }

    /// Nobody probes, so nobody replaces the leader. The window is far longer than the run.
    @Test
    void theLastStateOfAQuiescentRunOutlastsAWindow() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {when: quiescent}
            nodes: {p: {run: bully, count: 3, params: {initial-leader: highest, probe-every: never}}}
            faults: [{at: 100ms, crash: leader}]
            expect: [{finally: leader-agreed, within: 1h}]
            """);

        JsonNode live = json("live", "run", "s.yaml", "--as-planned", "--record", "s.rec", "--json");

        for (JsonNode report : List.of(live, json("replay", "s.rec", "--json"))) {
            assertFalse(report.findValue("checks").at("/0/holds").asBoolean());
        }
    }

    /// With the timeout of an hour, a run that waited for its latest end would not finish.
    @Tag("proof")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "uppercase --answer-within 1h --as-planned=false", // the planned loss makes a client wait
                "gcd --gcd-within 1h",
                "gcd --answer-within 1h --set nodes.silent.params.answers-after=11s"
            })
    void aLongTimeoutDoesNotKeepARunGoingAfterItsClientsAreDone(String lab) {
        JsonNode live = json(("live run " + lab + " --record s.rec --json").split(" ", -1));

        for (JsonNode report : List.of(live, json("replay", "s.rec", "--json"))) {
            assertEquals("stopped", report.findValue("ended").asString());
        }
        assertEquals("pass", live.get("verdict").asString());
        // The client starts at 1 s, so the slow member answers at 12 s.
        assertTrue(live.get("realNanos").asLong() >= (lab.contains("11s") ? 12e9 : 10e9), live.toString());
    }

    private JsonNode json(String... command) {
        return JsonMapper.shared().readTree(Shell.in(directory).run(command).out());
    }
}
