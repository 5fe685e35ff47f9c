package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.bitcoin.protocol.peer.Misbehavior;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The facts in the answers of the simulated labs on first sockets, Chord, Bitcoin and gossip.
class LabAnswersTest {

    @TempDir
    private Path directory;

    private JsonNode run(int exitCode, String scenario, String... settings) {
        List<String> words = new ArrayList<>(List.of("run", scenario, "--json"));
        Stream.of(settings).forEach(setting -> words.add("--set=" + setting));
        Shell.Said said = Shell.in(directory).run(words.toArray(String[]::new));
        said.assertSays(exitCode);
        return new ObjectMapper().readTree(said.out());
    }

    @Test
    void namesARefusedChordRequestByItsVerb() {
        String answer = Shell.in(directory)
                .run("run", "chord-lab", "--crash", "n1@1s+1s")
                .out();

        assertTrue(Pattern.compile("n2 +put +refused").matcher(answer).find(), answer);
        assertFalse(answer.contains("Request["), answer);
    }

    private static List<String> rows(JsonNode table, String... columns) {
        return table.valueStream()
                .map(row -> Stream.of(columns)
                        .map(column -> row.get(column).asString())
                        .collect(Collectors.joining(" | "))
                        .replace('\u00a0', ' '))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chord-join-and-query           | nodes.n.count=16 nodes.n.params.bits=8    | Farris
        chord-join-and-query           | nodes.n.count=12 nodes.n.params.bits=10   | Farris
        bitcoin-lab                    | nodes.client.params.height=151            | cc5a36
        bitcoin-lab                    | nodes.client.params.to=51                 | By luck
        uppercase-datagram-lost        | nodes.lucky.params.text=morning           | MORNING
        berkeley-four-production-lines | nodes.kmc.clock.offset=11min              | average
        """)
    void answersOwnValues(String scenario, String settings, String fact) {
        String command = "run " + scenario + " --brief --set=" + settings.replace(" ", " --set=");

        Shell.Said said = Shell.in(directory).with("COLUMNS", "80").run(command.split(" "));

        said.assertSays(ExitCode.OK, fact);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0 | gcd-greetings         | faults=[] nodes.late.params.answers-after=0s nodes.silent.params.answers-after=0s
            0 | uppercase-two-clients | nodes.client.count=3
            1 | uppercase-two-clients | nodes.client.count=6
            0 | chord-partition       | faults[0].partition.into=3
            0 | chord-partition       | chaos.storm=true
            1 | chord-partition       | faults[0].for=100ms
            1 | chord-partition       | network.loss=90%
            1 | berkeley-lab          | nodes.mit.params.adjust=none stop.at=20s
            """)
    @Tag("proof")
    void aVerdictIsAboutThePurpose(int exitCode, String scenario, String settings) {
        run(exitCode, scenario, settings.split(" "));
    }

    /// The server needs 6 s for each of two texts, and the scenario ends at 10 s.
    @Test
    void aRunThatEndsWhileAClientWaitsNamesTheSettingThatHelps(@TempDir Path folder) {
        String command = "run uppercase-two-clients --service-time 6s --answer-within 20s --brief";

        Shell.in(folder).run(command.split(" ", -1)).assertSays(1, "ended while client2 was still waiting", "stop.at");
        Shell.in(folder).run((command + " --set stop.at=13s").split(" ", -1)).assertSays(0);
    }

    @Test
    void berkeleyPrintsALargeDifferenceInFull() {
        Shell.in(directory)
                .run("run", "berkeley-lab", "--brief", "--set=nodes.kmc.clock.offset=26805s")
                .assertSays(ExitCode.OK, "26804.99");
    }

