package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The numbers of the election labs, each worked out from the rules of Bully and of the ring.
class ElectionLabNumbersTest {

    @TempDir
    private Path directory;

    /// The k-th student, below d others, costs d(d + 1) + k − 1 messages. Only the second student finds a stronger
    /// member.
    @Test
    void aWinnerAnnouncesItselfOnceToEachMember() {
        WorkedExample run = WorkedExample.of(directory, "gcd-birthday-election")
                .hasVerdict("pass")
                .sends(Map.of("Election", 1, "Ok", 1, "Coordinator", 1 + 2 + 3 + 4))
                .has("/metrics/messages.dropped", 0)
                .prints("5 elections cost 12 messages")
                .printsWith(
                        "--details", "= 12 (ELECTION 1; OK 1; COORDINATOR 10)", "from 10 (rising", "to 50 (falling");
        assertFalse(run.json().get("answer").toString().contains("format"));
    }

    @Test
    void aRunSaysThatItSendsTwoFormats() {
        WorkedExample.of(directory, "gcd-birthday-election", "nodes.student.params.announcing=")
                .prints("22 messages", "10 COORDINATOR messages again");
    }

    /// Here d is 0, 1, 0, 0 and 2.
    @Test
    void theSmallerNumberWinsATie() {
        birthdays("faults=[]")
                .has("/metrics/election.messages/ELECTION", 4)
                .has("/metrics/election.messages/OK", 4)
                .has("/metrics/election.messages/COORDINATOR", 10)
                .printsWith(
                        "--details",
                        "18 messages: 0 at the start, 3 when student2 joins, 2 when student3 joins, 3 when student4 joins, 10 when student5 joins",
                        "student4 40 1000005 leads student3 40 1000007 student5 100 1000003 student1 200 1000001 student2 300 1000002",
                        "student4 wins with the fewest days to its birthday (40), and a smaller SU id than student3.");
    }

    @Test
    void theNextBirthdayTakesOver() {
        birthdays("faults=[{at: 25s, crash: leader}]")
                .prints(
                        "student4 40 1000005 down student3 40 1000007 leads",
                        "student4 is stronger, but down",
                        "student3 wins with the fewest days to its birthday (40).");
    }

    private WorkedExample birthdays(String faults) {
        return WorkedExample.of(
                        directory,
                        "gcd-birthday-election",
                        faults,
                        "network.latency=10ms",
                        "nodes.student.start.every=5s",
                        "nodes.student.identity=[{days: 200, su-id: 1000001}, {days: 300, su-id: 1000002}, {days: 40, su-id: 1000007},"
                                + " {days: 40, su-id: 1000005}, {days: 100, su-id: 1000003}]")
                .hasVerdict("pass");
    }

    /// Two laps have 2n messages, and all nodes know the leader before the last hop.
    @ParameterizedTest
    @CsvSource({"8, 10", "8, 200", "250, 10", "300, 10"})
    void aRingNeedsTwoLaps(int n, int millis) {
        WorkedExample.of(
                        directory, "ring-process-five-starts", "nodes.p.count=" + n, "network.latency=" + millis + "ms")
                .hasVerdict("pass")
                .sends(Map.of("Election", n, "Coordinator", n, "Ack", 2 * n))
                .has("/metrics/messages.sent", 4.0 * n)
                .has("/metrics/messages.dropped", 0)
                .has("/metrics/election.duration", (2 * n - 1) * millis / 1e3)
                .has("/elections/0/starters", 1)
                .has("/elections/0/duration", 1e6 * millis * (2 * n - 1))
                .prints(
                        "p" + n + " leads",
                        2 * n + " messages (" + n + " ELECTION, " + n + " COORDINATOR)",
                        2 * n + " acknowledgements");
    }

    /// The first lap has seven hops of 10 ms, and waits 500 ms for p8. The announcement reaches p7 after two hops, and
    /// p4 after six.
    @Test
    void aRingSkipsADeadNode() {
        WorkedExample.of(directory, "ring-process-five-starts", "faults=[{at: 500ms, crash: p8}]")
                .hasVerdict("pass")
                .has("/metrics/election.duration", 0.63)
                .prints(
                        "1.590 s p7 leads",
                        "15 messages (8 ELECTION, 7 COORDINATOR)",
                        "14 acknowledgements",
                        "29 messages");
    }

    @ParameterizedTest
    @CsvSource({"p8, fail", "p3, pass"})
    void theLeaderMustBeAliveAtTheEnd(String crashed, String verdict) {
        WorkedExample.of(directory, "ring-process-five-starts", "faults=[{at: 3s, crash: " + crashed + "}]")
                .hasVerdict(verdict);
    }

    /// The ring is complete at 3 s. The candidacy of p4 and its announcement then take four hops of 10 ms each.
    @Test
    void changRobertsElectsALateJoinerOnceTheRingIsComplete() throws IOException {
        WorkedExample.ofText(directory, """
        stop: {at: 5s}
        network: {latency: 10ms}
        nodes: {p: {run: chang-roberts, count: 4, start: {every: 1s}, params: {initial-leader: highest}}}
        expect: [{always: at-most-one-leader}, {finally: leader-agreed}]
        """)
                .hasVerdict("pass")
                .sends(Map.of("Election", 4, "Coordinator", 4))
                .prints("3.040 s p4 leads");
    }

    /// p2, p3 and p4 ask 3 + 2 + 1 nodes, and get 2 + 1 answers. p4 is asked at 1.01 s, and waits 1.5 s for p5.
    @Test
    void bullyAsksAllHigherNodes() throws IOException {
        WorkedExample.ofText(directory, """
        stop: {at: 8s}
        network: {latency: 10ms}
        nodes: {p: {run: bully, count: 5, params: {initial-leader: highest, probe-every: never}}}
        faults: [{at: 500ms, crash: leader}]
        workload: [{at: 1s, do: elect, node: p2}]
        expect: [{finally: leader-agreed}]
        """)
                .hasVerdict("pass")
                .has("/metrics/messages.dropped", 3 + 1)
                .has("/metrics/election.duration", 1.52)
                .prints("2.510 s p4 leads", "13 messages (6 ELECTION, 3 OK, 4 COORDINATOR)")
                .printsWith("--details", "1.520");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring", "bully"})
    void aLateJoinerLeadsOnlyAfterItsElection(String algorithm) throws IOException {
        WorkedExample.ofText(directory, """
        stop: {at: 20s}
        nodes:
          p: {run: ALGORITHM, count: 5, params: {probe-every: 1s, initial-leader: highest}}
          late: {run: ALGORITHM, start: {at: 10s}, params: {initial-leader: highest}}
        faults: [{at: 1s, crash: leader}]
        expect: [{finally: leader-agreed}]
        """.replace("ALGORITHM", algorithm))
                .hasVerdict("pass")
                .prints("p5 crashes", "p4 leads", "late leads");
    }
}
