package dsim.scenarios.measure.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Streams;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The expected costs come from the textbook's formulas, and from small algorithms whose messages can be counted by
/// reading them.
class CostStudyTest {

    /// Nobody probes. A node that starts announces itself to all lower nodes, and repeats that after two seconds.
    private static final String PROGRAM = """
            import socket, sys, threading, time
            me, size, word = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
            s = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
            s.bind(("127.0.0.1", 6000 + me))
            def announce() -> None:
                for other in range(1, min(me, size + 1)):
                    s.sendto(f"{word} {me}".encode(), ("127.0.0.1", 6000 + other))
            print("Leader is", me)
            announce()
            threading.Timer(2, announce).start()
            while True:
                print("Leader is", s.recv(99).decode().split()[1])
            """;

    private static final String RING = """
            import json, socket, sys, time
            me, size, ask, tell = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3], sys.argv[4]
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(("127.0.0.1", 6000 + me))
            def send(kind: str, who: object) -> None:
                s.sendto(json.dumps({"type": kind, "who": who}).encode(), ("127.0.0.1", 6001 + me % size))
            time.sleep(1)
            send("HEARTBEAT", tell)
            if me == 1:
                send(ask, me)
            while True:
                kind, who = json.loads(s.recv(200)).values()
                if kind == ask:
                    send(tell if who == me else ask, max(me, who))
                elif kind == tell:
                    print("Leader is", who)
                    if who != me:
                        send(tell, who)
            """;

    private static final String LAB = """
            stop: {at: 20s}
            nodes:
              p:
                python: "member.py {n} {nn} COORDINATOR"
                count: 3
                start: {every: 3s, p3: 10s}
                watch: [{line: 'Leader is (\\d+)', leader: $1}]
            faults: [{at: 7s, crash: leader}]
            """;

    @TempDir
    private Path directory;

    @Test
    void countsTheRingByItsFormula() {
        JsonNode report = study("ring-leader-crash --sizes 2,5,12 --seeds 1..3");

        assertEquals(List.of(10, 55, 300), column(report, "messagesMin"));
        assertEquals(List.of(10, 55, 300), column(report, "messagesMax"));
        assertEquals(List.of(10, 55, 300), column(report, "ring"));
        assertEquals(List.of(6, 30, 156), column(report, "bully"));
        assertEquals(List.of(4, 25, 144), column(report, "messages.Coordinator"));
        assertEquals(List.of(3, 3, 3), column(report, "agreed"));
    }

    /// The last of 43 nodes starts at 8.4 s, after the time at which the file crashes the leader.
    @ParameterizedTest
    @ValueSource(ints = {3, 42})
    @Tag("proof")
    void keepsTheGcdBullyBetweenItsBestAndWorstCase(int m) {
        JsonNode runs = study("gcd-leader-crash --set network.codec= --seeds 1..2 --sizes " + m)
                .get("runs");

        assertEquals(2, runs.size());
        for (JsonNode run : runs) {
            int messages = run.get("messages").asInt();
            assertEquals(m, run.get("live").asInt());
            assertTrue(m + 1 <= messages && messages <= m * m + m, run.toString());
        }
    }

    /// In the 20 s after the crash, lost probes cause further elections, which would double the median.
    @Test
    void leavesOutFalseAlarms() {
        assertEquals(List.of(20), column(study("bully-leader-crash --sizes 4"), "messages"));
    }

    /// Bully's worst case for 4 nodes is 20 messages. With either loss, some run exceeds it.
    @ParameterizedTest
    @CsvSource({"5%, false", "30%, true"})
    void keepsTheCountingRulesForTheWholeReport(String loss, boolean isMedianAbove) {
        String arguments = "bully-leader-crash --sizes 4 --seeds 1..5 --loss " + loss;

        JsonNode report = study(arguments);
        String brief = Shell.in(directory)
                .run(("measure elections --brief " + arguments).split(" ", -1))
                .out();

        assertTrue(column(report, "messagesMax").getFirst() > 20);
        assertEquals(isMedianAbove, column(report, "messages").getFirst() > 20);
        assertEquals(isMedianAbove, brief.contains("can exceed"), brief);
        assertFalse(brief.contains("The count and the time"), brief);
        String answer = report.get("answer").toString();
        assertTrue(answer.contains("can exceed") && answer.contains("The count and the time"), answer);
    }

    @Test
    void leavesOutALatecomerAfterTheAgreement() {
        String late = "bully-leader-crash --loss 0% --sizes 5 --seeds 1 --set nodes.p.start.p1=";

        assertEquals(study(late + "30s").get("runs"), study(late + "15s").get("runs"));
        // m² + m, and one announcement to the node that has not started
        assertEquals(List.of(31), column(study(late + "15s"), "messages"));
    }

    /// Only a fourth node floods the others, and it starts after the crash.
    @Test
    @Tag("proof")
    void stopsAnEndlessElection() throws IOException {
        writeLab(LAB);
        Files.writeString(
                directory.resolve("member.py"),
                PROGRAM.replace(
                        "threading.Timer(2, announce).start()", "while me == 4: announce(); time.sleep(0.001)"));

        JsonNode report = study("lab.yaml --sizes 2,3 --seeds 1");

        assertEquals(List.of(1, 0), column(report, "agreed"));
        assertTrue(report.at("/sizes/1/messages").isNull());
    }

