package dsim.scenarios.catalogue;

import static dsim.scenarios.catalogue.PrintedRun.numbersIn;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import dsim.scenarios.model.Scenario;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.json.JsonMapper;

/// The numbers of the file distribution lab, worked out by hand. A file of 1 MB has 8 Mbit, so it takes 8 s at 1
/// Mbit/s.
class DistributionNumbersTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void writeScenarios() throws IOException {
        Files.writeString(directory.resolve("server.yaml"), """
                stop: {at: 10min}
                network: {latency: 1ms, tcp: simple}
                nodes:
                  server: {run: file-transfer, up: {rate: 1Mbit/s, queue: 1h}, params: &file {size: 1MB, piece: 250kB, pipeline: 4}}
                  client: {run: file-transfer, count: 2, start: {at: 4s, every: 2s}, params: *file}
                expect: [{always: clients-within-bandwidth}, {finally: running-clients-complete}]
                """);
        Files.writeString(directory.resolve("swarm.yaml"), """
                stop: {at: 1min}
                network: {latency: 1ms, tcp: simple}
                nodes:
                  tracker: {run: torrent-tracker}
                  seed: {run: torrent-peer, up: {rate: 1Mbit/s, queue: 1h}, params: {seed: true, size: 1MB}}
                  peer: {run: torrent-peer, start: {at: 2s}, up: {rate: 250kbit/s, queue: 1h}, params: {size: 1MB}}
                expect: [{always: peers-within-bandwidth}, {finally: running-peers-complete}]
                """);
    }

    /// client1 is served from 4 s to 12 s. client2 asks at 6 s, and is served until 20 s. So the uplink is busy for 16
    /// of 20 s.
    @Test
    void theServerAndItsClientsShareATransportSoThatNoByteIsEncoded() {
        Scenario lab =
                Scenario.parse("{stop: {at: 1s}, nodes: {server: {run: file-transfer}, client: {run: file-transfer}}}");

        assertSame(
                lab.groups().get(0).program().transport(),
                lab.groups().get(1).program().transport());
    }

    @Test
    void aServerSendsOneCopyAfterTheOther() {
        PrintedRun run = PrintedRun.of(directory, 0, "run server.yaml");

        assertEquals("2 2 11.0 14.0", numbersIn(run.sentence("group client")));
        assertEquals(List.of("server | 1 | 1", "client | 2 | 2"), run.rows("/clients", "group", "nodes", "complete"));
        assertEquals(11, run.number("/clients/1/meanTime"), 0.02);
        assertEquals(14, run.number("/clients/1/longestTime"), 0.02);
        assertEquals(2, run.number("/clients/0/sent"));
        assertEquals(0, run.number("/clients/1/sent"));
        assertEquals(80, run.number("/clients/0/uplinkUse"), 0.1);
        assertEquals(11, run.metric("download.time"), 0.02);
        assertEquals(20, run.metric("distribution.time"), 0.02);
        assertEquals(2, run.metric("downloads.completed"));
        assertEquals("16.0 2", numbersIn(run.json().get("theory").toString()));
        assertEquals(Map.of("Request", 8, "Piece", 8), run.messages());
        assertEquals(0, run.metric("messages.dropped"));
    }

    /// The handshake takes one round trip of 1 s. Each of four pieces takes 2 s, and a round trip unless it was
    /// requested ahead.
    @ParameterizedTest
    @CsvSource({"1, 13", "2, 10"})
    void requestsAheadHideTheLatency(int pipeline, double seconds) {
        PrintedRun run = PrintedRun.of(
                directory,
                0,
                "run server.yaml",
                "nodes.client.count=1",
                "network.latency=500ms",
                "nodes.client.params.pipeline=" + pipeline);

        assertEquals(seconds, run.metric("download.time"), 0.02);
    }

    /// client1 joins at 4 s, and has the file at 12 s. If it is down from 5 s to 35 s, it has the file at 43 s.
    @ParameterizedTest
    @CsvSource({"5s, 39, 43", "13s, 8, 12"})
    void aRestartDoesNotResetTheStopwatch(String crash, double seconds, double end) {
        PrintedRun run = PrintedRun.of(
                directory,
                0,
                "run server.yaml",
                "nodes.client.count=1",
                "faults=[{at: " + crash + ", for: 30s, crash: client1}]");

        assertEquals(seconds, run.number("/clients/1/meanTime"), 0.02);
        assertEquals(seconds, run.metric("download.time"), 0.02);
        assertEquals(end, run.metric("distribution.time"), 0.02);
    }

    /// The file has 62 blocks of up to 16,384 bytes, which travel from 2 s to 10 s. A later restart changes none of
    /// these numbers.
    @ParameterizedTest
    @CsvSource({"'[]'", "'[{at: 30s, for: 1s, crash: [seed, peer]}]'"})
    void aSeedSendsEachBlockOnce(String faults) {
        PrintedRun run = PrintedRun.of(directory, 0, "run swarm.yaml", "faults=" + faults);

        // The announcement, the handshakes and the headers add less than 0.1 s.
        assertEquals(8.05, run.number("/peers/1/meanTime"), 0.05);
        assertEquals(10.05, run.metric("distribution.time"), 0.05);
        assertEquals(1, run.number("/peers/0/sent"));
        assertEquals(80, run.number("/peers/0/uplinkUse"), 0.8);
        assertEquals(62, run.messages().get("Request"));
        assertEquals(62, run.messages().get("Piece"));
    }

    /// Four copies have 32 Mbit. All uplinks together carry 1 + 4 × 0.25 = 2 Mbit/s. A downlink of 0.4 Mbit/s needs 20
    /// s for one copy.
    @ParameterizedTest
    @CsvSource({"1Gbit/s, 16.0 4 32.0", "400kbit/s, 20.0 4 32.0"})
    void peersAddTheirUplinks(String down, String bounds) {
        PrintedRun run = PrintedRun.of(
                directory,
                0,
                "run swarm.yaml",
                "nodes.peer.count=4",
                "nodes.peer.params.end-game=false",
                "nodes.peer.down={rate: " + down + ", queue: 1h}");

        assertEquals(bounds, numbersIn(run.json().get("theory").toString()));
        assertEquals(4, run.number("/peers/0/sent") + 4 * run.number("/peers/1/sent"), 1e-6);
    }

    @ParameterizedTest
    @CsvSource({"60s, 1", "200s, 0"})
    void aRestartedClientNeedsTheFileAtTheEnd(String serverCrash, int exitCode) {
        PrintedRun run = PrintedRun.of(
                directory,
                exitCode,
                "run torrent-server-against-peers",
                "nodes.peer.count=1",
                "nodes.client.count=2",
                "faults=[{at: 10s, for: 60s, crash: client1}, {at: " + serverCrash + ", crash: server}]");

        assertEquals(2 - exitCode, run.number("/clients/1/complete"));
    }

    /// The seed starts later, so it is the seed that opens the connection.
    @Test
    void aLiveSeedIsCreditedWithItsUpload() throws IOException {
        Files.writeString(directory.resolve("live.yaml"), """
                stop: {at: 10min}
                nodes:
                  tracker: {run: torrent-tracker}
                  peer: {run: torrent-peer, start: 10ms, params: {size: 100kB}}
                  seed: {run: torrent-peer, start: 500ms, params: {seed: true, size: 100kB}}
                """);

        assertEquals(0.1, liveUntilComplete().number("/peers/1/sent"), 1e-9);
    }

    /// A piece is larger than any block of BitTorrent. Reads and writes of the storage are no messages.
    @Test
    void theServerSendsTheSameMessagesOnRealSockets() throws IOException {
        Files.writeString(directory.resolve("live.yaml"), """
                stop: {at: 10min}
                nodes:
                  server: {run: file-transfer, params: &file {size: 3MB, piece: 2MB}}
                  client: {run: file-transfer, params: *file}
                expect: [{finally: clients-complete}]
                """);
        PrintedRun run = liveUntilComplete();

        assertEquals(Map.of("Request", 2, "Piece", 2), run.messages());
        assertEquals(4, run.metric("messages.delivered"));
        assertEquals(List.of("server | 1", "client | 1"), run.rows("/clients", "group", "complete"));
        assertEquals(3, run.number("/clients/0/sent"));
    }

    private PrintedRun liveUntilComplete() {
        try (Running live = Shell.in(directory).start("live", "run", "live.yaml", "--record", "live.rec", "--json")) {
            live.records(directory.resolve("live.rec"), "observes Completed");
            return new PrintedRun(JsonMapper.shared().readTree(live.stop().out()));
        }
    }
}
