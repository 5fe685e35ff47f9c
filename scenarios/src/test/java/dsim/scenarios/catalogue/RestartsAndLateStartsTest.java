package dsim.scenarios.catalogue;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The labs with nodes that restart, or that do not start together.
class RestartsAndLateStartsTest {

    private static final String RING = "ring-process-five-starts";

    @TempDir
    private Path directory;

    /// The one election of p5 costs 2n messages on the ring, d(d + 1) + n − 1 with Bully, and d + 2n with Chang and
    /// Roberts.
    @ParameterizedTest
    @CsvSource({"ring, 1ms, 16", "ring, 200ms, 16", "bully, 1ms, 19", "chang-roberts, 1ms, 19"})
    void staggeredStartsCauseNoElection(String algorithm, String every, int messages) {
        WorkedExample.of(
                        directory,
                        RING,
                        "nodes.p.run=" + algorithm,
                        "nodes.p.start.every=" + every,
                        "nodes.p.params.initial-leader=highest",
                        "workload[0].at=2s",
                        "stop.at=9s")
                .hasVerdict("pass")
                .has("/metrics/election.messages", messages);
    }

    /// A lap costs one message less if a node is down.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults=[{at: 2s, for: 1s, crash: p3}] | 32
            faults=[{at: 2s, for: 1s, crash: p8}] | 32
            faults=[{at: 500ms, crash: p5}]       | 15
            nodes.p3.start=5s                     | 31
            nodes.p.start.every=10ms              | 16
            """)
    void eachProcessOfTheRingLearnsWhoLeads(String change, int messages) {
        WorkedExample.of(directory, RING, change).hasVerdict("pass").has("/metrics/election.messages", messages);
        WorkedExample.of(directory, RING, change, "nodes.p.run=bully", "stop.max-events=10000")
                .hasVerdict("pass");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            faults=[{at: 500ms, for: 2s, partition: [[p3], all]}] | p3 (3) knows no leader
            faults=[{at: 500ms, for: 9s, partition: [[p5], all]}] | p1 (1) knows no leader
            faults=[{at: 1035ms, crash: p8}]                      | no running node has won
            workload=[]                                           | No node has started an election
            """)
    void aFailedElectionSaysWhoWaitsForWhat(String change, String cause) {
        WorkedExample.of(directory, RING, change).hasVerdict("fail").prints(cause);
    }

    @ParameterizedTest
    @CsvSource({"gcd-birthday-election, student3, 29999ms", "chord-lab, n5, 119999ms"})
    void aLabWaitsForANodeThatStartsJustBeforeItsEnd(String lab, String node, String start) {
        WorkedExample.of(directory, lab, "nodes." + node + ".start=" + start).hasVerdict("pass");
    }

    @Test
    void endlessProbesNeedAnEndRatherThanAHigherLimit() {
        WorkedExample.of(directory, RING, "nodes.p.params.probe-every=1s", "stop.max-events=1000")
                .prints("stop.at=");
    }

    /// The two peers ask each other every 13 s: peer2 at 17.08 s, 30.08 s and so on. A peer that is cut off is reported
    /// 36 s after the first request that it misses. The report about peer1 is true only if peer1 was down for one of
    /// the three requests.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {at: 20s, for: 1s, crash: peer1}     | 90s |
            {at: 20s, for: 1s, crash: peer1}     | 22s |
            {at: 20s, for: 15s, crash: peer1}    | 90s |
            {at: 20s, for: 15s, crash: peer1}    | 36s | 46.08
            {at: 20s, for: 40s, crash: peer1}    | 61s | 46.08
            {at: 30085ms, for: 1s, crash: peer1} | 30082ms | 35.995
            """)
    void onlyMissedRepliesExcuseTheReportOfARestartedPeer(String crash, String cutAt, Double detection) {
        WorkedExample run = twoPeers(crash + ", {at: " + cutAt + ", partition: [[peer1], all]}")
                .has("/metrics/gossip.false-deaths/true", detection == null ? 0 : 1);

        if (detection == null) {
            run.hasVerdict("fail")
                    .has(
                            "/metrics/gossip.false-deaths",
                            run.json().get("deathReports").size());
        } else {
            run.has("/metrics/gossip.detection", detection);
        }
    }

    @Test
    void aPeerCanCrashAgainBeforeItHasJoinedAgain() {
        twoPeers("{at: 20s, for: 1s, crash: peer1}, {at: 21001ms, crash: peer1}")
                .has("/metrics/gossip.false-deaths/died", 2)
                .has("/metrics/gossip.detection", 66.08 - 21.001);
    }

    private WorkedExample twoPeers(String faults) {
        return WorkedExample.of(
                directory,
                "gossip-lab",
                "network.latency=10ms",
                "nodes.seed.count=1",
                "nodes.peer.count=2",
                "stop.at=150s",
                "faults=[" + faults + "]");
    }
}
