package dsim.scenarios.program.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Numbers;
import dsim.reports.stats.PowerLawFit;
import dsim.reports.stats.Scale;
import dsim.reports.stats.Tally;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The overlay that rules with `link` and `unlink` read from programs.
class ProgramOverlayIT {

    private PythonLab lab;

    @BeforeEach
    void open(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    private void peers(int count, String code, String moreRules, String moreYaml) throws IOException {
        lab.write("peer.py", """
            n = int(sys.argv[1])
            own = socket.socket(type=socket.SOCK_DGRAM)
            own.bind(("", 6000 + n))
            """ + code + "\ntime.sleep(99)\n");
        lab.write("s.yaml", """
            stop: {at: 9s}
            nodes:
              p:
                python: "peer.py {n}"
                count: %d
                start: {every: 10ms}
                watch: [{line: '^add (.*)', link: $1}, {line: '^drop (.*)', unlink: $1}%s]
            """.formatted(count, moreRules) + moreYaml);
    }

    private Set<String> links() {
        Shell.Said said = lab.dsim("export s.yaml --format overlay");
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return Pattern.compile("source=\"(\\w+)\" target=\"(\\w+)\"")
                .matcher(said.out())
                .results()
                .map(edge -> edge.group(1) + "-" + edge.group(2))
                .collect(Collectors.toSet());
    }

    private JsonNode run(String arguments) {
        Shell.Said said = lab.dsim("run " + arguments + " --json");
        assertEquals(ExitCode.OK, said.exitCode(), said.out() + said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    /// A pattern finds all neighbours in a saved log only if their line is whole.
    @ParameterizedTest
    @CsvSource({"--narrate", "--narrate --brief", "--log columns"})
    void aLongLineStaysWholeOutsideATerminal(String option) throws IOException {
        peers(2, "print('knows', *range(6001, 6031))", "", "");

        assertTrue(Pattern.compile("knows( \\d{4}){30}")
                .matcher(lab.dsim("run s.yaml " + option).out())
                .find());
    }

    /// p1 names the others before they have started.
    @Test
    void findsANeighbourByNameIdentityAddressOrPort() throws IOException {
        peers(8, """
            print("I am", ("id", 10 * n))
            if n == 1:
                for value in ("p1", "p2", "id/30", "localhost/127.0.0.1:6004", ("127.0.0.1", 6005), 6006, socket.gethostbyname("p7")):
                    print("add", value)
            """, ", {line: 'I am (.*)', id: $1}", "");

        assertEquals(Set.of("p1-p2", "p1-p3", "p1-p4", "p1-p5", "p1-p6", "p1-p7"), links());
        JsonNode report = run("s.yaml");
        assertEquals(2, report.at("/metrics/overlay.components/value").asInt());
        assertEquals(8, report.at("/metrics/overlay.edges/peers").asInt());
        assertTrue(
                report.at("/answer/0").asString().contains("1 of the 8"),
                report.get("answer").toString());
    }

    @Test
    void findsTheSenderBehindAClosedSocketAndTheReceiverOfAMessage() throws IOException {
        peers(3, """
            if n == 1:
                print("add", own.recvfrom(9)[1])
            else:
                with socket.socket(type=socket.SOCK_DGRAM) as client:
                    client.sendto(b"HELLO" if n == 2 else b"JOIN", ("localhost", 5999 + n))
            """, ", {sends: JOIN, link: $receiver}", "");

        assertEquals(Set.of("p1-p2", "p2-p3"), links());
    }

    @Test
    void warnsOnceOfManyWrongValuesAlsoInAShortSweep() throws IOException {
        peers(3, "print('add nobody', n)", "", "");

        assertEquals(
                1,
                run("s.yaml")
                        .get("warnings")
                        .valueStream()
                        .filter(each -> each.asString().contains("nobody"))
                        .count());
        lab.dsim("sweep s.yaml --seeds 1 --brief").assertSays(0, "link: nobody 1");
    }

    @Test
    void leavesTheOverlayToActorsWithoutARule() throws IOException {
        lab.write("idle.py", "");
        String programs = "stop: {at: 9s}\nnodes:\n  p: {python: idle.py}\n";
        lab.write("alone.yaml", programs);
        lab.write("mixed.yaml", programs + """
              seed: {run: gossip-seed}
              peer: {run: gossip-peer, count: 4, start: {at: 1s, every: 1s}, params: {attach: everybody}}
            measure: [overlay.edges]
            """);

        assertFalse(run("alone.yaml").get("metrics").has("overlay.edges"));
        assertEquals(6, run("mixed.yaml").at("/metrics/overlay.edges/value").asInt());
    }

    /// The half graph of N = 8 peers has N²/4 links, and flooding costs 2E − (N − 1) copies for each message.
    @Test
    void measuresTheExampleAsTheoryPredicts() throws IOException {
        lab.dsim("new python lab --example gossip");
        Path file = lab.directory().resolve("lab/lab.yaml");
        Files.writeString(file, Files.readString(file).replace("preferential", "top-half"));

        JsonNode metrics = run("lab/lab.yaml --set nodes.p.count=8").get("metrics");

        assertEquals(16, metrics.at("/overlay.edges/value").asInt());
        assertEquals(8 * (2 * 16 - 7), metrics.at("/messages.by-type/GOSSIP").asInt());
        assertEquals(
                PowerLawFit.usual(Scale.CONTINUOUS, Tally.of(new int[] {1, 2, 3, 4, 4, 5, 6, 7}))
                        .orElseThrow()
                        .alpha(),
                metrics.at("/overlay.alpha/value").asDouble(),
                1e-9);
    }

    /// The example asks every 13 s, and gives up at the fourth request. p1 has started at 1 s.
    @Test
    void theExampleRunsUntilACrashIsReported() throws IOException {
        lab.dsim("new python lab --example gossip");

        JsonNode report = run("lab/lab.yaml --nodes 4 --crash p2@12s");

        assertEquals("pass", report.get("verdict").asString());
        assertEquals(53, report.at("/crashReports/0/at").asDouble() / 1e9, 0.1);
    }

    /// `DocsTest` runs the study on that page, and compares its interval with the page.
    @Test
    void theExampleAdvisesTheStudyOfTheManual() throws IOException {
        String advice = lab.dsim("new python peers --example gossip").out().strip();

        String study = advice.substring(advice.lastIndexOf("dsim measure alpha "));

        assertTrue(Files.readString(Path.of("docs/alpha.md")).contains("\n" + study + " --csv "), study);
    }

    /// Each peer links to p1, p2 and p3.
    @ParameterizedTest
    @CsvSource({"0, no, hubs", "1, short tail, further apart"})
    @Tag("proof")
    void theStudyJudgesTheChoicesUnlessTheyArePrintedLate(int seconds, String conclusion, String reason)
            throws IOException {
        peers(14, "time.sleep(" + seconds + ")\nfor other in range(1, min(n, 4)): print('add', other)", "", "");

        JsonNode study = JsonMapper.shared()
                .readTree(lab.dsim("measure alpha s.yaml --seeds 1..2 --json").out());

        assertEquals(conclusion, study.at("/overlays/0/verdictQuoted").asString());
        assertTrue(
                study.get("answer").toString().contains(reason),
                study.get("answer").toString());
    }

    @Test
    @Tag("proof")
    void theStudyIgnoresTheChoicesIfLinksLeadToAServer() throws IOException {
        peers(
                14,
                "for other in ('server1', 1, 2): print('add', other)",
                "",
                "  server: {python: \"peer.py 99\", count: 2}\n");

        lab.dsim("measure alpha s.yaml --seeds 1..2").assertSays(ExitCode.OK, "cannot tell whom new peers choose");
    }

    @Test
    void theStudyRepeatsTheWarningOnALinkRuleThatMatchedNothing() throws IOException {
        peers(3, "print('linked to', n % 3 + 1)", "", "");
        lab.dsim("measure alpha s.yaml --seeds 1..2")
                .assertSays(ExitCode.OK, "in 2 of 2 runs", "'^add (.*)' matched no line");

        peers(3, "print('add', n % 3 + 1)", "", "");
        assertEquals(-1, lab.dsim("measure alpha s.yaml --seeds 1..2").out().indexOf("watch rule"));
    }

    @Test
    void quotesTheAlphaOfTheExportedOverlay() throws IOException {
        peers(11, "print('add', n // 3 + 1)", "", "");
        lab.dsim("export s.yaml --format overlay --out o.graphml");

        JsonNode study = JsonMapper.shared()
                .readTree(lab.dsim("measure powerlaw o.graphml --bootstrap 0 --json")
                        .out());

        String answer = run("s.yaml").get("answer").toString();
        assertTrue(answer.contains(Numbers.fixed(study.get("alpha").asDouble(), 2)), answer + study.get("alpha"));
    }
}