    /// Member 21 joins between 8 and 42, so it takes the starts 9, 10, 12 and 16 of member 8, and the start 10 of
    /// member 42.
    @Test
    void chordNamesTheFingersThatTheLastJoinHasChanged() {
        String answer = run(
                        ExitCode.OK,
                        "chord-lab",
                        "nodes.n.count=3",
                        "nodes.n.params.bits=6",
                        "nodes.n.params.identifiers=address",
                        "nodes.n.params.ids=[8,42,21]")
                .get("answer")
                .toString()
                .replace('\u00a0', ' ');

        assertTrue(answer.contains("1 to 4 of 8, 6 of 42."), answer);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        gossip-lab       | faults=[{at: 60s, crash: seed}, {at: 70s, crash: peer3}] | 1 | 3 of 3 seeds crashed
        chord-paper-ring | faults=[{at: 500ms, crash: n10}]                         | 1 | no owner was found
        berkeley-lab     | network.loss=30%                                         | 0 | An earlier round
        cristian-lab     | faults=[{at: 0s, crash: server}]                         | 5 | too early
        chord-lab        | faults=[{at: 5s, crash: n9}]                             | 5 | start at 24
        """)
    @Tag("proof")
    void namesTheCause(String scenario, String change, int exitCode, String cause) {
        Shell.Said said = Shell.in(directory).with("COLUMNS", "80").run("run", scenario, "--brief", "--set", change);

        said.assertSays(exitCode, cause);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run gossip-lab --set nodes.peer.count=1 --set faults=         | 5 | no peer accepted
        measure elections --loss 0%,5%,10%,20% --sizes 4 --seeds 1..2 | 0 | the commands to run next
        measure elections --sizes 4..8                                | 2 | separated by commas
        """)
    void explainsUnusualSizes(String command, int exitCode, String explanation) {
        Shell.in(directory).run((command + " --brief").split(" ")).assertSays(exitCode, explanation);
    }

    @Test
    void theNarrationNamesEachSourceOfADownloaderOnce() {
        String narration = Shell.in(directory)
                .run(
                        "run",
                        "torrent-server-against-peers",
                        "--narrate",
                        "--set=nodes.peer.count=2",
                        "--set=nodes.client.count=2")
                .out();

        assertEquals(
                List.of("client1 server", "client2 server", "peer1 peer2", "peer1 seed", "peer2 peer1", "peer2 seed"),
                Pattern.compile("(\\w+) starts to download from (\\w+)")
                        .matcher(narration)
                        .results()
                        .map(flow -> flow.group(1) + " " + flow.group(2))
                        .sorted()
                        .toList());
    }

    /// The slaves do not connect again, so the master gains 500 ppm of an hour, which is 1.8 s.
    @Test
    void aRestartedClockCountsAtTheEnd() {
        String answer = run(
                        1,
                        "berkeley-lab",
                        "faults=[{at: 5s, for: 1s, crash: master}]",
                        "nodes.master.clock.drift=500ppm",
                        "stop={at: 1h}")
                .get("answer")
                .toString();

        assertTrue(answer.contains("the clocks are 1.80"), answer);
    }

    /// The restarted GCD has forgotten three members, so the last two form a group of their own.
    @Test
    void eachLeaderOfASplitGroupIsMarked() {
        JsonNode report = run(1, "gcd-birthday-election", "faults=[{at: 500ms, for: 50ms, crash: gcd}]");

        assertEquals(
                List.of("student5 | leads", "student3 | leads"),
                rows(report.get("group"), "member", "state").stream()
                        .filter(row -> row.endsWith("leads"))
                        .toList());
    }

    @Test
    void chordSaysWhyARequestWasRefused() {
        String answer = run(1, "chord-lab", "nodes.n.count=3", "faults=[{at: 70s, crash: n2}]", "workload[1].else=n1")
                .get("answer")
                .toString();

        assertTrue(answer.contains("n2 is refused (the node is down)"), answer);
    }

    @Test
    void gossipSaysThatAMessageWasLostWithItsSender() {
        String answer = run(
                        1,
                        "gossip-lab",
                        "nodes.peer.count=3",
                        "faults=[{at: 20s, loss: {between: [peer3, all], p: 100%}}, {at: 30s, crash: peer3}]")
                .get("answer")
                .toString();

        assertTrue(answer.contains("0 of 2 peers, and peer3 has crashed"), answer);
    }

    @ParameterizedTest
    @CsvSource({"peer1, 0", "client1, 0", "peer, 1", "client, 1", "seed, 1", "server, 1"})
    @Tag("proof")
    void theFileHasToReachOnlyTheRunningDownloaders(String crashed, int exitCode) {
        run(
                exitCode,
                "torrent-server-against-peers",
                "nodes.peer.count=2",
                "nodes.client.count=2",
                "faults=[{at: 1s, crash: " + crashed + "}]");
    }

