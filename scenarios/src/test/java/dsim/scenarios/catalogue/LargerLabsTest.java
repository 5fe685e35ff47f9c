package dsim.scenarios.catalogue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Each lab's own number follows its textbook when the lab gets ten times as many nodes.
@Tag("proof")
class LargerLabsTest {

    @TempDir
    private Path directory;

    private WorkedExample run(String lab, String... settings) {
        return WorkedExample.of(directory, lab, settings).hasVerdict("pass");
    }

    /// With r successors, a lookup asks ½ log2(N / r) nodes before the owner (Stoica et al. 2003). The lab's last
    /// request is repeated.
    @ParameterizedTest
    @ValueSource(ints = {10, 100})
    void chordNeedsLogarithmicallyManyHops(int n) {
        run(
                        "chord-lab",
                        "nodes.n.count=" + n,
                        "workload[3].key={unique: k}",
                        "workload[3].node={pick: 1, of: n}",
                        "workload[3].every=20ms",
                        "workload[3].until=111s")
                .has("/metrics/chord.path-length", Math.log(n / 2.0) / Math.log(2) / 2, 0.3);
    }

    /// Bully costs d(d + 1) + n − 1 messages if d nodes are above the starter.
    @ParameterizedTest
    @ValueSource(ints = {8, 80})
    void theRingIsLinearAndBullyIsQuadratic(int n) {
        run("ring-process-five-starts", "nodes.p.count=" + n).has("/metrics/election.messages", 2 * n);
        run("ring-process-five-starts", "nodes.p.count=" + n, "nodes.p.run=bully", "stop.max-events=100000")
                .has("/metrics/election.messages", (n - 5) * (n - 4) + n - 1);
    }

    /// The k-th peer asks for ⌊k/2⌋ links, which makes ⌊n²/4⌋. The last of 50 peers starts 2 s before the lab's usual
    /// end.
    @ParameterizedTest
    @ValueSource(ints = {5, 50})
    void eachGossipPeerGetsItsLinksAndSpeaks(int n) {
        run("gossip-lab", "nodes.peer.count=" + n, "nodes.peer.params.messages=1", "faults=[]")
                .has("/metrics/overlay.edges", Math.floorDiv(n * n, 4))
                .has("/metrics/gossip.coverage/messages", n);
    }

    /// A server needs N F / u_s. Peers need at least N F / (u_s + N u), and the lab promises at most 40 % more.
    @ParameterizedTest
    @ValueSource(ints = {4, 40})
    void peersShareTheLoadOfAServer(int n) {
        double megabits = 16 * 8 * 1.048576;
        double server = n * megabits / 10;
        double peers = n * megabits / (10 + n);

        run("torrent-server-against-peers", "nodes.client.count=" + n, "nodes.peer.count=" + n)
                .has("/clients/1/longestTime", server, 0.02 * server)
                .has("/peers/1/longestTime", 1.2 * peers, 0.2 * peers);
    }
}
