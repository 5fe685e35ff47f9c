package dsim.scenarios.catalogue;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** On a slow network, a lab's requests, faults and end wait until the nodes are ready. */
@Tag("proof")
class SlowerLabsTest {

    @TempDir
    private Path directory;

    private WorkedExample run(String lab, String... settings) {
        return WorkedExample.of(directory, lab, settings).hasVerdict("pass");
    }

    /** The lab's first request is meant to meet a growing ring, where it may miss the owner. Here it comes before the joins. */
    @ParameterizedTest
    @ValueSource(strings = {"1s", "3s"})
    void chordLooksKeysUpInTheFinishedRing(String latency) {
        run("chord-lab", "network.latency=" + latency, "workload[0].at=1s", "measure=[chord.failures]")
                .has("/metrics/chord.failures", 0);
    }

    /** Each of the ten peers has ten messages. */
    @Test
    void aGossipPeerCrashesAfterItsLastMessage() {
        run("gossip-lab", "network.latency=3s").has("/metrics/gossip.coverage/messages", 100);
    }

    /** The subscription and the prices need 12 s, and the lab usually ends after 10 s. */
    @Test
    void theDetectorGetsItsPrices() {
        run("arbitrage-bellman-ford", "network.latency=6s", "stop.round-trips=1", "nodes.detector.params.max-age=10s")
                .has("/metrics/arbitrage.opportunities", 1);
    }

    @Test
    void anExplicitEndWins() {
        run("gossip-lab", "network.latency=3s", "stop.at=90s", "expect=[{always: no-duplicate-delivery}]")
                .has("/virtualNanos", 90e9, 0);
    }
}
