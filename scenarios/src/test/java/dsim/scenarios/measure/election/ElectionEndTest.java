package dsim.scenarios.measure.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.Iterables;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.PythonLab;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The laws for the end of a count, over generated elections.
class ElectionEndTest {
    private static final int CASES = 60;
    private static final String GCD = "g: {run: gcd}, p: {run: gcd-bully, count: SIZE, params: {gcd: g}}";
    private static final String[] GROUPS = {
        GCD,
        "p: {run: bully, count: SIZE, params: {initial-leader: highest}}",
        "p: {run: ring, count: SIZE, params: {initial-leader: highest, probe-every: 1s}}",
        "p: {run: ring, count: SIZE, start: {every: 370ms}, params: {initial-leader: highest, probe-every: 3s, answer-within: 2s}}"
    };

    /// The survivors elect in three waves, with quiet seconds in between. They send no probes, and so raise no false
    /// alarms.
    private static final String WAVES = """
            me, size, transport = int(sys.argv[1]), int(sys.argv[2]), sys.argv[3]
            is_tcp = transport in ("tcp", "unread")
            s = socket.socket(type=socket.SOCK_STREAM if is_tcp else socket.SOCK_DGRAM)
            s.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            s.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
            s.bind(("", 6000 if transport == "broadcast" else 6000 + me))
            def send(to: int, message: bytes) -> None:
                try:
                    if is_tcp:
                        with socket.create_connection(("localhost", 6000 + to), 1.5) as connection:
                            connection.sendall(message)
                    else:
                        s.sendto(message, ("255.255.255.255", 6000) if transport == "broadcast" else ("localhost", 6000 + to))
                except OSError:
                    pass
            def serve() -> None:
                while transport == "tcp":
                    try:
                        with s.accept()[0] as connection:
                            connection.settimeout(1)
                            if connection.recv(99) == b"ELECTION":
                                connection.sendall(b"OK")
                    except OSError:
                        pass
            if is_tcp:
                s.listen(2)
            threading.Thread(target=serve, daemon=True).start()
            print("Leader is", size)
            time.sleep(10.5)
            for wave in range(3):
                for to in range(me + 1, size + 2):
                    send(to, b"ELECTION")
                print("Leader is", size - 1)
                time.sleep(3)
            if transport != "exit":
                threading.Event().wait()
            """;

    @Test
    @Tag("proof")
    void givesTheSameFinishedCountWithTenTimesTheTime() {
        int finished = 0;
        Random random = new Random(1);
        for (int i = 0; i < CASES; i++) {
            String further = oneOf(
                    random,
                    "crash: p1",
                    "crash: p1, for: 1s",
                    "pause: p2, for: 2s",
                    "power-loss: p2",
                    "partition: [[p1], [p2, p3]], for: 3s");
            String yaml = election(random, oneOf(random, "0%", "1%", "10%"))
                    + "faults: [{at: 10s, crash: leader, for: DOWN}, {at: " + (10_001 + random.nextInt(4000)) + "ms, "
                    + further + "}]\n";

            ElectionCount brief = count(yaml.replace("DOWN", "3s") + "stop: {at: 17s}");
            ElectionCount longer = count(yaml.replace("DOWN", "30s") + "stop: {at: 170s}");

            if (brief.hasLeaderCrashed() && brief.isFinished()) {
                finished++;
                assertEquals(brief.counted(), longer.counted(), yaml);
                assertTrue(longer.isFinished(), yaml);
            }
        }
        assertTrue(finished > CASES * 0.8, finished + " finished");
    }

