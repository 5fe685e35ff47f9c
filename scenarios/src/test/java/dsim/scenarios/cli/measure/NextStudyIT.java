package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// What `measure alpha` advises for a student's programs. A server draws two neighbours in proportion to their degrees.
class NextStudyIT {

    private static final String SERVER = """
        import random
        own = socket.socket(type=socket.SOCK_DGRAM)
        own.bind(("127.0.0.1", 5000))
        ends = []
        while True:
            newcomer, sender = own.recvfrom(99)
            chosen = set()
            while len(chosen) < min(2, len(set(ends))):
                chosen.add(random.choice(ends))
            ends += sorted(chosen) + [newcomer] * max(1, len(chosen))
            own.sendto(b" ".join(sorted(chosen)), sender)
        """;

    private PythonLab lab;

    @BeforeEach
    void open(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @Test
    @Tag("proof")
    void oneCommandTurnsASmallStudyWithSlowJoinsAndACrashIntoAYes() throws IOException {
        peers("time.sleep(2)", "");

        JsonNode second = pasted(study("s.yaml --seeds 1..2 --crash p2@8s"));

        assertEquals(100, second.at("/overlays/0/peers").asInt());
        assertEquals(5, second.at("/overlays/0/overlays").asInt());
        assertEquals(3, second.at("/overlays/0/alphaShown").asDouble(), 0.6);
        assertEquals("yes", second.at("/overlays/0/verdictQuoted").asString());
        assertEquals(List.of(), next(second));
    }

    @Test
    @Tag("release")
    void peersThatChangeTheirLinksForEverGetTheAdviceOnlyOnce() throws IOException {
        peers("time.sleep(1)", "while True: time.sleep(5); print('add', random.randint(1, 12))");

        JsonNode second = pasted(study("s.yaml --seeds 1..2 --set nodes.p.hash=shared"));

        assertEquals(List.of(), next(second));
    }

    @Test
    void theStartsAreNotBlamedIfThePeersWaitForTheLastOne() throws IOException {
        peers("time.sleep(0.1 * (12 - n))", "");

        assertEquals(List.of(), next(study("s.yaml --seeds 1..2")));
    }

    @Test
    void peersWithoutLinksGetNeitherAnAlphaNorACommand() throws IOException {
        peers("if n > 5: time.sleep(999)", "");

        JsonNode study = study("s.yaml --seeds 1..2");

        assertTrue(study.at("/overlays/0/alphaShown").isNull());
        assertTrue(study.at("/overlays/0/alphaUsual").isNumber());
        assertEquals("untested", study.at("/overlays/0/verdictQuoted").asString());
        assertEquals(List.of(), next(study));
    }

    /// The last three of twelve peers start after 1.8 s, so they have no link at 4.85 s.
    @Test
    @Tag("proof")
    void unfinishedJoinsGetNoVerdictButALaterStop() throws IOException {
        peers("time.sleep(3)", "");

        JsonNode study = study("s.yaml --seeds 1..2 --set stop.at=4.85s");

        assertEquals("untested", study.at("/overlays/0/verdictQuoted").asString());
        assertTrue(study.at("/overlays/0/alphaShown").isNull());
        String command = next(study).getFirst();
        assertTrue(command.contains("stop.at=") && !command.contains("stop.at=4.85s"), command);
    }

    @Test
    @Tag("proof")
    void aLineThatHasLostALinkLeavesNoAlpha() throws IOException {
        peers("if n == 7: print('add', 'p99')", "");

        Shell.Said said = lab.dsim("measure alpha s.yaml --seeds 1..2 --bootstrap 0 --json");

        JsonNode study = JsonMapper.shared().readTree(said.out());
        assertEquals(ExitCode.of(Status.VACUOUS), said.exitCode());
        assertEquals(0, study.path("overlays").size());
        assertTrue(study.get("answer").toString().contains("p99"), said.out());
    }

    @Test
    void theGapCoversAJoinThatGoesOnAfterItsFirstLink() throws IOException {
        peers("for other in neighbours[:1]: print('add', 'p' + other); time.sleep(1.9)", "");

        String command = next(study("s.yaml --seeds 1..2")).getFirst();

        assertTrue(command.contains("nodes.p.start.every=2.9s"), command);
    }

    @Test
    @Tag("proof")
    void aLargeStudyWithTooFewChoicesAlsoGetsALaterStopIfItNeedsOne() throws IOException {
        peers("", "");
        lab.write("server.py", SERVER.replace("choice(ends)", "choice(ends + 9 * sorted(set(ends)))"));

        String command = next(study("s.yaml --seeds 1..2 --sizes 110 --set stop.at=5.75s --set nodes.p.hash=shared"))
                .getFirst();

        assertTrue(command.contains("stop.at=12s"), command);
    }

    @Test
    @Tag("proof")
    void peersThatHaveAllExitedGetNeitherANoNorACommand() throws IOException {
        peers("", "time.sleep(3); sys.exit()");

        JsonNode study = study("s.yaml --seeds 1..2");

        assertEquals("untested", study.at("/overlays/0/verdictQuoted").asString());
        assertEquals(List.of(), next(study));
    }

    @Test
    void theAdvisedCommandSavesTheSameFiles() throws IOException {
        peers("", "");

        String command = next(study("s.yaml --seeds 1..2 --csv a.csv --html b.html --svg c.svg"))
                .getFirst();

        assertTrue(command.contains("--csv a.csv --html b.html --svg c.svg"), command);
    }

    /// The joins overlap, but no spacing would cure a rule that always takes the first two peers.
    @Test
    @Tag("proof")
    void hubsGetNoCommand() throws IOException {
        peers("time.sleep(1.5)", "");
        lab.write("server.py", SERVER.replace("choice(ends)", "choice(sorted(set(ends), key=int)[:2])"));

        JsonNode study = study("s.yaml --seeds 1..5 --sizes 40 --set nodes.p.hash=shared");

        assertEquals("no", study.at("/overlays/0/verdictQuoted").asString());
        assertEquals(List.of(), next(study));
    }

    private void peers(String beforeLinks, String afterLinks) throws IOException {
        lab.write("server.py", SERVER);
        lab.write("peer.py", """
            import random
            n = int(sys.argv[1])
            own = socket.socket(type=socket.SOCK_DGRAM)
            own.sendto(b"%%d" %% n, ("127.0.0.1", 5000))
            neighbours = own.recv(99).decode().split()
            %s
            for other in neighbours: print('add', 'p' + other)
            %s
            time.sleep(999)
            """.formatted(beforeLinks, afterLinks));
        lab.write("s.yaml", """
            stop: {at: 9s}
            nodes:
              server: {python: server.py}
              p:
                python: "peer.py {n}"
                count: 12
                start: {at: 1s, every: 100ms}
                watch: [{line: '^add (.*)', link: $1}]
            """);
    }

    private JsonNode study(String arguments) {
        Shell.Said said = lab.dsim("measure alpha " + arguments + " --bootstrap 0 --json");
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    private JsonNode pasted(JsonNode study) {
        String command = next(study).getFirst().replace("'", "").replace(" --bootstrap 0", "");
        return study(command.substring(command.indexOf("s.yaml")));
    }

    private static List<String> next(JsonNode study) {
        return study.path("next").valueStream().map(JsonNode::asString).toList();
    }
}