    @Test
    void tcpAnswersBothClientsDespiteTheLoss() {
        JsonNode report = run(
                ExitCode.OK,
                "uppercase-datagram-lost",
                "nodes.server.params.transport=tcp",
                "nodes.lucky.params.transport=tcp",
                "nodes.unlucky.params.transport=tcp");

        assertEquals(4, report.at("/metrics/messages.delivered").asInt());
    }

    /// The example of Stoica et al. 2003: the fingers of node 8 are 14, 14, 14, 21, 32 and 42.
    @Test
    void chordShowsTheFingersAndThePathOfThePaper() {
        JsonNode report = run(ExitCode.OK, "chord-paper-ring");

        assertEquals(
                List.of("1 to 3 | 9 | 14", "4 | 16 | 21", "5 | 24 | 32", "6 | 40 | 42"),
                rows(report.get("fingers"), "finger", "start", "id"));
        assertEquals(
                List.of("54 | n10 (56) | n2 (8) → n7 (42) → n9 (51) → n10 (56)"),
                rows(report.get("chordRequests"), "key", "owner", "path"));
    }

    @Test
    void chordShowsAllFingersUnderTheRulesOfTheCourse() {
        JsonNode report = run(ExitCode.OK, "chord-paper-ring", "nodes.n.params.rules=classroom");

        assertEquals(List.of("14", "21", "32", "42"), rows(report.get("fingers"), "id"));
    }

    @Test
    void chordFingersWrapRoundToTheMemberItself() {
        JsonNode report = run(ExitCode.OK, "chord-paper-ring", "nodes.n.count=3", "nodes.n.params.ids=[1,60,62]");

        assertEquals(
                List.of("1 to 2 | 61 | 62", "3 | 0 | 1", "4 to 6 | 4 | 60"),
                rows(report.get("fingers"), "finger", "start", "id"));
    }

    @Test
    void chordListsEachRequestOfTheWorkload() {
        assertEquals(
                List.of("stored", "stored", "stored", "Farris", "removed", "no value", "Ramsey"),
                rows(run(ExitCode.OK, "chord-join-and-query").get("chordRequests"), "result"));
    }

    /// In the half graph of ten peers, the fourth peer has the first two as its only neighbours. Each peer uses two of
    /// three seeds.
    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void gossipNamesTheNeighboursThatReportACrash(int misses) {
        JsonNode report = run(ExitCode.OK, "gossip-classroom", "nodes.peer.params.misses=" + misses);

        assertEquals(
                List.of("peer1 | peer4 | " + misses, "peer2 | peer4 | " + misses),
                rows(report.get("deathReports"), "reporter", "dead", "misses"));
        assertEquals(List.of("seed2, seed3", "seed2, seed3"), rows(report.get("deathReports"), "seeds"));
        assertEquals(List.of("seed2 | peer4 | peer1"), rows(report.get("seedRemovals"), "seed", "dead", "reporter"));
    }

    /// Some dialects do not name the sender of a report.
    @Test
    void gossipAttributesEachRemovalToAReporter() {
        JsonNode report = run(ExitCode.OK, "gossip-lab-dialects");

        assertEquals(
                List.of("seed1 | handout1", "seed3 | handout3"), rows(report.get("seedRemovals"), "seed", "reporter"));
    }

    @Test
    void gossipCountsNoMissesIfAPeerRestartsAtOnce() {
        JsonNode report =
                run(ExitCode.OK, "gossip-classroom", "faults[0].for=1s", "expect=[{always: no-false-deaths}]");

        assertEquals(List.of("peer4 | 0", "peer4 | 0"), rows(report.get("deathReports"), "dead", "misses"));
    }

    /// dsim's validation of each version is the oracle for the reasons of the peer.
    @Test
    void bitcoinGivesAReasonForEachRejection() {
        JsonNode report = run(ExitCode.OK, "bitcoin-lab", "nodes.client.params.height=2317");

        assertEquals(List.of("bad-txnmrklroot", "high-hash"), rows(report.at("/tampering/steps"), "reject"));
        assertEquals(rows(report.at("/tampering/steps"), "hash"), rows(report.get("peers"), "hash"));
        assertEquals(
                List.of(Misbehavior.MERKLE_ROOT.inWords(), Misbehavior.PROOF_OF_WORK.inWords()),
                rows(report.get("peers"), "reason"));
    }

