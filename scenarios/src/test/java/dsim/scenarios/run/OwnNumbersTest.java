package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/// The scenarios and studies of the labs work with other numbers than the manual's.
class OwnNumbersTest {

    @TempDir
    private Path directory = Path.of("");

    private JsonNode report(String command) {
        Shell.Said said = Shell.in(directory)
                .run(Splitter.on(' ').splitToList(command + " --json").toArray(String[]::new));
        assertFalse(said.out().isEmpty(), said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private JsonNode run(String scenario, String changes) {
        return report("run " + scenario + " --set " + changes.replace(" ", " --set "));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        uppercase-datagram-lost        | network.latency=300ms nodes.lucky.count=3 nodes.unlucky.count=2
        gcd-greetings                  | nodes.m.count=6 nodes.late.params.answers-after=1s
        bully-smallest-wins            | nodes.student.count=30 nodes.student.identity.days=1..5
        bully-smallest-wins            | nodes.student.count=3 network.latency=200ms
        gcd-birthday-election          | nodes.student.count=14 nodes.student.identity.days=1..3
        arbitrage-bellman-ford         | nodes.feed.params.script=never
        arbitrage-three-step-loops     | nodes.d.count=1 network.loss=30% nodes.feed.params.cycle=4
        chord-join-and-query           | nodes.n.count=30
        chord-join-and-query           | nodes.n.count=4
        chord-paper-ring               | nodes.n.count=4 nodes.n.params.ids=[3,17,40,60] workload[0].key=9 network.latency=200ms
        chord-paper-ring               | nodes.n.count=3 nodes.n.params.bits=3 nodes.n.params.ids=[0,1,3] workload[0].key=6
        bitcoin-tampered-block         | nodes.p.count=8 network.latency=1s
        gossip-classroom               | nodes.peer.count=3 faults[0].crash=peer2
        gossip-classroom               | nodes.peer.count=5 nodes.seed.count=5 network.latency=300ms
        gossip-classroom               | nodes.peer.count=14 nodes.peer.start.every=9s
        gossip-classroom               | nodes.peer.count=20 nodes.peer.start.every=7s
        berkeley-four-production-lines | nodes.kmc.clock.offset=3h nodes.mit.clock.offset=-17min network.latency=5ms..200ms
        torrent-server-against-peers   | nodes.client.count=24 nodes.peer.count=3
        torrent-server-against-peers   | nodes.server.up.rate=1Mbit/s nodes.peer.count=4 nodes.peer.down.rate=300kbit/s
        """)
    @Tag("proof")
    void aChangedLabPassesChecks(String scenario, String changes) {
        JsonNode report = run(scenario, changes);

        assertEquals(
                "pass", report.get("verdict").asString(), report.get("answer").toString());
        assertFalse(report.get("checks").isEmpty());
    }

    /// The server needs 20 × 429.5 s, which is more than the scenario's two hours. The user's own limit stays.
    @ParameterizedTest
    @CsvSource({"'', pass", "--set stop.done-between=300s..2h, fail"})
    @Tag("proof")
    void theTimeLimitFollowsTheSizeOfTheFile(String limit, String verdict) {
        JsonNode report = report(("run torrent --size 512MiB --piece 512KiB --nodes peer=1"
                        + " --set nodes.peer.params.block=512KiB " + limit)
                .strip());

        assertEquals(verdict, report.get("verdict").asString());
    }

    /// The usual limit of a message is 1 MiB, and a piece has a header of 13 bytes. The server sends two copies at 10
    /// Mbit/s. Then at most one piece has to pass the client's link of 20 Mbit/s, and the latencies add less than 0.2
    /// s.
    @ParameterizedTest
    @CsvSource({"1048563, 3145728", "1048564, 3145728", "1048576, 1048576", "1500000, 4000001", "16777216, 16777217"})
    void theServerSendsPiecesOfAnySize(long piece, long size) {
        JsonNode report =
                report("run torrent --nodes client=2 --nodes peer=1 --piece " + piece + "B --size " + size + "B");

        assertEquals("pass", report.get("verdict").asString());
        double afterSending = report.at("/metrics/distribution.time").asDouble() - 2 * 8 * size / 1e7;
        assertTrue(0 < afterSending && afterSending < 8 * piece / 2e7 + 0.2, afterSending + " s");
    }

    /// Both runs are too long to keep their messages. Only a missed deadline is worth a repetition that finds them.
    @ParameterizedTest
    @CsvSource({"400s, false", "399s, true"})
    @Tag("proof")
    void aRunThatOnlyLackedTimeHasAnEmptyStory(String deadline, boolean hasMessages) {
        JsonNode report = report("run torrent --size 128MiB --set stop.done-between=100s..400s"
                + " --set expect=[{\"eventually\":\"peers-complete\",\"within\":\"" + deadline + "\"},"
                + "{\"finally\":\"clients-complete\"}]");

        assertEquals("fail", report.get("verdict").asString());
        assertEquals(hasMessages, !report.required("story").isEmpty());
    }

    /// The limit is 8 h for each GiB, rounded up, and at least 2 h. An added fault adds its own time.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --size 1GiB                  | --size 4MiB                | 7200
        --size 1GiB                  | --size 512MiB              | 14400
        --size 4MiB                  | --size 1GiB                | 28800
        --size 1GiB --crash peer1@2s | --size 4MiB                | 7202
        --crash peer1@2s             | --size 1GiB                | 28802
        --size 1GiB                  | --size 4MiB --crash peer1@2s | 7202
        --size 1GiB --set stop.done-between=300s..8h | --size 4MiB | 28800
        """)
    @Tag("proof")
    void aSavedRunGetsTheTimeLimitOfItsNewSize(String saved, String change, long seconds) {
        report("run torrent --nodes peer=2 --nodes client=1 --until 3s --out saved " + saved);

        report("run saved --out changed " + change);

        String definition = JsonMapper.shared()
                .readTree(directory.resolve("changed/run.json"))
                .path("definition")
                .asString();
        String limit = definition.replaceFirst("(?s).*done-between: \\S*\\.\\.(\\w+).*", "$1");
        assertEquals(Duration.ofSeconds(seconds), ValueTypes.DURATION.parse(limit));
    }

    @Test
    void aSavedRunOfACopyOfTheLabKeepsItsOwnTimeLimit() throws IOException {
        String lab = Shell.in(directory)
                .run("export", "torrent", "--format", "scenario")
                .out();
        Files.writeString(
                directory.resolve("own.yaml"),
                "scenario: torrent-server-against-peers\n" + lab.replace("300s..2h", "1s..2s"));
        report("run own.yaml --nodes peer=2 --nodes client=1 --out saved");

        assertEquals(
                2_000_000_000L,
                report("run saved --size 4MiB").required("virtualNanos").asLong());
    }

    /// The server needs 24 × 13.4 s = 322 s.
    @ParameterizedTest
    @CsvSource({"done-between=100s..1h, 400, pass", "done-between=100s..250s, 250, fail", "at=100s, 100, fail"})
    void aRunGoesOnUntilItIsDoneOrOutOfTime(String stop, long seconds, String verdict) {
        JsonNode report = run("torrent-server-against-peers", "nodes.client.count=24 nodes.peer.count=2 stop." + stop);

        assertEquals(verdict, report.get("verdict").asString());
        assertEquals(seconds * 1_000_000_000, report.get("virtualNanos").asLong());
        assertEquals(seconds == 250, report.get("answer").toString().contains("stop.done-between=100s..10h"));
    }

    /// 20 copies of 15 Gbit take 10,000 s at 30 Mbit/s, and 8,333 s at 30 + 20 × 0.3 Mbit/s.
    @Test
    void theStudyOfDistributionTakesTheNumbersOfAnExercise() {
        JsonNode runs = report("measure distribution --sizes 20 --runs 1 --file-size 1875MB --server-up 30Mbit/s"
                        + " --peer-up 300kbit/s --peer-down 2Mbit/s")
                .get("runs");

        assertEquals(10_000, runs.get(0).get("boundSeconds").asDouble(), 1);
        assertEquals(10_000, runs.get(0).get("seconds").asDouble(), 200);
        assertEquals(8333, runs.get(1).get("boundSeconds").asDouble(), 1);
        assertTrue(runs.get(1).get("seconds").asDouble() > 8333);
    }

    @Test
    void theClientGreetsAllMembersOfALargerGroup() {
        assertTrue(
                run("gcd-greetings", "nodes.m.count=6").get("answer").toString().contains("6 answers"));
    }

    @Test
    void aFasterUplinkPointsToTheLimitThatKeepsItIdle() {
        assertTrue(run("torrent-server-against-peers", "nodes.peer.count=2 nodes.peer.up.rate=4Mbit/s")
                .get("answer")
                .toString()
                .contains("nodes.peer.params.upload-limit"));
    }
}
