package dsim.scenarios.program.check;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Four programs print the leaders of a script, one each second. Their first argument is a port, which is no id.
class FirstIdTest {

    /// Each step of the script is one id for all programs, or else one digit for each program. In the step
    /// `tell`, the programs send each other an announcement. In `greet`, `ask` and `poll`, they send other messages.
    private static final String PROGRAM = """
            for step in sys.argv[2].split("x")[1:]:
                if step == "end":
                    sys.exit()
                if step in ("tell", "greet", "ask", "poll"):
                    s = socket.socket(type=socket.SOCK_DGRAM)
                    s.bind(("", int(sys.argv[1])))
                    time.sleep(0.1)
                    for port in range(6001, 6005):
                        s.sendto({"tell": b"COORDINATOR", "greet": b"HELLO", "ask": b"ELECTION", "poll": b"GET_LEADER"}[step], ("localhost", port))
                    time.sleep(0.1)
                    continue
                print("Leader is", step[int(sys.argv[1]) - 6001] if len(step) == 4 else step)
                socket.socket(type=socket.SOCK_DGRAM).sendto(b"COORDINATOR", ("localhost", 9))
                time.sleep(1)
            time.sleep(1000)
            """;

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({"x0999x3, p4", "x3x0, p1", "x4, p4", "x4x3, p3", "x3x4, p4", "x0x4, p4", "x3 {n}, p3", "x3 {n-1}, p4"})
    @Tag("proof")
    void namesTheLeaderOnceTheFirstIdIsKnown(String arguments, String leader) throws IOException {
        JsonNode run = run(arguments, "expect: [{finally: leader-agreed}, {always: at-most-one-leader}]");

        assertEquals("pass", run.required("verdict").asString(), run::toString);
        assertTrue(run.at("/checks/0/says").asString().contains(leader + " leads"), run::toString);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x3           | finally: leader-agreed                | vacuous
            x0x3         | finally: leader-agreed                | vacuous
            x0x1         | finally: leader-agreed                | vacuous
            x3xend       | finally: leader-agreed                | vacuous
            x3           | finally: has-leader                   | vacuous
            x3           | always: at-most-one-leader            | vacuous
            x3           | eventually: leader-agreed, within: 3s | vacuous
            x3x4         | eventually: leader-agreed, within: 3s | pass
            x3x0         | eventually: leader-agreed, within: 3s | pass
            x1133        | finally: leader-agreed                | fail
            xtellx0033   | finally: leader-agreed                | fail
            xtellx0033   | always: at-most-one-leader            | fail
            x1233        | always: at-most-one-leader            | vacuous
            x1233x1233x4 | always: at-most-one-leader            | fail
            x1233x3x4    | always: at-most-one-leader            | vacuous
            x1233x1233x0 | always: at-most-one-leader            | pass
            """)
    @Tag("proof")
    void givesOnlyVerdictsThatHoldWithBothFirstIds(String script, String check, String verdict) throws IOException {
        JsonNode run = run(script, "expect: [{" + check + "}]");

        assertEquals(verdict, run.required("verdict").asString(), run::toString);
    }

    @ParameterizedTest
    @CsvSource({"x0999x3x3x2, p4", "x4x3x3x2, p3", "x3x3x3x2, ''"})
    void crashesOnlyAKnownLeader(String script, String crashed) throws IOException {
        JsonNode run = run(script, "faults: [{at: 1500ms, crash: leader}]");

        assertEquals(crashed.isEmpty() ? 0 : 1, run.at("/faults/0/affected").asInt(), run::toString);
        assertTrue(run.at("/faults/0/effect").asString().endsWith(crashed), run::toString);
        assertEquals(
                crashed.isEmpty() ? "vacuous" : "pass", run.required("verdict").asString());
    }

    /// Nobody can know a leader before an announcement, so these programs mean "no leader" by their 0.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            x0     | expect: [{finally: leader-agreed}]
            xgreetx0 | expect: [{finally: leader-agreed}]
            xpollx0 | expect: [{finally: leader-agreed}]
            xaskx0 | expect: [{finally: leader-agreed}]
            x0x3   | faults: [{at: 500ms, crash: p1}], expect: [{finally: leader-agreed}]
            x0x0x4 | faults: [{at: 500ms, crash: leader}]
            x3x0x2 | faults: [{at: 500ms, crash: p1}], expect: [{finally: leader-agreed}]
            """)
    @Tag("proof")
    void takesNoZeroForALeaderThatThePrinterCannotKnow(String script, String rest) throws IOException {
        JsonNode run = run(script, rest.replace("], ", "]\n"));

        assertEquals("vacuous", run.required("verdict").asString(), run::toString);
    }

    @Test
    void followsTheLowestIdThroughItsCrash() throws IOException {
        JsonNode run = run("xtellx0x0x1", "faults: [{at: 1500ms, crash: leader}]\nexpect: [{finally: leader-agreed}]");

        assertEquals("pass", run.required("verdict").asString(), run::toString);
        assertTrue(run.at("/checks/0/says").asString().contains("p2 leads"), run::toString);
    }

    /// With ids from 0, the nodes follow the dead p4 from 1 s to 2 s, and agree in the other 4 of the 5 seconds.
    @Test
    void measuresTheAgreementWithAFirstIdThatIsProvenLater() throws IOException {
        JsonNode run = run("x3x3x0", "faults: [{at: 1s, crash: p4}]");

        assertEquals(0.8, run.required("metrics").required("election.agreement").asDouble(), 0.01);
    }

    @Test
    void withholdsTheNumbersThatRestOnTheLeader() throws IOException {
        JsonNode run = run("x3", "faults: [{at: 2s, crash: leader}]");
        Shell.Said study =
                Shell.in(directory).run("measure", "elections", "lab.yaml", "--sizes", "3", "--seeds", "1", "--json");

        assertFalse(run.required("metrics").required("election.agreement").isNumber());
        study.assertSays(5, "id: $1");
        assertTrue(JsonMapper.shared()
                .readTree(study.out())
                .at("/sizes/0/messages")
                .isNull());
    }

    @Test
    void assumesTheFirstIdInEarlierEditions() throws IOException {
        run("x3", "expect: [{finally: leader-agreed}]");

        Shell.in(directory)
                .run("run", "lab.yaml", "--set", "nodes.p.edition=8", "--json")
                .assertSays(0, "p3 leads");
    }

    private JsonNode run(String arguments, String rest) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("member.py", PROGRAM);
        lab.write("lab.yaml", """
                stop: {at: 5s}
                nodes:
                  p:
                    python: "member.py {6000+n} WORDS"
                    count: 4
                    handover: 500ms
                    watch: [{line: 'Leader is (\\d+)', leader: $1}]
                """.replace("WORDS", arguments) + rest);
        return JsonMapper.shared().readTree(lab.dsim("run lab.yaml --json").out());
    }
}
