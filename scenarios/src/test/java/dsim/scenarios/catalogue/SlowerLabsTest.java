package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// On a slow network, a lab's requests, faults and end wait until the nodes are ready.
@Tag("proof")
class SlowerLabsTest {

    /// The released digests lack the events with which small rings now report their fingers.
    private static final String FEWER_FINGER_EVENTS = "--set=nodes.n.params.report-all-fingers=false";

    @TempDir
    private Path directory;

    private WorkedExample run(String lab, String... settings) {
        return WorkedExample.of(directory, lab, settings).hasVerdict("pass");
    }

    /// The lab's first request is meant to meet a growing ring, where it may miss the owner. Here it comes before the
    /// joins.
    @ParameterizedTest
    @ValueSource(strings = {"1s", "3s"})
    void chordLooksKeysUpInTheFinishedRing(String latency) {
        run("chord-lab", "network.latency=" + latency, "workload[0].at=1s", "measure=[chord.failures]")
                .has("/metrics/chord.failures", 0);
    }

    /// Each of the ten peers has ten messages.
    @Test
    void aGossipPeerCrashesAfterItsLastMessage() {
        run("gossip-lab", "network.latency=3s").has("/metrics/gossip.coverage/messages", 100);
    }

    /// The subscription and the prices need 12 s, and the lab usually ends after 10 s.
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

    /// The digests come from 0.11.0, whose results were right on these networks.
    @ParameterizedTest
    @CsvSource({
        "gossip-lab, 60ms, c5c3745934c102ffb749d7bc46941026",
        "gossip-lab, 1s, 42c346a4767d5091d9bc5a253cd6285c",
        "chord-lab, 60ms, 3be081c3a21243d0bcd94efb46879610",
        "chord-lab, 1s, e6a2cea40747bd3eeba60acb78500cea"
    })
    void aNetworkThatIsFastEnoughKeepsItsRun(String lab, String latency, String digest) {
        String asReleased = lab.equals("chord-lab") ? " " + FEWER_FINGER_EVENTS : "";

        Shell.in(directory)
                .run(("run " + lab + " --json --latency " + latency + asReleased).split(" "))
                .assertSays(0, digest);
    }

    /// With 24 nodes, the put of lime could wait for the joins within two minutes, but its get could not. The digest is
    /// from 0.11.0.
    @Test
    void aShortRunKeepsTheOrderOfItsRequests() {
        Shell.in(directory)
                .run("run", "chord-lab", "--nodes", "24", "--set", "stop.at=2min", "--json", FEWER_FINGER_EVENTS)
                .assertSays(0, "ef56d597fb9b9b3d172d3bbaaba3ab22");
    }

    /// The crash waits 10 × (4 s − 2 s), and the last request waits for 16 further joins of 3 s each.
    @ParameterizedTest
    @CsvSource({
        "gossip-lab, --latency=2s, 100s, 105s, true",
        "gossip-lab, --latency=2s, 110s, 105s, false",
        "chord-lab, --nodes=32, 120s, 149s, true"
    })
    void saysIfTheEndCutsOffAPostponedTime(String lab, String change, String end, String postponed, boolean isCut) {
        String warnings =
                Shell.in(directory).run("run", lab, change, "--until", end).err();

        assertEquals(isCut, warnings.contains(postponed), warnings);
    }
}