    @Test
    void bitcoinDoesNotAdviseMoreTimeForAMissingBlock() {
        String answer = run(1, "bitcoin-tampered-block", "nodes.forger.params.height=2317")
                .get("answer")
                .toString();

        assertTrue(answer.contains("bitcoin-lab"), answer);
        assertFalse(answer.contains("done-between"), answer);
    }

    /// The peer crashes before it has sent the block, before its first verdict, before its second verdict, and
    /// afterwards.
    @ParameterizedTest
    @CsvSource({
        "100ms, 1, got no block",
        "330ms, 5, high-hash",
        "370ms, 0, not submitted",
        "400ms, 0, peer has crashed",
        "1s, 0, above the target"
    })
    @Tag("proof")
    void bitcoinAnswersIfThePeerCrashes(String time, int exitCode, String fact) {
        String fault = "faults=[{at: " + time + ", crash: peer}]";

        Shell.Said said =
                Shell.in(directory).with("COLUMNS", "80").run("run", "bitcoin-lab", "--brief", "--set", fault);

        said.assertSays(exitCode, "peer crashes", fact);

        assertEquals(
                exitCode == ExitCode.OK ? 0 : 1,
                run(exitCode, "bitcoin-lab", fault).get("warnings").size());
    }

    @Test
    void bitcoinShowsAVerdictOnceIfARestartedClientSubmitsAgain() {
        String answer = Shell.in(directory)
                .run("run", "bitcoin-lab", "--brief", "--seed", "31", "--crash", "client@399ms+5s")
                .out();

        assertEquals(
                1,
                answer.lines().filter(line -> line.contains("header-untouched")).count(),
                answer);
    }

    /// The devices correct their clocks once a minute.
    @ParameterizedTest
    @CsvSource({"50s, false", "70s, true"})
    void cristianSaysIfTheFinalErrorFollowsALaterCorrection(String end, boolean isCorrectedAgain) {
        String answer =
                run(ExitCode.OK, "cristian-lab", "stop.at=" + end).get("answer").toString();

        assertEquals(isCorrectedAgain, answer.contains("final error"), answer);
    }

    /// 16 MiB at 10 Mbit/s take 13.42 s. A server needs that twice for two clients, and two peers add 2 Mbit/s to its
    /// rate.
    @Test
    void theFileDistributionGivesTheFactorAndTheBounds() {
        PrintedRun run = PrintedRun.of(
                directory, ExitCode.OK, "run torrent-server-against-peers --nodes peer=2 --nodes client=2");

        double factor = run.number("/clients/1/longestTime") / run.number("/peers/1/longestTime");
        assertEquals(
                factor,
                Double.parseDouble(PrintedRun.numbersIn(run.sentence("as fast")).replaceFirst(" .*", "")),
                0.05);
        assertEquals("22.4 2 26.8 2", PrintedRun.numbersIn(run.sentence("bounds")));
    }

    @Test
    void gossipKeepsTheReportsOfTwoDeathsApart() {
        PrintedRun run = PrintedRun.of(directory, ExitCode.OK, "run gossip-lab --crash peer5@100s");

        for (String peer : List.of("peer3", "peer5")) {
            JsonNode first = run.json()
                    .get("deathReports")
                    .valueStream()
                    .filter(row -> row.get("dead").asString().equals(peer))
                    .findFirst()
                    .orElseThrow();
            assertTrue(
                    run.sentence(peer + " is reported")
                            .contains("by " + first.get("reporter").asString()),
                    peer);
        }
    }

    /// Of the rounds at 2.5 s, 7.5 s, 12.5 s and 17.5 s, the last two need a report that mit sends after 6 s.
    @Test
    void berkeleyCountsTheRoundsWithoutASlave() {
        PrintedRun run = PrintedRun.of(directory, ExitCode.OK, "run berkeley-lab --partition mit@6s --until 20s");

        assertEquals("4 17.5 2", PrintedRun.numbersIn(run.sentence("without mit")));
    }

    /// The key 64 is stored at 105, before 78 joins.
    @Test
    void chordNamesTheOwnerAtTheEnd() {
        PrintedRun run = PrintedRun.of(directory, 5, "run chord-lab --until 1min");

        assertEquals("64 78", PrintedRun.numbersIn(run.sentence("belongs to")));
    }

    @Test
    void aVacuousRunShowsItsCause() {
        Shell.in(directory)
                .run("run", "arbitrage-bellman-ford", "--crash", "feed@1ms", "--brief")
                .assertSays(5, "is enough");
    }
}