    /// The scenario would restart the leader during both elections.
    @Test
    void countsASlowRingToItsEnd() {
        String slow = "ring-leader-crash --latency 200ms --coordinator-within 60s --initial-leader highest";

        assertEquals(List.of(16 * 33, 32 * 65), column(study(slow + " --sizes 16,32 --seeds 1"), "messages"));
    }

    @Test
    @Tag("proof")
    void countsTheSameOverLossyTcpWheneverTheLeaderReturns() {
        String lossy = "gcd-leader-crash --sizes 8 --loss 10% --seeds 1..3";
        JsonNode report = study(lossy);

        assertTrue(report.at("/sizes/0/finished").asInt() > 0);
        assertEquals(
                report.get("runs"),
                study(lossy + " --set faults[1].at=180s --set stop.at=300s").get("runs"));
    }

    /// The event log has 764 election messages, then 997 quiet milliseconds, and then a false alarm after a lost answer
    /// to a probe.
    @Test
    void leavesOutAFalseAlarmAfterALostProbe() {
        assertEquals(List.of(764), column(study("election-under-loss --sizes 16 --seeds 8..8"), "messages"));
    }

    /// The event log has six election messages until all agree. The winner feigns a failure 41 ms later, and others
    /// follow for ever.
    @Test
    void takesAFeignedFailureForAFault() {
        assertEquals(
                List.of(6),
                column(study("gcd-leader-crash --set nodes.p.params.feign=true --sizes 4 --seeds 1"), "messages"));
    }

    /// The winner crashes 100 ms after the agreement, while the timer that it set after its announcements is still
    /// running.
    @Test
    void endsTheCountAtAFaultRightAfterTheElection() {
        String once = "gcd-leader-crash --sizes 4 --seeds 1";
        JsonNode undisturbed = study(once);
        long millis =
                8100 + Math.round(1000 * undisturbed.at("/sizes/0/seconds").asDouble());

        assertEquals(
                undisturbed.get("runs"),
                study(once + " --crash leader@" + millis + "ms").get("runs"));
    }

    /// Five nodes elect as if the lowest of six had never been there, and the winner also announces itself to that
    /// node.
    @Test
    void countsOnAfterAFaultDuringTheElection() {
        assertEquals(
                List.of(5 * 6 + 1),
                column(study("bully-leader-crash --loss 0% --crash p1@6s --sizes 6 --seeds 1"), "messages"));
    }

    /// The two laps take 160 ms, and begin at 1 s.
    @ParameterizedTest
    @CsvSource({"1005ms", "1105ms", "1155ms", "1500ms"})
    void countsAnElectionThatFinishesAfterTheWrittenEnd(String end) {
        JsonNode report = study("ring --set stop.when= --set expect=[] --sizes 8 --seeds 1 --set stop.at=" + end);

        assertEquals(2 * 8, report.at("/sizes/0/messages").asInt());
    }

    @Test
    void leavesAnUnfinishedElectionOutOfTheMedian() {
        JsonNode report =
                study("election-under-loss --loss 0% --latency 1ms..7ms --probe-every 50ms --sizes 3 --seeds 1");

        assertEquals(0, report.at("/runs/0/finished").asInt());
        assertTrue(report.at("/sizes/0/messages").isNull());
        assertTrue(report.toString().contains("never stopped electing"), report.toString());
    }

    /// The last node learns the leader after 15 hops of 10 ms.
    @Test
    void comparesOneElectionWithItsOwnKindAndSeveralWithNothing() {
        JsonNode ring = study("ring --sizes 8 --seeds 1");

        assertEquals(0.15, ring.at("/sizes/0/seconds").asDouble());
        assertTrue(ring.toString().contains("0.12 times the ring's worst case, in which all nodes start"));
        assertFalse(ring.toString().contains("--crash"));
        assertFalse(study("gcd-seven-join --seeds 1").toString().contains("worst case"));
    }

    /// The ring sends 3m − 1 election messages. Its heartbeats contain the name of the announcement.
    @ParameterizedTest
    @CsvSource({"LEADER_ELECTION, UPDATE_LEADER", "ELECTION, newLeader", "ELECTION, KING"})
    @Tag("proof")
    void givesTheTrueCountWithItsAdvice(String election, String announcement) throws IOException {
        String lab = """
                stop: {at: 3s}
                nodes:
                  p:
                    python: "member.py {n} {nn} WORDS"
                    count: 3
                    watch: [{line: 'Leader is (\\d+)', leader: $1}]
                """.replace("WORDS", election + " " + announcement);
        writeLab(lab);
        Files.writeString(directory.resolve("member.py"), RING);

        Shell.Said first = measure("lab.yaml --sizes 3 --seeds 1");
        Matcher advice =
                Pattern.compile("message-type: \\{.*?}").matcher((first.out() + first.err()).replaceAll("\\s+", " "));
        assertTrue(advice.find());
        Files.writeString(
                directory.resolve("lab.yaml"), lab + "    " + advice.group().replace("TYPE", "KING"));

        assertFalse(first.out().contains("worst case"));
        assertEquals(List.of(8), column(study("lab.yaml --sizes 3 --seeds 1"), "messages"));
    }

