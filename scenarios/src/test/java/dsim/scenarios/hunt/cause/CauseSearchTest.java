package dsim.scenarios.hunt.cause;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class CauseSearchTest {

    private static final String RING = "run ring-process-five-starts --seed 561 --crash p7@1020ms --loss 10%";

    @TempDir
    private Path directory;

    @Test
    void findsTheLostMessageBesideAHarmlessCrash() {
        JsonNode run = json(RING);

        assertEquals(List.of("lose p5->p6 Coordinator#1"), faults(run, "enough"));
        assertEquals(List.of("crash p7"), faults(run, "others"));
    }

    @Test
    void aReplayAndItsPageNameTheSameCauses() throws IOException {
        JsonNode run = json(RING + " --out saved");

        JsonNode replay = json("replay saved --html page.html");

        assertEquals(run.get("causes"), replay.get("causes"));
        assertEquals(run.get("story"), replay.get("story"));
        assertTrue(Files.readString(directory.resolve("page.html")).contains("Coordinator to p6"));
    }

    @Test
    void namesNoFaultIfTheLatencyExceedsTheTimeout() {
        JsonNode run = json("run gcd-birthday-election --latency 5s --crash student1@7s+1s");

        assertEquals(List.of(), faults(run, "enough"));
        assertEquals(List.of("crash student1"), faults(run, "others"));
    }

    @Tag("proof")
    @Test
    void namesAChangedLatencyOnlyIfTheCheckPassesWithoutIt() {
        String lossy = "run bitcoin-lab --seed 666 --loss 20%";
        assertEquals("pass", json(lossy).get("verdict").asString());

        assertTrue(json(lossy + " --latency 300ms").get("answer").toString().contains("scenario's latency"));
        assertFalse(json("run berkeley-lab --partition kmc@1ms --latency 3ms")
                .get("answer")
                .toString()
                .contains("scenario's latency"));
    }

    /// The announcements to p2 and to p3 are both lost, but the check complains about p2.
    @Test
    void prefersTheCausesOfTheReportedFailure() {
        JsonNode run = json("run bully-coordinator-collapses --seed 240 --loss 20% --crash p7@2010ms");

        assertEquals("lose p9->p2 Coordinator#1", faults(run, "enough").get(1));
    }

    @Test
    void blamesTheWholeLossOverTcp() {
        assertEquals(List.of("network.loss"), faults(json("run bitcoin-lab --loss 70%"), "enough"));
    }

    @Test
    void aFaultAfterTheFailureIsNoSuspectButIsShown() {
        JsonNode run = json("run bully-leader-crash --loss 0% --partition p1@1s --crash p2@30s+1s");

        assertEquals(List.of("crash leader"), faults(run, "others"));
        assertTrue(run.get("story").valueStream().anyMatch(row -> row.get("at").asLong() == 30_000_000_000L));
    }

    @Test
    void aCrashKeepsItsRestart() throws IOException {
        Files.writeString(directory.resolve("two.yaml"), """
                stop: {at: 10s}
                nodes: {server: {run: uppercase-server}, client: {run: uppercase-client, start: 3s}}
                faults:
                  - {at: 2.5s, for: 6s, partition: {blocks: [client, all]}}
                  - {at: 1s, crash: server}
                  - {at: 2s, restart: last-crashed}
                expect: [{at: end, metric: requests.done, min: 1}]
                """);

        assertEquals(List.of("crash server"), faults(json("run two.yaml"), "others"));
    }

    /// One answered client would pass the check, so the failure needs all 30 faults.
    @Test
    void givesUpAfterTwentyRerunsAndOffersAHunt() throws IOException {
        String cuts = IntStream.rangeClosed(1, 30)
                .mapToObj(i -> "{at: 1s, cut: {between: [server, c" + i + "]}}")
                .collect(Collectors.joining(", "));
        Files.writeString(directory.resolve("many.yaml"), """
                stop: {at: 10s}
                nodes: {server: {run: uppercase-server}, c: {run: uppercase-client, count: 30, start: 3s}}
                expect: [{at: end, metric: requests.done, min: 1}]
                faults:\s""" + "[" + cuts + "]");

        JsonNode run = json("run many.yaml --seed 4 --out saved");

        assertTrue(run.at("/causes/enough").isNull());
        assertEquals(20, run.at("/causes/reruns").asInt());
        assertEquals(30, faults(run, "others").size());
        assertTrue(run.get("next").toString().contains("hunt saved --seeds 4..4"));
        assertEquals(
                1,
                Shell.in(directory)
                        .run("hunt", "saved", "--seeds", "4..4", "--no-shrink")
                        .exitCode());
    }

    /// The check fails for p1. The loss of p3's announcement would make it fail too, but for p4.
    @Test
    void prefersTheMessageThatGivesTheSameFailure() {
        JsonNode run = json("run ring-process-five-starts --loss 10% --latency 100ms --seed 207");

        assertEquals(List.of("lose p8->p1 Election#1"), faults(run, "enough"));
    }

    /// A check "after crash" is untested in every run without a crash, which must not excuse the loss.
    @Test
    void blamesTheLossIfThereWasNoLeaderToCrash() {
        JsonNode run = json(
                "run raft-leader-crash --loss 60% --set expect=[{'always':'logs-agree'},{'eventually':'has-leader','after':'crash'}]");

        assertEquals(List.of("network.loss"), faults(run, "enough"));
        assertEquals(List.of(), faults(run, "others"));
    }

    @Test
    void doesNotLeaveOutTheFaultThatACheckOrARestartWaitsFor() {
        for (String change : List.of("--until 6s", "--set faults[0].for=1s")) {
            JsonNode run = json("run bully-leader-crash " + change);

            assertEquals("vacuous", run.get("verdict").asString(), change);
            assertFalse(run.has("causes"), change);
        }
    }

    /// The crash waits for the first leader, and the pause delays that leader. So the crash comes earlier in the rerun.
    @Test
    void namesAConditionalFaultWithoutItsTime() throws IOException {
        Files.writeString(directory.resolve("when.yaml"), """
                stop: {at: 10s}
                nodes: {n: {run: raft, count: 3}}
                faults: [{at: 1ms, for: 2s, pause: n}, {when: has-leader, crash: [n1, n2]}]
                expect: [{finally: has-leader}]
                """);

        JsonNode run = json("run when.yaml");

        assertEquals(1, faults(run, "enough").size());
        assertTrue(
                run.at("/answer/1").asString().endsWith("n1 and n2 (when has-leader)."),
                run.get("answer").toString());
    }

    /// The check fails for p1, which is cut off. The later partition is enough too, but only p3 suffers from it.
    @Test
    void prefersTheFaultThatHitsTheReportedNode() {
        JsonNode run = json("run ring-process-five-starts --partition p1@500ms --partition p3@600ms");

        assertEquals(List.of("partition {blocks: [p1, all]}"), faults(run, "enough"));
    }

    /// The isolated p1 leads in any case. The crash of p7 only decides that its rival is p6.
    @Test
    void tellsHowTheRerunHasFailedIfThatDiffers() {
        JsonNode run = json("run bully-leader-crash --seed 880 --partition p1@1ms");

        assertTrue(run.at("/answer/0").asString().contains("p6 (6)"));
        assertTrue(run.at("/answer/2").asString().contains("p7 (7)"));
    }

    /// Without the crash of p7, the leader at 15 s would be p7.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "'partition':{'blocks':[NODE,all]}",
                "'cut':{'between':[NODE,all]}",
                "'loss':{'between':[NODE,all],'p':'100%'}",
                "'slow':{'between':[NODE,all],'by':'30s'}"
            })
    void aFaultOnARoleHasTheCausesOfItsNode(String fault) {
        String run = "run bully-leader-crash --set faults[2]={'at':'15s'," + fault + "}";

        JsonNode ofRole = json(run.replace("NODE", "leader"));
        JsonNode ofNode = json(run.replace("NODE", "p6"));

        assertEquals(1, faults(ofRole, "enough").size());
        assertEquals(
                ofNode.get("causes").toString(), ofRole.get("causes").toString().replace("[leader", "[p6"));
    }

    @ParameterizedTest
    @CsvSource({
        "bully-leader-crash --partition p3@15s, all nodes can reach each other",
        "bitcoin-lab --loss 70%, no message is lost",
        "cristian-lab --partition server@1ms, a split network heals",
        "bully-bug-old-leader --seed 18, ''",
        "torrent-server-against-peers --nodes client=2 --nodes peer=2 --crash seed@5s, ''",
        "'raft-leader-crash --crash n1,n2,n3@1s', a majority of the nodes is up and connected",
        "'raft-leader-crash --partition n1,n2@1s --crash n3@1s', a majority of the nodes is up and connected"
    })
    @Tag("proof")
    void namesOnlyAnAssumptionThatACauseBreaks(String question, String assumption) {
        assertEquals(
                assumption,
                json("run " + question).get("brokenAssumptions").path(0).asString(""));
    }

    @Test
    void aSeedThatHasSpreadEveryPieceMayLeave() {
        JsonNode run = json("run torrent-seed-leaves --nodes peer=4 --crash seed@49s --set "
                + "expect=[{'eventually':'peers-complete','after':'crash','within':'1s'},{'always':'no-piece-lost'}]");

        assertEquals("fail", run.get("verdict").asString());
        assertEquals("[]", run.get("brokenAssumptions").toString());
    }

    @Test
    void theCrashOfAMinorityDoesNotExcuseRaft() {
        JsonNode run =
                json("run raft-leader-crash --set expect=[{'eventually':'has-leader','after':'crash','within':'1ms'}]");

        assertEquals("fail", run.get("verdict").asString());
        assertEquals(1, faults(run, "enough").size());
        assertEquals("[]", run.get("brokenAssumptions").toString());
    }

    @Test
    void aRunThatPassesHasNoCauses() {
        assertFalse(json("run bully-leader-crash").has("causes"));
    }

    private static List<String> faults(JsonNode run, String field) {
        assertTrue(run.at("/causes/" + field).isArray(), run.path("causes").toString());
        return run.at("/causes/" + field).findValuesAsString("fault");
    }

    private JsonNode json(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));
        assertFalse(said.out().isEmpty(), said.err());
        return JsonMapper.shared().readTree(said.out());
    }
}
