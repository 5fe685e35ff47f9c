package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Status;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.testkit.ScriptedNodes;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A node that is cut off neither sends nor seems alive.
class CutOffNodesTest {

    @TempDir
    private Path directory;

    /// peer1 joins at 1.1 s, asks every 13 s, and waits 10 s for each reply.
    @ParameterizedTest
    @CsvSource({"3, 50.1", "2, 37.1"})
    void aNeighbourThatNeverAnsweredIsReportedAfterItsMisses(int misses, double seconds) {
        PrintedRun run = PrintedRun.of(
                directory, 1, "run gossip-lab --nodes 3 --partition peer3@10s --until 60s --misses " + misses);

        assertEquals(
                "peer1 | peer3 | " + misses,
                run.rows("/deathReports", "reporter", "dead", "misses").getFirst());
        assertEquals(seconds, run.number("/deathReports/0/at") / 1e9, 0.2);
    }

    /// The dialect json has no request for a link, so only the newcomer peer3 knows that it has a neighbour.
    @ParameterizedTest
    @CsvSource({"json, peer1", "framed-json, peer3"})
    void aKeptConnectionThatHangsSparesNoNeighbour(String dialect, String dead) {
        PrintedRun run = PrintedRun.of(
                directory,
                1,
                "run gossip-lab --nodes 3 --partition peer3@10s --until 60s --set nodes.seed.params.dialect=" + dialect
                        + " --set nodes.peer.params.dialect=" + dialect);

        assertTrue(run.rows("/deathReports", "dead", "misses").contains(dead + " | 3"));
    }

    /// The server's uplink needs 13.4 s for each copy.
    @Test
    void aServerLosesTheTimeOfTheCut() {
        PrintedRun run = PrintedRun.of(
                directory,
                0,
                "run torrent-server-against-peers --nodes peer=1 --nodes client=3 --partition server@5s+8s");

        assertTrue(run.metric("distribution.time") >= 3 * 13.42 + 8, () -> run.metric("distribution.time") + " s");
    }

    /// Ten writes of 0.8 s each are queued at 1 s, so the last one would arrive at 9 s.
    @Tag("proof")
    @Test
    void theQueueOfAProgramWaitsForTheEndOfTheCut() throws IOException {
        ScriptedNodes.assumePython();
        String program = """
                if n == 1:
                    connection = socket.create_server(('', 5000)).accept()[0]
                    print('got', len(connection.makefile('rb').read(100000)))
                else:
                    nap(1)
                    connection = socket.create_connection(('p1', 5000))
                    for i in range(10):
                        connection.sendall(b'x' * 10000)
                """;

        RunResult run = new ScriptedNodes(directory)
                .run(
                        program,
                        "count: 2, up: {rate: 100kbit/s, queue: 1h}",
                        "network: {tcp: simple}, faults: [{at: 3s, for: 10s, cut: {from: p2, to: p1}}], expect: [{eventually: {prints: got 100000}}]");

        ScriptedNodes.assertOutcome(Status.PASS, run);
        assertTrue(run.verdicts().getFirst().worstCase().orElseThrow().toSeconds() >= 13);
    }
}