    @Test
    void countsTheWholeRunWithoutACrash() {
        JsonNode report = study("ring-process-five-starts --sizes 6,10 --seeds 1");

        assertFalse(report.get("afterCrash").asBoolean());
        assertEquals(List.of(12, 20), column(report, "messages"));
    }

    @Test
    void measuresListedNodesAtTheirOwnSize() {
        assertEquals(List.of(133), column(study("gcd-seven-join --seeds 1"), "messages"));
    }

    /// At best, one candidate asks all m other nodes, and the m − 1 live nodes answer.
    @Test
    void countsOnlyTheVotesOfRaft() {
        assertEquals(List.of(7), column(study("raft-leader-crash --sizes 4 --loss 0% --seeds 1..5"), "messagesMin"));
    }

    @Test
    void givesNoCostToRunsThatNeverAgree() {
        JsonNode report = study("election-under-loss --sizes 4 --loss 0%,100% --seeds 1..2");

        assertEquals(List.of(2, 0), column(report, "agreed"));
        assertEquals(20, report.at("/sizes/0/messages").asInt());
        assertTrue(report.at("/sizes/1/messages").isNull());
    }

    @Test
    void countsNothingIfTheCrashMissesTheLeader() {
        JsonNode report = study("ring-leader-crash --set faults[0].crash=p8 --sizes 7,9 --seeds 1");

        assertEquals(105, report.at("/runs/0/messages").asInt());
        assertTrue(report.at("/runs/1/messages").isNull());
    }

    @Test
    void measuresASavedRunLikeItsScenario() {
        Shell.in(directory).run("run", "gcd-leader-crash", "--out", "saved").assertSays(ExitCode.OK);

        assertEquals(
                study("gcd-leader-crash --sizes 9 --seeds 1..2").get("runs"),
                study("saved --sizes 9 --seeds 1..2").get("runs"));
    }

    /// The latecomer starts 3 s after the crash, and tells m nodes twice. A fault between its announcements ends the
    /// count.
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"'' | 10", "- {at: 11s, crash: p1} | 5"})
    @Tag("proof")
    void countsTheLateMessagesOfALatecomerUntilTheNextFault(String fault, int messages) throws IOException {
        writeLab(LAB.replace("[{at: 7s, crash: leader}]", "\n- {at: 7s, crash: leader}\n" + fault));

        JsonNode run = study("lab.yaml --sizes 5 --seeds 1").at("/runs/0");

        assertEquals(5, run.get("live").asInt());
        assertEquals(messages, run.get("messages").asInt());
        assertEquals(3, run.get("seconds").asDouble(), 0.1);
    }

    @ParameterizedTest
    @CsvSource({"COORDINATOR, KING, message-type:", "Leader is, Boss is, watch:", "watch:, # watch:, watch:"})
    void showsTheMissingRule(String written, String instead, String rule) throws IOException {
        writeLab(LAB.replace(written, instead));

        measure("lab.yaml").assertSays(ExitCode.USAGE, rule);
    }

    @ParameterizedTest
    @CsvSource({
        "gossip-lab, .role(",
        "ring-leader-crash --initiators all, --initiators",
        "--set seed=1, --set",
        "gcd-seven-join --sizes 4, --sizes"
    })
    void refusesWhatItCannotMeasure(String arguments, String hint) {
        measure(arguments).assertSays(ExitCode.USAGE, hint);
    }

    /// With this rule, every node seems to lead, so the crash leaves only the latecomer.
    @Test
    void countsNothingIfTheCrashHitsSeveralLeaders() throws IOException {
        writeLab(LAB.replace("leader: $1", "leader: self"));

        assertTrue(study("lab.yaml --sizes 3 --seeds 1").at("/sizes/0/messages").isNull());
    }

    @Test
    @Tag("proof")
    void keepsThePythonExampleWithinTheWorstCaseOfBully() {
        PythonLab.assumePython();
        Shell.in(directory).run("new", "python", "lab").assertSays(ExitCode.OK);

        int messages =
                column(study("lab/lab.yaml --sizes 8 --seeds 1..3"), "messages").getFirst();

        assertTrue(7 <= messages && messages <= 8 * 9, messages + " messages");
    }

    private void writeLab(String scenario) throws IOException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("member.py"), PROGRAM);
        Files.writeString(directory.resolve("lab.yaml"), scenario);
    }

    private Shell.Said measure(String arguments) {
        return Shell.in(directory).run(("measure elections --json " + arguments).split(" ", -1));
    }

    private JsonNode study(String arguments) {
        Shell.Said said = measure(arguments);
        said.assertSays(ExitCode.OK);
        return new ObjectMapper().readTree(said.out());
    }

    private static List<Integer> column(JsonNode report, String field) {
        return Streams.stream(report.get("sizes"))
                .map(row -> row.get(field).asInt())
                .toList();
    }
}
