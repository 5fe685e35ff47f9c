package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The numbers of the labs on Cristian's algorithm and the Berkeley algorithm, each worked out from the protocol.
class ClockLabNumbersTest {

    @TempDir
    private Path directory;

    /// The phone's messages take 100 ms up and 20 ms down. It is connected at 120 ms, the server reads its clock at 220
    /// ms, and the answer arrives at 240 ms. The error is (100 − 20)/2 ms. The laptop has 400 ms each way, and so no
    /// error.
    @Test
    void cristianErrsByHalfOfTheAsymmetry() {
        String[] working = {
            "phone 00:00:00.220 120 ms 60 ms 00:00:00.280 ± 60 ms",
            "laptop 00:00:01.200 800 ms 400 ms 00:00:01.600 ± 400 ms",
            "phone is off by +40 ms"
        };
        WorkedExample.of(
                        directory,
                        "cristian-lab",
                        "network={latency: 400ms, links: [{from: phone, to: server, latency: 100ms}, {from: server, to: phone, latency: 20ms}]}")
                .hasVerdict("pass")
                .sends(Map.of("TimeRequest", 16, "TimeReply", 16))
                .has("/metrics/messages.dropped", 0)
                .has("/estimates/0/roundTrip", 0.12)
                .has("/metrics/clock.error", 20)
                .has("/metrics/clock.offset", 40)
                .has("/metrics/clock.skew", 40)
                .has("/metrics/clock.bound", 1200)
                .prints(working)
                .printsWith("--details", working)
                .printsWith("--details", "phone +120 s -119.96 s +40 ms 180 ms", "laptop -45 s +45 s 0 s 1.2 s");
    }

    /// The round trips take 70, 20 and 50 ms. The second request arrives at 80 ms, and no message is faster than 4 ms.
    @Test
    void cristianUsesTheShortestRoundTrip() throws IOException {
        WorkedExample.ofText(directory, """
        stop: {at: 2s}
        network: {latency: 10ms}
        nodes:
          server: {run: time-server, params: {offset: 1s}}
          c: {run: cristian, clock: {offset: 3s}, params: {tries: 3, min-delay: 4ms}}
        faults:
          - {delay: {message: "server->c TimeReply#1", by: 50ms}}
          - {delay: {message: "server->c TimeReply#3", by: 30ms}}
        """)
                .has("/metrics/clock.error", 0)
                .prints("c 00:00:01.080 20 ms 10 ms 00:00:01.090 ± 6 ms", "c is off by +1 s")
                .printsWith("--details", "c +3 s -2 s +1 s 6 ms");
    }

    /// The round trip takes 20 ms. Either the first attempt of each device is accurate enough, or none of its eight
    /// attempts.
    @ParameterizedTest
    @CsvSource({"10ms, 1", "9ms, 8"})
    void theAccuracyLimitsHalfOfTheRoundTrip(String accuracy, int attempts) {
        WorkedExample.of(
                        directory,
                        "cristian-lab",
                        "network.latency=10ms",
                        "stop={at: 5s}",
                        "nodes.phone.params.accuracy=" + accuracy,
                        "nodes.laptop.params.accuracy=" + accuracy)
                .sends(Map.of("TimeRequest", 2 * attempts));
    }

    /// The server answers at once, but the client notices its connection only after a pause, as on a busy machine.
    @Test
    @Tag("proof")
    void theBoundHoldsIfTheServerSpeaksFirst() throws IOException {
        Files.writeString(directory.resolve("server.py"), """
        import datetime, socket
        door = socket.create_server(("", 8011))
        while True:
            with door.accept()[0] as client:
                client.send(datetime.datetime.now().isoformat(" ", "microseconds").encode())
        """);
        JsonNode metrics = WorkedExample.ofText(directory, """
        stop: {at: 5s}
        network: {latency: 10ms}
        nodes:
          server: {python: server.py}
          c: {run: cristian, start: {at: 1s}, params: {dialect: text}}
        faults: [{at: 1005ms, for: 1s, pause: c}]
        """)
                .has("/metrics/clock.offset", 2005 - 1030, 5)
                .json()
                .get("metrics");
        assertTrue(metrics.at("/clock.bound/c").asDouble()
                >= -metrics.at("/clock.offset/c").asDouble());
    }

    /// A report takes 10 ms, so the average is (24.99 − 40.01 + 59.99 + 4.99 + 0)/5 = 9.992 s. The slaves end 10 ms
    /// behind the master, which sees them 20 ms behind. So each of the three further rounds moves all clocks back by 4
    /// × 20/5 = 16 ms.
    @Test
    void berkeleyMovesEachClockToTheAverage() {
        String[] working = {
            "master 0 s +9.992 s +9.992 s +9.944 s kmc +24.99 s -14.998 s -15.018 s +9.934 s mit -40.01 s +50.002 s +49.982 s +9.934 s",
            "tapmi +59.99 s -49.998 s -50.018 s +9.934 s sols +4.99 s +5.002 s +4.982 s +9.934 s",
            "at 2.5 s, the average of the 5 differences is +9.992 s",
            "within 10 ms, and are on average 9.936 s ahead"
        };
        WorkedExample.of(directory, "berkeley-lab")
                .hasVerdict("pass")
                .sends(Map.of("ClockReport", 16, "SetTo", 16))
                .has("/metrics/messages.dropped", 0)
                .has("/round/2/difference", -40.01)
                .has("/round/2/correction", 50.002)
                .has("/metrics/clock.offset", 9944)
                .has("/metrics/clock.skew", 16)
                .prints(working)
                .printsWith("--details", working)
                .printsWith(
                        "--narrate",
                        "mit is 40.01000 s behind",
                        "+9.99200 s, the average",
                        "kmc corrects its clock by −15.01800 s");
    }

