package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// Ordinary changes with their right results. The oracle is a command that spells the intended scenario out.
class WhatIfExamplesTest {

    private static final Path RESOURCES = Path.of("src/test/resources");
    private static final String DELAYS = "latency (ms)\n12\n15\n40\n9\n";

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    private void copy(String resource, String name) throws IOException {
        Files.copy(RESOURCES.resolve(resource), directory.resolve(name));
    }

    @Test
    void aLateCrashDoesNotCureAnEarlierFailure() {
        JsonNode saved = dsim().json("run cristian-bug-late-answer --seed 22 --out saved");

        JsonNode changed = dsim().json("run saved --crash server@29s+1s");

        assertEquals("fail", changed.get("verdict").asString());
        assertEquals(saved.requiredAt("/checks/0/at"), changed.at("/checks/0/at"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"p3@5s+10s", "p3@20s+10s", "p3@2s+1s", "p3@2s", "p3@5s", "p2@20s"})
    void anAddedCrashDoesNotTakeThePlannedRestart(String crash) {
        JsonNode run = dsim().json("run bully-leader-crash --crash " + crash);

        JsonNode named = dsim().json("run bully-leader-crash --set faults[1].restart=p7 --crash " + crash);
        assertEquals("pass", run.get("verdict").asString());
        assertEquals(named.get("metrics"), run.get("metrics"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " --set chaos.kinds=[pause]"})
    void aPlanWithoutACrashRestartsTheAddedCrash(String storm) {
        String command = "run bully-leader-crash --set faults[0]= --set expect=[] --crash p2@20s" + storm;

        JsonNode run = dsim().json(command);

        assertEquals(dsim().json(command + " --set faults[0].restart=p2").get("metrics"), run.get("metrics"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"faults[1].at=60s", "nodes.p1.start=60s", "chaos.to=60s"})
    void aLaterUntilMakesRoomForLaterTimes(String setting) {
        String digest = dsim().digest("run bully-leader-crash --until 100s --out saved --set " + setting);

        assertEquals(dsim().digest("run bully-leader-crash --set stop.at=100s --set " + setting), digest);
        assertEquals(digest, dsim().digest("replay saved"));
    }

    @Tag("proof")
    @Test
    void aStormOfAHuntIsTheStormOfASingleRun() {
        String runs = " cristian-bug-late-answer --crash c1@20s+1s --seeds 1..20 ";

        assertEquals(
                dsim().json("sweep" + runs + "--set chaos.storm=true").required("failed"),
                dsim().json("hunt" + runs + "--storm").required("failed"));
    }

    @Test
    void aFaultAfterUntilIsRefused() {
        dsim().run("run bully-leader-crash --until 100s --set faults[1].at=101s")
                .assertSays(ExitCode.USAGE, "100s");
    }

    @ParameterizedTest
    @CsvSource({
        "bully-leader-crash --until 100s, faults[1].at=60s",
        "cristian-bug-late-answer --crash c1@20s, stop.at=40s",
        "cristian-bug-late-answer --crash c1@20s, chaos.storm=true"
    })
    void aPointOfASweepIsTheSingleRun(String run, String setting) {
        JsonNode sweep = dsim().json("sweep " + run + " --seeds 3..3 --vary " + setting);

        assertEquals(
                dsim().digest("run " + run + " --seed 3 --set " + setting),
                sweep.requiredAt("/results/0/digest").asString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{latency: #}", "{links: [{from: p1, to: p2, latency: #}]}"})
    void aRecordKeepsTheLatenciesOfAFile(String network) throws IOException {
        Path delays = writeVote(network);
        String whole = dsim().digest("run vote.yaml --set nodes.p.run=ring");
        dsim().run("run vote.yaml --out saved");
        Files.delete(delays);

        assertEquals(whole, dsim().digest("run saved --set nodes.p.run=ring"));
    }

    @Test
    void anOlderRecordKeepsItsLatenciesUntilTheUserNamesAFile() throws IOException {
        copy("changed-records/latencies-0.13.0.json", "run.json");
        Path delays = writeVote("{latency: #}");
        String whole = dsim().digest("run vote.yaml --set nodes.p.run=ring");
        Files.writeString(delays, DELAYS + "300\n");

        assertEquals(whole, dsim().digest("run run.json --set nodes.p.run=ring"));
        assertEquals(
                dsim().digest("run vote.yaml"), dsim().digest("run run.json --set network.latency.file=delays.csv"));
        assertEquals(dsim().digest("run vote.yaml"), dsim().digest("run run.json --set network.latency.column=1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"column=1", "file=other.csv"})
    void aRecordRemembersTheFileAndTheColumnOfItsLatencies(String setting) throws IOException {
        Files.writeString(writeVote("{latency: #}"), "latency (ms),back (ms)\n12,100\n15,200\n");
        Files.writeString(directory.resolve("other.csv"), "latency (ms),back (ms)\n1,30\n2,40\n");
        String first = "run vote.yaml --set network.latency.column=2";
        String change = " --set network.latency." + setting;
        dsim().run(first + " --out first");
        dsim().run("run first --nodes 4 --out second");

        String digest = dsim().digest("run second --out third" + change);

        assertEquals(dsim().digest(first + " --nodes 4" + change), digest);
        Files.delete(directory.resolve("delays.csv"));
        Files.delete(directory.resolve("other.csv"));
        assertEquals(digest, dsim().digest("run third --nodes 4"));
    }

    @ParameterizedTest
    @CsvSource({
        "bully-leader-crash --crash p3@30s+1s, --set faults[1].at=40s",
        "bully-leader-crash --crash p3@2s+1s, --set faults[0].at=1s",
        "bully-leader-crash --crash p3@8s+1s, --set chaos.storm=true",
        "bully-leader-crash --partition p3@30s+1s, --set chaos.faults=4 --crash p1@50s+1s",
        "cristian-bug-late-answer --crash c1@20s+1s, --set chaos.storm=true",
        "cristian-bug-late-answer --crash c1@20s+1s, --set chaos.from=2s"
    })
    @Tag("proof")
    void aSavedFaultStillCountsAsAdded(String first, String second) {
        dsim().run("run " + first + " --out saved");

        assertEquals(dsim().digest("run " + first + " " + second), dsim().digest("run saved " + second));
    }

    /// Writes a scenario whose network reads its latencies from a file, and returns that file.
    private Path writeVote(String network) throws IOException {
        String measured = network.replace("#", "{dist: empirical, file: delays.csv}");
        Files.writeString(
                directory.resolve("vote.yaml"),
                "{stop: {at: 4s}, nodes: {p: {run: bully, count: 3}}, network: " + measured + "}");
        return Files.writeString(directory.resolve("delays.csv"), DELAYS);
    }

    /// The lab lasts 150 s after its last added fault. The record has an added fault that ends at 8 s.
    @Test
    void aMigratedRecordIsLengthenedOnlyOnce() throws IOException {
        copy("changed-records/gossip-0.12.0.json", "run.json");

        JsonNode changed = dsim().json("run run.json --partition peer2@59s+1s");

        assertEquals(210_000_000_000L, changed.get("virtualNanos").asLong());
    }

    @ParameterizedTest
    @CsvSource({
        "restart, bully-leader-crash --nodes 4 --crash p3@5s+10s",
        "chaos, cristian-bug-late-answer --seed 22 --nodes 1 --crash server@29s+1s"
    })
    void aRecordOfACorrectedChangeKeepsItsEvents(String name, String command) throws IOException {
        copy("changed-records/" + name + "-0.13.0.json", "run.json");
        String recorded = new ObjectMapper()
                .readTree(directory.resolve("run.json"))
                .get("digest")
                .asString();

        assertEquals(recorded, dsim().digest("replay run.json"));
        assertEquals(recorded, dsim().digest("run run.json"));
        assertEquals(recorded, dsim().digest("run run.json --set stop.max-events=999999"));
        assertNotEquals(recorded, dsim().digest("run " + command));
    }

    /// The recorded cycle gains about 6 %, so it pays at the recorded fee, but not at a fee of 5 % for each trade.
    @ParameterizedTest
    @CsvSource({"live.rec, --latency 150ms, 0", "model, --latency 150ms, 0", "live.rec, '', 1"})
    void twoNetworksAreComparedAtTheSameFee(String source, String network, int opportunities) throws IOException {
        copy("releases/0.13.0/recordings/live-arbitrage-kraken.rec", "live.rec");
        dsim().run("run live.rec --out model");

        JsonNode row = dsim().json("run " + source + " --fee 5% " + network).at("/comparison/1");

        assertEquals("arbitrage.opportunities", row.get("name").asString());
        assertEquals(
                List.of(opportunities, 0),
                List.of(row.get("saved").asInt(), row.get("now").asInt()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--nodes 4", "--loss 30%", "--latency 1s", "--crash p3@5s+10s", "--partition p1@30s+5s"})
    @Tag("proof")
    void diffOfOneRunComparesWhatRunCompares(String change) {
        dsim().run("run bully-leader-crash --out saved");
        JsonNode run = dsim().json("run saved " + change);

        JsonNode diff = dsim().json("diff saved " + change);

        assertTrue(diff.get("b").asString().endsWith(run.get("digest").asString()));
        assertEquals(run.requiredAt("/comparison/1/saved"), diff.at("/metrics/0/a"));
        dsim().run("diff saved bully-leader-crash " + change).assertSays(ExitCode.OK);
    }

    @Test
    void diffCallsNoUntestedCheckPassed() {
        JsonNode check =
                dsim().json("diff bully-leader-crash --change faults[1]=").requiredAt("/checks/3");

        assertEquals("passed", check.get("resultOfA").asString());
        assertEquals("vacuous", check.get("resultOfB").asString());
    }

    @Test
    void aWrongIndexGetsNoOfferAboutRandomFaults() {
        assertEquals(List.of(), dsim().offers("run bully-leader-crash --set faults[2]="));
    }
}
