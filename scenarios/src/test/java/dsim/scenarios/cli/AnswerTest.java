package dsim.scenarios.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// A command ends with its answer, and its short form fits a terminal.
class AnswerTest {

    @TempDir
    private Path directory;

    private String brief(String command, int columns) {
        return Shell.in(directory)
                .with("COLUMNS", Integer.toString(columns))
                .run((command + " --brief").split(" "))
                .out();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run bully-leader-crash --seed 7",
                "run gossip-classroom",
                "run bitcoin-lab",
                "run raft-leader-crash",
                "run arbitrage-skewed-clocks",
                "run gcd-greetings",
                "diff bully-leader-crash --change network.loss=20%",
                "sweep bully-leader-crash --seeds 1..3",
                "measure elections --sizes 4,8",
                "measure alpha --sizes 4,21 --seeds 1..2 --bootstrap 0",
                "list",
                "list bully",
                "list metrics",
                "explain bully"
            })
    @Tag("proof")
    void fitsATerminal(String command) {
        List<String> lines = brief(command, 80).lines().toList();

        assertTrue(lines.size() >= 5 && lines.size() < 24, String.join("\n", lines));
        assertEquals(List.of(), wider(80, lines));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run bully-leader-crash",
                "sweep bully-leader-crash --seeds 1..3",
                "measure elections --sizes 4,8"
            })
    void offersAPageOnlyIfNoneWasAskedFor(String command) {
        assertThat(brief(command, 80)).contains("--details", "--html FILE");
        assertThat(brief(command + " --html page.html", 80))
                .contains("--details")
                .doesNotContain("--html FILE");
    }

    @Test
    void followsANarrowTerminal() {
        assertEquals(
                List.of(), wider(60, brief("run gossip-classroom", 60).lines().toList()));
    }

    private static List<String> wider(int columns, List<String> lines) {
        return lines.stream()
                .filter(line -> line.length() > columns && !line.contains("dsim "))
                .toList();
    }

    /// The README's run has no leader from 5.0 to 8.6 s, from 13.6 to 15.1 s and from 19.1 to 20.6 s.
    @Test
    void countsTheGapsInEveryForm() {
        for (String form : List.of("--brief", "--details", "--json")) {
            Shell.Said said = Shell.in(directory).run("run", "bully-leader-crash", "--seed", "7", form);

            said.assertSays(ExitCode.OK, "no node leads for 6.566 s (3 gaps).", "is still running", "At 13.6 s");
            assertFalse(said.out().contains("\u00a0"), said.out());
        }
    }

    @Test
    void beginsWithTheQuestionAndNamesWhatWasChanged() {
        String text = brief("run berkeley-master-dies --set nodes.p.count=8", 80);

        assertEquals(
                "The master of seven clocks crashes. Who keeps them together?",
                brief("run berkeley-master-dies", 80).lines().toList().get(1));
        assertEquals("Changed: --set nodes.p.count=8", text.lines().toList().get(1));
    }

    @Test
    void saysTheSentenceOfACheckOnlyIfItHolds() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
    stop: {at: 1s}
    network: {latency: 10ms}
    nodes: {p: {run: chang-roberts, count: 4}}
    expect:
      - {at: end, metric: messages.sent, max: 11, says: "Only {value} messages."}
      - {eventually: leader-agreed, says: "Agreed after {value}."}
      - {finally: leader-agreed, says: "Seen: {value}."}
      - {eventually: leader-agreed, after: calm, within: 1s}
    """);

        String holds = brief("run s.yaml", 100);
        String fails = brief("run s.yaml --set nodes.p.count=5", 100);

        assertTrue(holds.contains("Only 11 messages.\n  Agreed after 70 ms.\n  Seen: p4 (4) leads"), holds);
        assertTrue(!fails.contains("Only") && fails.contains("Agreed after 90 ms."), fails);
    }

    @Test
    void dropsASentenceWhoseTimeRandomFaultsWouldChange() {
        String planned = brief("run bully-partition-heals", 100);
        String random = Shell.in(directory)
                .run("run", "bully-partition-heals", "--set", "chaos={kinds: [pause], faults: 1, to: 5s}")
                .out();

        assertTrue(planned.contains("after the partition ends"), planned);
        assertTrue(random.contains("PASS") && !random.contains("after the partition ends"), random);
    }

    @Test
    void namesAPausedNodeThatStillThinksThatItLeads() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
    stop: {at: 20s}
    nodes: {p: {run: bully, count: 3}}
    faults: [{at: 3s, for: 30s, pause: p3}]
    """);

        assertTrue(brief("run s.yaml", 100).contains("p3 is paused and still thinks"));
        assertFalse(brief("run s.yaml --set stop.at=50s", 100).contains("still thinks"));
    }

    @Test
    void keepsTheTimeOfAFetchWhenTheClientRestartsLater() {
        Shell shell = Shell.in(directory);
        String restart = "faults=[{at: 40s, for: 1s, crash: client}]";

        double once = fetchSeconds(shell.run("run", "bitcoin-fetch-lossy", "--json"));
        double twice = fetchSeconds(shell.run("run", "bitcoin-fetch-lossy", "--json", "--set", restart));

        assertTrue(once > 0 && once < 40);
        assertEquals(once, twice);
    }

    private static double fetchSeconds(Shell.Said said) {
        return JsonMapper.shared()
                .readTree(said.out())
                .requiredAt("/metrics/fetch.duration")
                .asDouble();
    }

    @Test
    void givesNoVerdictWithoutChecks() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), "{stop: {at: 1s}, nodes: {p: {run: bully, count: 2}}}");

        assertFalse(brief("run s.yaml", 80).contains("PASS"));
        Shell.in(directory).run("run", "s.yaml", "--json").assertSays(ExitCode.OK, "\"verdict\": \"pass\"");
    }

    /// Detection takes 2.5 s at least, so no election ends 1 s after the crash.
    @Test
    void saysWhichRunsAMeanLacks() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
    stop: {at: 9s}
    nodes: {p: {run: bully, count: 3, params: {initial-leader: highest}}}
    faults: [{at: 3s, crash: leader}]
    measure: [election.duration]
    """);

        Shell.in(directory)
                .run("sweep", "s.yaml", "--vary", "stop.at=9s,4s", "--seeds", "1..3", "--brief")
                .assertSays(
                        ExitCode.OK,
                        "election.duration has no value in 3 of 3 runs with length of the run 4s.",
                        "it is biased");
    }

    /// What each scenario gives as expected, in the words of its answer.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chord-original-loses-ring    | At the end, emma has no live successor: it has lost the ring.
        chord-corrected-keeps-ring   | At the end, the members form one ring.
        chord-partition              | At the end, there are 2 separate rings.
        bitcoin-peers-fail           | 3 attempts fail (disconnected, encrypted, too-short).
            bully-announcements-cross    | At the end, p1 follows p2, which does not lead.
            bully-coordinator-collapses  | 34 messages (15 ELECTION, 10 OK, 9 COORDINATOR)
            berkeley-three-clocks        | second +1500 s -1200 s +300 s
            gcd-greetings                | lists 5 members
            uppercase-server-down        | Over TCP, tcp gives up after 20 ms: connection refused.
        bitcoin-tampered-unvalidated | all 50 linked nodes have the same tampered chain.
        torrent-free-riders          | In group free, the file reaches 5 of 5 nodes
        arbitrage-skewed-clocks      | fast 0 632 0
        uppercase-two-clients        | client2 has its answer after 2.04 s
        """)
    @Tag("proof")
    void answersTheQuestionOfAScenario(String scenario, String answer) {
        String text = brief("run " + scenario, 100).replaceAll("\\s+", " ");

        assertTrue(text.contains(answer), text);
    }

    @Test
    void listsOnlyTheRecordsThatNeedAttention() {
        Shell shell = Shell.in(directory);
        shell.run("run", "bully-leader-crash", "--seed", "1", "--out", "ada");
        shell.run("run", "ring-leader-crash", "--out", "bob");

        String text = brief("replay ada bob --against bully-leader-crash", 80);

        assertTrue(text.contains("a record of ring-leader-crash") && !text.contains("ada"), text);
        assertTrue(text.contains("1 of 2 records accepted"), text);
    }

    @Test
    void sumsUpAJournal() throws IOException {
        Shell.in(directory).run("sweep", "bully-leader-crash", "--seeds", "1..30");

        try (Stream<Path> journals = Files.list(directory.resolve("dsim-sweeps"))) {
            String text =
                    brief("replay " + directory.relativize(journals.findFirst().orElseThrow()), 80);

            assertTrue(
                    text.contains("In the journal, 30 of 30 runs passed.")
                            && text.lines().count() < 24,
                    text);
        }
    }

    @Test
    void describesEachCommandInOneLine() {
        List<String> commands = Shell.in(directory)
                .with("COLUMNS", "80")
                .run("--help")
                .out()
                .lines()
                .toList();

        assertTrue(commands.size() > 10 && commands.size() < 24, commands.toString());
        assertEquals(
                List.of(),
                commands.stream().filter(line -> line.startsWith("   ")).toList());
    }

    @Test
    void showsTheCauseOfAFailure() {
        Shell.in(directory)
                .run("run", "bully-leader-crash", "--seed", "10152", "--brief")
                .assertSays(
                        ExitCode.FAILED,
                        "p7 -> p6: Coordinator leader=7 (lost)",
                        "The check 'always at-most-one-leader' fails");
    }

    @Test
    void coloursTheVerdictOnRequestOnly() {
        assertTrue(brief("run bully-leader-crash --color always", 80).contains("\u001b[1;32mPASS\u001b[0m"));
        assertFalse(brief("run bully-leader-crash", 80).contains("\u001b"));
    }

    /// No graph on four vertices gives 4.8; the half graph has no tail.
    @Test
    void setsTheClaimBesideTheMeasuredValue() {
        Shell.in(directory)
                .run("measure", "alpha", "--rules", "top-half", "--sizes", "4", "--brief")
                .assertSays(ExitCode.OK, "needs more than 30 peers", "4.8 with 4 peers", "8.40 with 4 peers");
    }

    @Test
    void namesThePowerLawThatItFinds() {
        Shell.in(directory)
                .run("measure", "alpha", "--rules", "preferential", "--attractiveness", "0", "--sizes", "4,10000")
                .assertSays(
                        ExitCode.OK,
                        "Preferential attachment builds a power law, with α = 3.00 ± 0.02 in a large network (exact law");
    }

    @Test
    void quotesTheLargestOverlayWhateverTheSmallerOnesShow() {
        Shell.in(directory)
                .run(
                        "measure",
                        "alpha",
                        "--rules",
                        "preferential",
                        "--attractiveness=-1",
                        "--sizes",
                        "30,500",
                        "--seeds=1..5")
                .assertSays(ExitCode.OK, "(exact law, from 500 peers");
    }

    @Test
    void explainsEachRuleAndBothFits() {
        for (String word :
                List.of("top-half", "top-half-exclusive", "uniform", "preferential", "capped-random", "everybody")) {
            Shell.in(directory).run("explain", word).assertSays(ExitCode.OK, "The rule ");
        }
        Shell.in(directory).run("explain", "discrete-fit").assertSays(ExitCode.OK, "estimate of α");
        Shell.in(directory).run("explain", "usual-fit").assertSays(ExitCode.OK, "estimate of α");
    }

    /// With 16 live nodes and a dead leader, a ring costs 33 messages if one starts, and 16 · 33 = 528 if all do.
    @Test
    void comparesElectionsInTheSameSituation() {
        Shell.in(directory)
                .run("measure", "elections", "--sizes", "4,16", "--brief")
                .assertSays(
                        ExitCode.OK,
                        "ring 2m + 1 9 33",
                        "ring m(2m + 1) 36 528",
                        "If one node starts, the cheapest election is ring,",
                        "If all nodes start, the cheapest election is Chang–Roberts,");
    }
}
