package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.Multiset;
import dsim.reports.table.SavedText;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A saved run can be stopped, followed and changed. The oracles are whole commands and their event logs.
class SavedRunTest {

    private static final String RUN = "run bully-leader-crash --seed 3 --latency 10ms";
    private static final Path RELEASE = Path.of("src/test/resources/releases/0.11.0");

    @TempDir
    private Path directory;

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }

    private JsonNode json(String command) {
        Shell.Said said = dsim(command + " --json");
        assertTrue(said.out().startsWith("{"), command + ": " + said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private String digest(String command) {
        return json(command).get("digest").asString();
    }

    private List<JsonNode> log(String record) throws IOException {
        return Files.readAllLines(directory.resolve(record + "/events.jsonl")).stream()
                .map(new ObjectMapper()::readTree)
                .toList();
    }

    private static List<String> column(JsonNode rows, String field) {
        return rows.valueStream().map(row -> row.get(field).asString()).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"--crash leader@12s", "--nodes 4", "--probe-every 2s", "--until 6s"})
    @Tag("proof")
    void aChangeGivesTheRunOfTheWholeCommand(String change) throws IOException {
        dsim(RUN + " --out saved");
        String before = Files.readString(directory.resolve("saved/run.json"));

        String changed = digest("run saved " + change + " --out changed");

        assertEquals(digest(RUN + " " + change), changed);
        assertEquals(changed, digest("run changed/run.json"));
        dsim("run saved " + change + " --out saved").assertSays(ExitCode.USAGE);
        assertEquals(before, Files.readString(directory.resolve("saved/run.json")));
    }

    @ParameterizedTest
    @CsvSource({
        "bully-leader-crash, --crash p1@30s+2s, --crash p2@40s",
        "bully-leader-crash, --crash p1@40s+2s, --crash p2@30s",
        "bully-leader-crash, --set stop.at=60s, --crash p2@30s",
        "bully-leader-crash, --set stop.at=60s --crash p1@40s, --crash p2@50s",
        "gcd-birthday-election, --partition student1@20s, --crash student2@25s",
        "gcd-birthday-election, --set stop.starts-by=10s, --crash student2@40s",
        "gcd-birthday-election, --crash student2@25s, --partition student1@20s",
    })
    @Tag("proof")
    void aFurtherFaultGivesTheRunOfTheWholeCommand(String scenario, String first, String further) {
        dsim("run " + scenario + " " + first + " --out saved");

        JsonNode whole = json("run " + scenario + " " + first + " " + further);
        JsonNode changed = json("run saved " + further);

        assertEquals(whole.required("overrides"), changed.get("overrides"));
        assertEquals(whole.get("digest"), changed.get("digest"));
    }

    @Test
    void aShortEndOfTheUserDoesNotHideAFurtherFault() {
        dsim("run gcd-birthday-election --crash student1@28s --out first");
        dsim("run first --set stop.at=30s --out saved");

        dsim("run saved --partition student5@40s").assertSays(ExitCode.USAGE, "30s");
    }

    @Test
    void aFurtherFaultDoesNotShortenTheRunOfTheUser() {
        dsim("run gcd-birthday-election --crash student1@28s --out first");
        dsim("run first --set stop.at=200s --out saved");

        assertEquals(
                200_000_000_000L,
                json("run saved --crash student2@40s").get("virtualNanos").asLong());
    }

    @Test
    void gradeLeadsToTheFileOfASavedRun() {
        String saved = digest(RUN + " --out saved");
        String export = "export saved --format scenario --out assignment.yaml";

        dsim("grade saved .").assertSays(ExitCode.USAGE, export);
        dsim(export).assertSays(ExitCode.OK);

        assertEquals(saved, digest("run assignment.yaml"));
    }

    @Test
    void defaultsFollowAChange() {
        dsim("run bully-leader-crash --set network={} --out saved");

        assertEquals(
                digest("run bully-leader-crash --set network={} --set network.preset=wan"),
                digest("run saved --set network.preset=wan"));
    }

    @Test
    void aLaterEditOfTheFileDoesNotCount() throws IOException {
        Path file =
                Files.writeString(directory.resolve("mine.yaml"), "stop: {at: 2s}\nnodes: {p: {run: bully, count: 3}}");
        String saved = digest("run mine.yaml --out saved");
        Files.writeString(file, Files.readString(file).replace('3', '4'));

        assertEquals(saved, digest("run saved"));
    }

    @Test
    void comparesTheChangedRun() {
        dsim(RUN + " --out saved");
        JsonNode saved = json(RUN + " --until 57s");

        JsonNode now = json("run saved --crash leader@12s");

        assertEquals(12_000_000_000L, now.get("partsAtNanos").asLong());
        assertEquals("election.messages", now.at("/comparison/1/name").asString());
        assertEquals(saved.at("/metrics/election.messages/value"), now.at("/comparison/1/saved"));
        assertEquals(now.at("/metrics/election.messages/value"), now.at("/comparison/1/now"));
        assertFalse(json("run saved").has("comparison"));
        assertEquals(
                "clock.error",
                json("diff cristian-lab --change seed=2")
                        .at("/metrics/0/metric")
                        .asString());
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "sweep saved --seeds 1..2",
                "hunt saved --seeds 1..2",
                "explore saved --bound 0",
                "check saved",
                "export saved --seed 2 --format mermaid",
                "replay saved --against saved"
            })
    void otherCommandsTakeIt(String command) {
        dsim("run ring-process-five-starts --out saved");

        dsim(command).assertSays(ExitCode.OK);
    }

    @Test
    void explainsIt() {
        dsim(RUN + " --out saved");

        dsim("explain saved --brief").assertSays(ExitCode.OK, "bully-leader-crash", "seed 3", "network.latency=10ms");
    }

    @ParameterizedTest
    @CsvSource({"--crash leader@12s, pass, student4 wins", "--partition student1@3s, fail, leader-agreed"})
    void theLastScreenShowsTheComparison(String change, String verdict, String conclusion) {
        dsim("run gcd-birthday-election --out saved");

        List<String> lines = dsim("run saved --brief " + change).out().lines().toList();

        String screen = String.join(" ", lines.subList(Math.max(0, lines.size() - 23), lines.size()))
                .replaceAll(" +", " ");
        assertTrue(screen.contains("verdict pass " + verdict), screen);
        assertFalse(screen.contains("The runs part"), screen);
        assertTrue(String.join(" ", lines).contains(conclusion), lines::toString);
    }

    @Test
    void refusesProgramsWithoutConsentAndAModifiedRecord() throws IOException {
        Files.copy(RELEASE.resolve("files/exchange/run.json"), directory.resolve("programs.json"));
        Files.writeString(
                directory.resolve("edited.json"),
                Files.readString(RELEASE.resolve("files/cristian-lab/run.json")).replace("tries: 8", "tries: 7"));

        for (String command : List.of("run", "sweep", "hunt", "explore", "live run")) {
            dsim(command + " programs.json").assertSays(ExitCode.USAGE, "--run-programs");
            dsim(command + " edited.json").assertSays(ExitCode.USAGE, "modified");
        }
        for (String command : List.of(
                "replay %s --until 1ns",
                "diff %s --change seed=2",
                "export %s --seed 2 --format mermaid",
                "measure alpha %s",
                "replay edited.json --against %s")) {
            dsim(command.formatted("programs.json")).assertSays(ExitCode.USAGE, "--run-programs");
        }
        dsim("replay edited.json --until 1s").assertSays(ExitCode.USAGE, "modified");
    }

    @Test
    void takesALiveRecording() throws IOException {
        Files.copy(RELEASE.resolve("recordings/live-run.rec"), directory.resolve("live.rec"));
        dsim("export live.rec --format scenario --out model.yaml");

        assertEquals(digest("run model.yaml --loss 5%"), digest("run live.rec --loss 5%"));
        assertEquals(
                List.of("", "", "leader"),
                column(json("replay live.rec --until 100ms").get("nodes"), "roles"));
        dsim("replay live.rec --node p1").assertSays(ExitCode.OK, "p1 receives Coordinator from p3");
        dsim("replay live.rec --until 100ms").assertSays(ExitCode.OK, "other programs");
        dsim("replay live.rec --until 1h").assertSays(ExitCode.USAGE, "ends at");
    }

    @Test
    void anUnchangedModelShowsNoDifferenceInMessages() throws IOException {
        Files.copy(
                RELEASE.resolveSibling("0.12.0/recordings/live-arbitrage-kraken.rec"), directory.resolve("live.rec"));

        assertEquals(
                List.of("verdict", "arbitrage.opportunities", "arbitrage.quotes"),
                column(json("run live.rec").get("comparison"), "name"));
    }

    @Test
    void showsTheStateAtAMoment() throws IOException {
        dsim(RUN + " --out saved --log json");
        long events = log("saved").stream()
                .filter(event -> event.get("at").asLong() <= 5_000_000_000L)
                .count();

        JsonNode atCrash = json("replay saved --until 5s");

        assertEquals(
                "leader",
                json("replay saved --until 4.999s").at("/nodes/6/roles").asString());
        assertEquals("down", atCrash.at("/nodes/6/state").asString());
        assertEquals(0, atCrash.get("failed").size());
        dsim("replay saved --until 5s").assertSays(ExitCode.OK, " " + events + " of ");
        dsim("replay saved --until 46s").assertSays(ExitCode.USAGE, "45.000 s");
        dsim("replay saved --node p9").assertSays(ExitCode.USAGE, "p9");
    }

    /// Reports print 62.5 ms as 0.062 s, and 187.5 ms as 0.188 s.
    @ParameterizedTest
    @CsvSource({
        "5000.05ms, 5s, down",
        "5000.05ms, 5000000000ns, down",
        "5000.499999ms, 5000ms, down",
        "5000.500001ms, 5s, running",
        "5000.05ms, 5.00001s, running",
        "5062.5ms, 5.062s, down",
        "5187.5ms, 5.187s, running"
    })
    void aTimeInWholeMillisecondsIncludesTheEventsThatPrintSo(String crash, String until, String state) {
        dsim(RUN + " --set faults=[] --crash p1@" + crash + " --until 6s --out saved");

        assertEquals(
                state,
                json("replay saved --until " + until).at("/nodes/0/state").asString());
    }

    @Test
    void aCheckFailsOnlyFromItsMomentOn() {
        JsonNode check = json(RUN + " --partition p1@10s+10s --set faults=[] --out saved")
                .get("checks")
                .valueStream()
                .filter(each -> !each.get("holds").asBoolean())
                .min(Comparator.comparingLong(each -> each.get("at").asLong()))
                .orElseThrow();
        long nanos = check.get("at").asLong();

        assertEquals(
                0,
                json("replay saved --until " + (nanos - 1) + "ns").get("failed").size());
        assertEquals(
                check.get("name"), json("replay saved --until " + nanos + "ns").at("/failed/0"));
    }

    @Test
    void summarizesALargeGroup() {
        dsim(RUN + " --nodes 30 --until 3s --out saved");

        dsim("replay saved --until 2s --brief").assertSays(ExitCode.OK, "p30 running and leader", "29 of p running");
    }

    @Test
    void followsANodeAndCountsItsRoutine() throws IOException {
        Shell.Said run = dsim(RUN + " --node p3 --out saved --log json");
        Multiset<String> received = log("saved").stream()
                .filter(event -> event.path("node").asString("").equals("p3")
                        && event.get("kind").asString().equals("deliver"))
                .map(event -> event.get("type").asString())
                .collect(ImmutableMultiset.toImmutableMultiset());

        for (Shell.Said said : List.of(run, dsim("replay saved --node p3"))) {
            assertEquals(
                    received.count("Ok"),
                    said.out()
                            .lines()
                            .filter(line -> line.contains("receives Ok"))
                            .count());
            said.assertSays(ExitCode.OK, " " + (received.count("ProbeAnswer") - 1) + " ProbeAnswer received");
        }
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(strings = {"cristian-lab", "bitcoin-tampered-unvalidated"})
    void exportsAShippedScenarioWithItsComments(String name) throws IOException {
        String shipped = SavedText.decodeLenient(
                Shell.in(directory).console().algorithms().scenarios().read(name + ".yaml"));

        dsim("export " + name + " --format scenario --out mine.yaml");

        assertEquals(digest("run " + name + " --until 1s"), digest("run mine.yaml --until 1s"));
        assertTrue(Files.readAllLines(directory.resolve("mine.yaml"))
                .containsAll(shipped.lines().filter(line -> line.contains("#")).toList()));
    }

    /// Half a second after the crash, the nodes still follow the dead leader, so the cut run fails.
    @Test
    void aSweepThatMovesAFaultOfACutRunOffersItsOwnRuns() throws IOException {
        Files.writeString(
                directory.resolve("vote.yaml"),
                "{stop: {at: 40s}, nodes: {p: {run: bully, count: 7}}, expect: [{finally: leader-agreed}]}");
        dsim("run vote.yaml --until 20s --out cut");

        JsonNode sweep = json("sweep cut --seeds 1 --crash p7@10s --vary faults[0].at=19.5s");

        String offered = sweep.requiredAt("/failures/0/replay").asString().substring("dsim ".length());
        Shell.in(directory)
                .run(DocsTest.words(offered))
                .assertSays(
                        ExitCode.FAILED, sweep.requiredAt("/results/0/digest").asString());
    }

    /// The starter p5 has asked the higher nodes, and waits for their answers.
    @Test
    void aMomentSaysOnceThatANodeIsElecting() {
        json("run bully-coordinator-collapses --latency 100ms --out saved");

        List<String> lines = Shell.in(directory)
                .run("replay", "saved", "--until", "2050ms")
                .out()
                .lines()
                .filter(line -> line.contains("electing"))
                .toList();

        assertEquals(1, lines.size(), lines::toString);
        assertEquals(lines.getFirst().indexOf("electing"), lines.getFirst().lastIndexOf("electing"), lines::toString);
    }

    @Test
    void aMomentNamesAMissedDeadlineButNoCheckOfTheWholeRun() throws IOException {
        Files.writeString(directory.resolve("lost.yaml"), """
                stop: {at: 9s}
                network: {loss: 100%}
                nodes: {p: {run: bully, count: 2, params: {initial-leader: none}}}
                expect: [{eventually: leader-agreed, within: 1s}, {metric: messages.sent, max: 0}]
                """);
        String deadline = json("run lost.yaml --out saved").at("/checks/0/name").asString();

        JsonNode moment = json("replay saved --until 5s");

        assertEquals(
                List.of(deadline),
                moment.get("failed").valueStream().map(JsonNode::asString).toList());
        assertTrue(moment.get("answer").toString().contains(deadline), moment::toString);
    }
}
