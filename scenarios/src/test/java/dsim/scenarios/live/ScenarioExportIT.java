package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableMap;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The oracle of each exported scenario is the live run that it models.
@Tag("proof")
class ScenarioExportIT {

    @TempDir
    Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" ", -1));
    }

    private Running start(String line) {
        return Shell.in(directory).start(line.split(" ", -1));
    }

    private JsonNode json(String line) {
        return JsonMapper.shared().readTree(dsim(line + " --json").out());
    }

    /// What a pattern captures in a text, without immediate repetitions.
    private static List<String> found(String pattern, String text) {
        List<String> all = new ArrayList<>();
        Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .forEach(each -> {
                    if (all.isEmpty() || !all.getLast().equals(each)) {
                        all.add(each);
                    }
                });
        return all;
    }

    /// A follower waits for --answer-within before it probes, so this timeout cannot be minutes.
    @Test
    void modelsAGroupWhoseLeaderIsKilled() throws IOException {
        try (Running gcd = start("serve gcd --port 0")) {
            String member = "live bully 127.0.0.1:" + gcd.port()
                    + " --answer-within 10s --coordinator-within 20s --probe-after 100ms --order largest --identity ";
            try (Program leader = Program.dsim(directory, (member + "300,3000000").split(" ", -1))) {
                leader.prints("new coordinator");
                try (Running recorded = start(member + "20,1234567 --record group.rec")) {
                    recorded.prints("follows 300/3000000");
                    leader.kill();
                    recorded.prints("p1 is the new coordinator");
                }
            }
        }

        dsim("export group.rec --format scenario --out model.yaml").assertSays(0);

        Shell.Said run = dsim("run model.yaml --narrate");
        run.assertSays(0, "registers other1 as 300/3000000", "p1 follows other1", "other1 crashes");
        assertEquals(List.of("other1", "p1"), found("(\\S+) is the new coordinator", run.out()));
        dsim("replay group.rec").assertSays(0, "Leader at the end", "received");
        assertEquals(
                json("run model.yaml").required("digest"), json("run group.rec").required("digest"));
        dsim("hunt group.rec --seeds 1..10").assertSays(0);
    }

    @Test
    void modelsAFeedWithTheSameCycles() throws IOException {
        Files.writeString(directory.resolve("q.csv"), "EUR,USD,1.1\nGBP,USD,1.25\nEUR,GBP,0.9\n0.3,EUR,GBP,0.88\n");
        try (Running feed = start("serve pricefeed --port 0 --script q.csv");
                Running detector = start("live arbitrage 127.0.0.1:" + feed.port()
                        + " --tolerance 1e-6 --max-age 1h --silence-after 5min --record feed.rec")) {
            detector.prints("reports the end").records(directory.resolve("feed.rec"), "CycleEnded");
            assertFalse(json("replay feed.rec").path("opportunities").isEmpty());
        }

        dsim("export feed.rec --format scenario --out model.yaml").assertSays(0);

        assertEquals(
                List.of("USD → EUR → GBP → USD"),
                found("finds (.*), factor", dsim("run model.yaml --narrate").out()));
    }

    @Test
    void leavesOutChecksThatWaitForAFault() {
        JsonNode live = json("live run bully-leader-crash --as-planned=false --for 10ms --record run.rec");

        assertTrue(live.get("unchecked").asString().contains("after: crash"), live.toString());
        dsim("export run.rec --format scenario --out model.yaml").assertSays(0);
        dsim("check model.yaml").assertSays(0);
    }

    @Test
    void refusesWithTheReason() {
        dsim("serve gcd --port 0 --for 50ms --record gcd.rec");

        dsim("export gcd.rec --format scenario").assertSays(2, "no model", "'gcd'");
        dsim("export bully-leader-crash --format scenario --out mine.yaml").assertSays(0);
        dsim("export mine.yaml --format scenario").assertSays(2, "not a record");
    }

    /// The feed is a bare socket.
    @Test
    void takesNoWaitForAPublicationAsALatency() throws IOException {
        try (DatagramSocket feed = new DatagramSocket(0, InetAddress.getLoopbackAddress());
                Running detector = start("live arbitrage 127.0.0.1:" + feed.getLocalPort()
                        + " --max-age 1h --silence-after 5min --record feed.rec")) {
            DatagramPacket request = new DatagramPacket(new byte[64], 64);
            feed.setSoTimeout(300_000);
            feed.receive(request);
            int port = ByteBuffer.wrap(request.getData()).getChar(4);
            ByteBuffer quotes = ByteBuffer.allocate(96);
            ImmutableMap.of("EURUSD", 1.1, "GBPUSD", 1.25, "EURGBP", 0.9)
                    .forEach((pair, price) -> quotes.order(ByteOrder.BIG_ENDIAN)
                            .putLong(1_930_348_800_000_000L)
                            .put(pair.getBytes(StandardCharsets.US_ASCII))
                            .order(ByteOrder.LITTLE_ENDIAN)
                            .putDouble(price)
                            .put(new byte[10]));
            feed.send(new DatagramPacket(quotes.array(), 96, request.getAddress(), port));
            detector.prints("finds").records(directory.resolve("feed.rec"), "CycleFound");
        }

        dsim("export feed.rec --format scenario").assertSays(0, "network: {preset: lan}");
    }

    /// The leader is a Python program that answers ELECTION and ignores PROBE, as the course's node does.
    @Test
    void keepsALeaderThatIgnoresProbes() throws IOException {
        try (Running gcd = start("serve gcd --port 0 --dialect f19");
                Program leader = Program.python(directory, "leader_without_probes.py", String.valueOf(gcd.port()))) {
            leader.prints("joined");
            try (Running recorded = start("live bully 127.0.0.1:" + gcd.port()
                    + " --dialect f19 --identity 20,1234567 --answer-within 3s --probe-after 100ms --record g.rec")) {
                recorded.records(directory.resolve("g.rec"), "LeaderLost");
                leader.prints("election 2");
            }
        }

        Shell.Said model = dsim("export g.rec --format scenario");

        model.assertSays(0, "days: 300");
        assertFalse(model.out().contains("crash:"), model.out());
    }
}