    @Test
    @Tag("proof")
    void countsEveryElectionMessageAfterTheOnlyCrash() {
        Random random = new Random(2);
        for (int i = 0; i < CASES; i++) {
            String yaml = election(random, "0%") + "faults: [{at: 10s, " + oneOf(random, "crash", "power-loss")
                    + ": leader}]\n";
            List<String> logged = new ArrayList<>();
            ScenarioRun.judge(Scenario.parse(yaml + "stop: {at: 120s}"), event -> {
                if (event.kind() == TraceEvent.Kind.SEND && event.timeNanos() >= 10e9) {
                    logged.add(MessageTypes.nameOf(event.subject()));
                }
            });
            logged.removeIf(type -> !type.matches("Election|Ok|Coordinator"));

            ElectionCount count = count(yaml + "stop: {at: 11s}");

            assertTrue(count.isFinished(), yaml);
            assertEquals(logged.size(), count.messages(), yaml);
        }
    }

    /// A message that dies with its connection has no event. If it stayed on its way, its election would never finish.
    @Test
    @Tag("proof")
    void seesTheEndOfEveryMessageOverLossyTcp() {
        Random random = new Random(3);
        for (int seed = 0; seed < 20; seed++) {
            String yaml = String.format(
                    Locale.ROOT,
                    """
                    seed: %d
                    network: {latency: 5ms..20ms, loss: %s}
                    nodes: {%s}
                    faults: [{at: 10s, crash: leader}, {at: %dms, %s}, {at: 40s, crash: g}]
                    stop: {at: 1200s}
                    """,
                    seed,
                    oneOf(random, "5%", "10%", "30%"),
                    GCD.replace("SIZE", "5"),
                    10_001 + random.nextInt(3000),
                    oneOf(random, "crash: p1", "power-loss: p2, for: 1s", "partition: [[p1], [p2, p3]]"));
            ElectionTraffic traffic = new ElectionTraffic();

            ScenarioRun.judge(Scenario.parse(yaml), traffic, event -> {
                if (event.kind() == TraceEvent.Kind.SEND && event.timeNanos() < 30e9) {
                    traffic.onElectionMessage(event);
                }
            });

            assertFalse(traffic.hasMessageUnderWay(), yaml);
        }
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource({
        "tcp, 0%, crash",
        "tcp, 10%, crash",
        "tcp, 20%, power-loss",
        "unread, 0%, crash",
        "udp, 10%, power-loss",
        "broadcast, 0%, crash",
        "exit, 0%, crash"
    })
    void countsEveryWaveOfAProgram(String transport, String loss, String fault, @TempDir Path directory)
            throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("member.py", WAVES);
        lab.write("lab.yaml", String.format(Locale.ROOT, """
                seed: 1
                stop: {at: 11s}
                network: {latency: 1ms..200ms, loss: %s}
                nodes:
                  p:
                    python: 'member.py {n} {nn} %s'
                    count: 4
                    watch: [{line: 'Leader is (\\d+)', leader: $1}]
                faults: [{at: 10s, %s: leader}]
                """, loss, transport, fault));
        ObjectMapper json = new ObjectMapper();
        lab.dsim("run lab.yaml --set stop.at=110s --log json --out long");
        long logged = Files.readAllLines(directory.resolve("long/events.jsonl")).stream()
                .map(json::readTree)
                .filter(event -> event.path("kind").asString().equals("send"))
                .count();

        JsonNode report = json.readTree(lab.dsim("measure elections lab.yaml --sizes 3 --seeds 1 --json")
                .out());

        assertEquals(1, report.at("/runs/0/finished").asInt(), report::toString);
        assertEquals(logged, report.at("/runs/0/messages").asLong());
    }

    private static String election(Random random, String loss) {
        return String.format(
                Locale.ROOT,
                "seed: %d\nnetwork: {latency: %s, loss: %s}\nnodes: {%s}\n",
                random.nextInt(1000),
                oneOf(random, "1ms", "5ms..20ms", "1ms..200ms", "200ms"),
                loss,
                oneOf(random, GROUPS).replace("SIZE", Integer.toString(4 + random.nextInt(9))));
    }

    private static String oneOf(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private static ElectionCount count(String yaml) {
        return CountedRun.of(
                        Scenario.parse(yaml),
                        true,
                        (scenario, sinks) -> ScenarioRun.judge(scenario, Iterables.toArray(sinks, TraceSink.class)))
                .count();
    }
}
