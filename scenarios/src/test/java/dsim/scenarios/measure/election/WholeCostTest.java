package dsim.scenarios.measure.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `run`, a limit and `measure elections` all give the whole cost of a program's election, or all give none.
class WholeCostTest {

    private static final int VACUOUS = 5;

    /// The lowest node starts. Among n nodes, that costs n(n − 1)/2 questions, as many answers, and n − 1
    /// announcements. The winner announces itself before it answers. Afterwards, the followers may poll it.
    private static final String BULLY = """
            me, size, answer, tell, poll = int(sys.argv[1]), int(sys.argv[2]), *sys.argv[3:]
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(("127.0.0.1", 5000 + me))
            def send(word, others):
                for other in others:
                    s.sendto(f"{word} {me}".encode(), ("127.0.0.1", 5000 + other))
            def elect():
                send("ELECTION", range(me + 1, size + 1))
                if me == size:
                    print("Leader is", me)
                    send(tell, range(1, me))
            def watch(leader):
                while poll != "never":
                    time.sleep(1)
                    send(poll, [leader])
            has_started = me == 1
            if has_started:
                time.sleep(0.5)
                elect()
            while True:
                word, sender = s.recv(99).decode().split()
                if word == "ELECTION":
                    if not has_started:
                        has_started = True
                        elect()
                    send(answer, [int(sender)])
                elif word == tell:
                    print("Leader is", sender)
                    threading.Thread(target=watch, args=[int(sender)]).start()
                elif word == poll:
                    send("INFO", [int(sender)])
            """;

    /// The highest node leads, and sends heartbeats. The next node misses them first, and announces itself to the m − 1
    /// lower nodes. It may send them another word before.
    private static final String HEIR = """
            me, size, word = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(("127.0.0.1", 5000 + me))
            s.settimeout(1 + size - me)
            def send(word):
                for other in range(1, me):
                    s.sendto(f"{word} {me}".encode(), ("127.0.0.1", 5000 + other))
            print("Leader is", size)
            try:
                while me < size:
                    kind, sender = s.recv(99).decode().split()
                    if kind == "COORDINATOR":
                        print("Leader is", sender)
            except socket.timeout:
                send(word)
                print("Leader is", me)
                send("COORDINATOR")
            while True:
                time.sleep(0.3)
                send("BEAT")
            """;

    private static final String LAB = """
            stop: {at: 8s}
            network: {latency: 1ms..20ms, order: any}
            nodes:
              p:
                python: "member.py {n} {nn} WORDS"
                count: SIZE
                watch: [{line: 'Leader is (\\d+)', leader: $1}]
            measure: [election.messages]
            expect: [{at: end, metric: election.messages, max: 1000}]
            """;

    @TempDir
    private Path directory;

    private PythonLab lab;

