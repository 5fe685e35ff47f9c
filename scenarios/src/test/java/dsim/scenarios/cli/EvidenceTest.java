package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dsim.algorithm.AlgorithmDefinition;
import dsim.algorithm.CheckDefinition;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.program.check.ProgramAlgorithm;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What commands report is true of their runs, also of those in which little has happened.
class EvidenceTest {

    private static final JsonMapper JSON = new JsonMapper();

    @TempDir
    private Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(Splitter.on(' ').splitToList(line).toArray(String[]::new));
    }

    private JsonNode json(int exitCode, String line) {
        Shell.Said said = dsim(line + " --json");
        said.assertSays(exitCode);
        return JSON.readTree(said.out());
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"run s.yaml", "sweep s.yaml --seeds 1..2", "hunt s.yaml --seeds 1..2", "explore s.yaml --bound 0"
            })
    void isVacuousForEveryCommandIfRaftHasNoLeader(String command) throws IOException {
        write(
                "s.yaml",
                "{stop: {at: 1s}, network: {loss: 100%}, nodes: {n: {run: raft, count: 3}}, expect: [{always: one-leader-per-term}]}");

        assertEquals("vacuous", json(5, command).get("verdict").asString());
    }

    @Test
    void namesTheClockThatWasNeverCorrected() {
        JsonNode check = json(
                        5,
                        "run clocks-exam-and-course --set faults=[{\"at\":0s,\"cut\":{\"from\":server,\"to\":phone}}]")
                .get("checks")
                .get(1);

        assertTrue(check.get("vacuous").asBoolean());
        assertEquals(JSON.readTree("{\"count\": 1, \"of\": \"clock\", \"leftOut\": [\"phone\"]}"), check.get("judged"));
    }

    @Test
    void countsTheTipOfANodeThatWasCutOff() {
        JsonNode run = json(
                ExitCode.FAILED,
                "run bitcoin-tampered-block --set nodes.p.count=5 --set faults=[{\"at\":2s,\"partition\":{\"blocks\":[[p3],[p1,p2,p4,p5]]}}]");

        assertEquals(2, run.get("metrics").get("best-blocks").asInt());
    }

    @Test
    @Tag("proof")
    void ignoresTheListsOfDeadSeeds() {
        JsonNode run = JSON.readTree(dsim("run gossip-classroom --json --set faults=[{\"at\":70s,\"crash\":seed}]")
                .out());

        assertTrue(run.get("metrics").get("seeds.wrong-degrees").isNull());
        assertTrue(run.at("/checks/4/vacuous").asBoolean());
    }

    /// The announcement of the restarted leader takes one latency.
    @Test
    void roundsAStatedTimeUp() throws IOException {
        write("s.yaml", """
            stop: {at: 20s}
            network: {latency: 900010ns}
            nodes: {p: {run: bully, count: 3}}
            faults: [{at: 5s, crash: p3}, {at: 12s, restart: p3}]
            expect: [{eventually: leader-agreed, within: 6s, after: restart, says: "<{value}>"}]
            """);

        assertTrue(dsim("run s.yaml --brief").out().replace('\u00a0', ' ').contains("<0.9001 ms>"));
    }

    @Test
    void findsTheCycleOfEachRowWithoutATime() throws IOException {
        write("rates.csv", "EUR/USD,USD/JPY,EUR/JPY\n1.25,160,200\n1.25,160,210\n1.25,160,200\n");

        JsonNode found = json(ExitCode.OK, "live arbitrage --offline rates.csv").get("opportunities");

        assertEquals(1, found.size());
        assertEquals(210 / (1.25 * 160), found.get(0).get("factor").asDouble(), 1e-9);
    }

    @Test
    void showsTheBestGainAndTheUnreadColumnsInTheShortAnswer() throws IOException {
        write(
                "rates.csv",
                "seconds,EURUSD=X,JPY=X,EURJPY=X,^GSPC\n0,1.25,160,202,9\n1,1.25,160,210,9\n2,1.25,160,204,9\n");

        String out = dsim("live arbitrage --offline rates.csv --brief").out();

        assertTrue(out.contains("gains 5 %") && out.contains("^GSPC"), out);
    }

    @Test
    void explainsForEachCheckWhatItJudgesAndWhenItIsVacuous() {
        List<AlgorithmDefinition<?, ?, ?>> algorithms =
                new ArrayList<>(AlgorithmRegistry.ofClassPath().algorithms());
        algorithms.add(ProgramAlgorithm.ALGORITHM);

        List<String> silent = algorithms.stream()
                .flatMap(algorithm -> algorithm.checks().stream())
                .filter(check -> !check.doc().matches(".*The check is .*vacuous.*"))
                .map(CheckDefinition::name)
                .toList();

        assertEquals(List.of(), silent);
    }
}
