package dsim.scenarios.catalogue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The numbers of the gossip lab, each worked out from the rules of its assignment.
class GossipLabNumbersTest {

    @TempDir
    private Path directory;

    /// The k-th peer asks for ⌊k/2⌋ links, which makes 25. Both ends report a link to their two seeds, and close the
    /// connection without reading the answer. The crashed peer has one link.
    @Test
    void eachMessageOfTheLabHasAReason() {
        WorkedExample.of(directory, "gossip-lab")
                .hasVerdict("pass")
                .sends(Map.of(
                        "Register",
                        20,
                        "PeerList",
                        20,
                        "Connect",
                        25,
                        "Accept",
                        25,
                        "NewLink",
                        100,
                        "LinkCounted",
                        100,
                        "DeadNode",
                        2))
                .has("/metrics/dropped.by-reason/closed", 100)
                .has("/metrics/overlay.edges", 24)
                .has("/metrics/gossip.coverage/messages", 100);
    }

    /// Four peers build 1 + 1 + 2 links. Each of the 8 messages crosses each link in both directions, and is new to 3
    /// peers.
    @Test
    void theMessageListsStopAllOtherCopies() {
        small("nodes.peer.count=4", "faults=[]")
                .hasVerdict("pass")
                .sends(Map.of("Gossip", 64))
                .has("/metrics/gossip.coverage", 1)
                .has("/metrics/gossip.latency/min", 0.03, 1e-4)
                .has("/metrics/gossip.latency/max", 0.06, 1e-4)
                .prints("40 duplicates among the 64 copies")
                .printsWith("--details", "4 links between 4 peers", "3, 2, 2, 1.");
    }

    @Test
    void withoutLatencyAllPeersHaveAMessageAtOnce() {
        small("nodes.peer.count=4", "faults=[]", "network.latency=0ms")
                .hasVerdict("pass")
                .has("/metrics/gossip.coverage-over-time/0.000000", 1);
    }

    /// The fit is α = 1 + n / Σ ln(k / x-min), over the n degrees from x-min up.
    @Test
    void alphaFollowsFromThePrintedDegrees() {
        WorkedExample run = WorkedExample.of(directory, "gossip-lab")
                .printsWith("--details", "8, 8, 7, 6, 5, 5, 4, 3, 2.", "α = 5.11");
        run.has("/metrics/overlay.alpha/x-min", 5)
                .has("/metrics/overlay.alpha", 1 + 6 / Math.log(8 / 5.0 * 8 / 5 * 7 / 5 * 6 / 5), 1e-3);
    }

    /// peer2 joins at 4.08 s, and asks every 13 s. It misses the replies of 95.08, 108.08 and 121.08 s, and waits 10 s
    /// for the last.
    @Test
    void threeMissedRepliesAreReported() {
        small("nodes.peer.count=2")
                .hasVerdict("pass")
                .has("/metrics/gossip.detection", 131.08 - 85)
                .has("/metrics/gossip.false-deaths", 0)
                .prints("peer1 is reported dead by peer2 at 131.1 s, after 3 missed", "seed1 removes it");
    }

    @Test
    void aRestartedPeerCanCrashAgain() {
        small("nodes.peer.count=2", "faults=[{at: 35s, for: 1s, crash: peer1}, {at: 85s, crash: peer1}]")
                .has("/metrics/gossip.detection", 131.08 - 85);
    }

    /// Of the six pairs of a sender and a receiver, only two do not need peer3.
    @Test
    void aPeerThatIsCutOffLowersTheCoverage() {
        WorkedExample run = small(
                        "nodes.peer.count=3",
                        "nodes.peer.params.attach=everybody",
                        "stop={at: 35s}",
                        "faults=[{at: 10s, partition: {blocks: [[peer3], [seed, peer1, peer2]]}}]")
                .hasVerdict("fail")
                .has("/metrics/gossip.coverage", 2.0 / 6, 1e-3);
        run.printsWith("--details", "1 of 2 peers, but not peer3", "a message reaches 33");
    }

    /// The four early messages have 2 copies each, and the latecomer's message has 4.
    @Test
    void theClaimLeavesOutALatecomer() {
        small(
                        "nodes.peer.count=2",
                        "faults=[]",
                        "nodes.late={run: gossip-lab-peer, start: {at: 100s}, params: {dialect: degrees, messages: 1}}")
                .hasVerdict("pass")
                .prints("6 duplicates among the 12 copies", "that had joined before it");
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(
            strings = {"peer.port=\"{7100+n}\"", "peer.host=\"10.1.0.{n}\"", "peer.host=\"box{n}\"", "seed.port=5301"})
    void anAddressChangesNoNumber(String address) throws IOException {
        Files.writeString(directory.resolve("idle.py"), "print('hello')\n");
        WorkedExample.ofText(directory, """
        stop: {at: 90s}
        nodes:
          seed: {run: gossip-lab-seed, count: 1}
          peer:
            run: gossip-lab-peer
            count: 4
            start: {at: 1s, every: 1s}
            params: {dialect: degrees, attach: everybody, messages: 2, gossip-after: 10s}
          mine: {python: idle.py}
        faults: [{at: 30s, crash: peer3}]
        expect: [{finally: everyone-heard}, {finally: dead-reported}, {always: no-false-deaths}]
        """, "nodes." + address)
                .hasVerdict("pass")
                .has("/metrics/gossip.false-deaths/true", 3)
                .printsWith(
                        "--details",
                        "72 duplicates among the 96 copies",
                        "3 links between 3 peers",
                        "seed1 removes it",
                        "Not tested: mine");
    }

    private WorkedExample small(String... settings) {
        return WorkedExample.of(
                directory,
                "gossip-lab",
                Stream.concat(
                                Stream.of("network.latency=10ms", "nodes.seed.count=1", "nodes.peer.params.messages=2"),
                                Stream.of(settings))
                        .toArray(String[]::new));
    }
}