    @BeforeEach
    void needsPython() {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @ParameterizedTest
    @CsvSource({"HERE, COORDINATOR, never", "OK, COORDINATOR, GET_COORDINATOR", "HERE, GET_coordinator, PING"})
    @Tag("proof")
    void givesTheWholeCost(String answer, String announcement, String poll) throws IOException {
        write(BULLY, 4, answer + " " + announcement + " " + poll, "");

        assertCost(4, 6 + 6 + 3);
    }

    @ParameterizedTest
    @CsvSource({"OK, never", "HERE, never", "OK, GET_COORDINATOR"})
    @Tag("proof")
    void givesNoCostIfTheAnnouncementIsUnknown(String answer, String poll) throws IOException {
        write(BULLY, 4, answer + " CHIEF " + poll, "");

        assertNoCost(4, "CHIEF");
    }

    /// The highest node announces itself, and answers no ELECTION. But it answers each probe with OK.
    @Test
    void takesNoReplyToAProbeForAMissingAnswer() throws IOException {
        String program = BULLY.replace("send(answer, [int(sender)])", "send(answer, [int(sender)] * (me < size))")
                .replace("\"INFO\"", "answer");
        write(program, 4, "OK COORDINATOR PROBE", "");

        assertCost(4, 6 + 3 + 3);
    }

    /// Each ELECTION is followed by a heartbeat. The winner answers late, and its announcement is acknowledged with OK.
    @Test
    void countsAnswersThatFollowOtherMessages() throws IOException {
        String program = BULLY.replace("send(tell, range(1, me))", "send(tell, range(1, me)); time.sleep(0.1)")
                .replace("    if me == size:", "    send('BEAT', range(me + 1, size + 1))\n    if me == size:")
                .replace("print(\"Leader is\", sender)", "print(\"Leader is\", sender); send(answer, [int(sender)])");
        write(program, 4, "OK COORDINATOR never", "");

        assertCost(4, 6 + 6 + 3);
    }

    /// The second node answers 0.5 s late, just when a heartbeat arrives.
    @Test
    void countsAnAnswerThatLeavesWhenAHeartbeatArrives() throws IOException {
        write("""
                me = int(sys.argv[1]); s = socket.socket(type=socket.SOCK_DGRAM); s.bind(("127.0.0.1", 5000 + me))
                def send(word): s.sendto(f"{word} {me}".encode(), ("127.0.0.1", 5003 - me))
                def beat():
                    while True: time.sleep(0.1); send("BEAT")
                time.sleep(1)
                if me == 1:
                    send("ELECTION"); threading.Thread(target=beat).start(); s.recv(99); s.recv(99)
                else:
                    s.recv(99); [s.recv(99) for _ in range(5)]; send("OK"); send("COORDINATOR")
                print("Leader is 2"); time.sleep(99)
                """, 2, "", "");

        assertEquals(3, costOfRun("--latency 10ms"));
    }

    /// The ELECTION goes to a node that is down. After its restart, that node replies late to a probe.
    @Test
    void expectsNoAnswerToAnElectionThatWasLost() throws IOException {
        write("""
                me = int(sys.argv[1]); s = socket.socket(type=socket.SOCK_DGRAM); s.bind(("127.0.0.1", 5000 + me))
                def send(word): s.sendto(f"{word} {me}".encode(), ("127.0.0.1", 5003 - me))
                if me == 1:
                    time.sleep(2); send("ELECTION"); time.sleep(2); send("COORDINATOR"); send("PROBE")
                else:
                    s.recv(99); s.recv(99); time.sleep(0.1); send("OK")
                print("Leader is 1"); time.sleep(99)
                """, 2, "", "faults: [{at: 1s, for: 2s, crash: p2}]");

        assertEquals(2, costOfRun(""));
    }

    private int costOfRun(String options) {
        return JsonMapper.shared()
                .readTree(lab.dsim(("run lab.yaml --json " + options).strip()).out())
                .requiredAt("/metrics/election.messages/value")
                .asInt();
    }

    @Test
    @Tag("proof")
    void countsALoneAnnouncementAfterACrash() throws IOException {
        write(HEIR, 5, "BEAT", "faults: [{at: 3s, crash: leader}]");

        assertCost(4, 3);
    }

    @Test
    @Tag("proof")
    void doubtsALoneAnnouncementAfterANewType() throws IOException {
        write(HEIR, 5, "VOTE", "faults: [{at: 3s, crash: leader}]");

        assertNoCost(4, "VOTE");
    }

    @Test
    void saysThatAProgramNeverElects() throws IOException {
        write("time.sleep(1000)", 3, "", "");

        Shell.Said said = lab.dsim("measure elections lab.yaml");

        said.assertSays(ExitCode.USAGE, "no node ever led");
        assertFalse(said.err().contains("needs a rule"), said.err());
    }

    private void write(String program, int size, String words, String faults) throws IOException {
        lab.write("member.py", program);
        lab.write("lab.yaml", LAB.replace("WORDS", words).replace("SIZE", Integer.toString(size)) + faults);
    }

    private void assertCost(int live, int messages) {
        JsonNode run = json("run lab.yaml", ExitCode.OK);

        assertEquals(messages, run.at("/metrics/election.messages/value").asInt(), run::toString);
        JsonNode study = study(live, ExitCode.OK);
        assertEquals(messages, study.at("/sizes/0/messages").asInt(), study::toString);
    }

    private void assertNoCost(int live, String type) {
        JsonNode run = json("run lab.yaml", VACUOUS);
        JsonNode study = study(live, VACUOUS);

        assertTrue(run.at("/metrics/election.messages").isNull(), run::toString);
        assertTrue(study.at("/sizes/0/messages").isNull(), study::toString);
        assertTrue(study.at("/runs/0/messages").isNull(), study::toString);
        assertTrue(study.get("answer").toString().contains(type), study::toString);
    }

    private JsonNode study(int live, int exitCode) {
        return json("measure elections lab.yaml --seeds 1 --sizes " + live, exitCode);
    }

    private JsonNode json(String command, int exitCode) {
        Shell.Said said = lab.dsim(command + " --json");
        said.assertSays(exitCode);
        return JsonMapper.shared().readTree(said.out());
    }
}