    /// The master reads the offset 50 ms too low, and meets the slave halfway at 7.5 s. The next report crosses that
    /// correction.
    @ParameterizedTest
    @CsvSource({"-40000, 2380", "40000, 2380", "-40000, 2440", "700, 2440", "-700, 2380"})
    void aReportThatCrossesItsCorrectionCountsOnce(int offsetMillis, int startMillis) throws IOException {
        twoClocks("nodes.slave.clock.offset=" + offsetMillis + "ms", "nodes.slave.start.at=" + startMillis + "ms")
                .hasVerdict("pass")
                .has("/metrics/clock.offset/master", (offsetMillis - 50) / 2.0);
    }

    /// The slave seems 40 s ahead, so both clocks move by 20 s. In short rounds, answers are under way when the
    /// correction leaves.
    @ParameterizedTest
    @CsvSource({"2s", "150ms", "30ms"})
    void anAnswerThatCrossesItsCorrectionCountsOnce(String round) throws IOException {
        twoClocks(
                        "nodes.master.params={dialect: ask, every: " + round + "}",
                        "nodes.slave.params.dialect=ask",
                        "nodes.slave.clock.offset=40s",
                        "stop.at=4s")
                .hasVerdict("pass")
                .has("/metrics/clock.offset/master", 20_000)
                .has("/metrics/clock.offset/slave", 20_000);
    }

    /// Stored runs replay with this parameter. The slave seems 8 s ahead, and its three reports move the master by 4, 2
    /// and 1 s.
    @Test
    void anEarlierMasterCountsEveryReport() throws IOException {
        twoClocks(
                        "nodes.slave.clock.offset=8050ms",
                        "nodes.slave.params.adjust=none",
                        "nodes.master.params.count-once=false")
                .has("/metrics/clock.offset/master", 7000);
    }

    /// The slave seems 8 s ahead. The master moves by 4 s, discards one report, and moves by 2 s.
    @Test
    void aSlaveThatIgnoresItsCorrectionStillCounts() throws IOException {
        twoClocks("nodes.slave.clock.offset=8050ms", "nodes.slave.params.adjust=none")
                .hasVerdict("fail")
                .has("/metrics/clock.offset/master", 6000)
                .prints("slave is 2.05 s ahead");
    }

    /// A report cannot take longer than the whole run, which is far shorter than the offset.
    @Test
    @Tag("proof")
    void aLiveRunHasTheOffsetsAndShowsItsRound() throws IOException {
        Files.writeString(directory.resolve("live.yaml"), """
        stop: {at: 10min}
        nodes:
          master: {run: berkeley-master, params: {every: 200ms}}
          slave: {run: berkeley-slave, clock: {offset: -100h}}
        """);
        Shell shell = Shell.in(directory);
        shell.runUntil("slave corrects", "live", "run", "live.yaml", "--as-planned", "--record", "live.rec")
                .assertSays(0, "difference to master");

        Shell.Said replay = shell.run("replay", "live.rec", "--json");
        replay.assertSays(0);
        JsonNode slave = new ObjectMapper().readTree(replay.out()).at("/round/1");
        assertEquals("slave", slave.get("clock").asString());
        assertEquals(-360_000, slave.get("difference").asDouble(), 600);
        assertEquals(180_000, slave.get("correction").asDouble(), 600);
    }

    private WorkedExample twoClocks(String... settings) throws IOException {
        return WorkedExample.ofText(directory, """
        stop: {at: 14s}
        network: {latency: 50ms}
        nodes: {master: {run: berkeley-master}, slave: {run: berkeley-slave}}
        expect: [{finally: clocks-agree}]
        """, settings);
    }

    @Test
    @Tag("proof")
    void programsHaveTheNamesOfTheirNodes() throws IOException {
        Files.writeString(directory.resolve("slave.py"), """
        import datetime, socket
        with socket.create_connection(("localhost", 8080)) as master:
            master.send(datetime.datetime.now().isoformat(" ", "microseconds").encode())
            while master.recv(99):
                pass
        """);
        WorkedExample run = twoClocks(
                        "nodes.walnut={python: slave.py, clock: {offset: 12s}}",
                        "nodes.hazel={python: slave.py, clock: {offset: 31s}}")
                .has("/round/2/difference", 11.95, 0.002)
                .has("/round/3/difference", 30.95, 0.002)
                .printsWith("--narrate", "master sees that hazel is 30.9");
        assertEquals(
                List.of("master", "slave", "walnut", "hazel"),
                run.json().get("round").findValuesAsString("clock"));
        assertEquals("[\"walnut\",\"hazel\"]", run.json().get("notJudged").toString());
        run.prints("Not tested: walnut, hazel");
        assertFalse(
                twoClocks("nodes.walnut={python: slave.py}", "expect=[]").json().has("notJudged"));
    }

    /// A restarted phone is 120 s ahead again, so the answer may give only the difference at the end.
    @Test
    void theAnswerClaimsNoLargestSkewAcrossARestart() {
        PrintedRun run = PrintedRun.of(directory, 0, "run cristian-lab --latency 10ms --crash phone@4s+1s");

        assertEquals("0", PrintedRun.numbersIn(run.sentence("apart")));
    }
}
