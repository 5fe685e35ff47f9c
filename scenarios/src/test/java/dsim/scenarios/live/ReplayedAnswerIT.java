package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/// The replay of every live command has each JSON field of the live report, with the same value.
class ReplayedAnswerIT {

    /// These fields describe the command that has printed the report, and not the run.
    private static final ImmutableList<String> OF_COMMAND =
            ImmutableList.of("title", "world", "wallMillis", "record", "next");

    @TempDir
    private Path directory = Path.of("");

    /// The clock runs, so that a time which the replay measures again differs from the live time.
    private Shell shell() {
        return Shell.in(directory).with(Ticker.systemTicker());
    }

    private Shell.Said run(String command) {
        return shell().run(command.split(" ", -1));
    }

    private Running start(String command, String file) {
        return shell().start((command + " --json --record " + file).split(" ", -1));
    }

    private JsonNode assertSameInReplay(Shell.Said said, String file) {
        assertTrue(said.out().startsWith("{"), said.err());
        ObjectNode live = (ObjectNode) JsonMapper.shared().readTree(said.out());
        ObjectNode replay = replay(file);
        if (replay.get("answer") instanceof ArrayNode sentences) {
            sentences.remove(sentences.size() - 1); // it says that the replay is identical
        }
        live.remove(OF_COMMAND)
                .properties()
                .forEach(field -> assertEquals(
                        field.getValue(), replay.get(field.getKey()), field.getKey() + " of " + said.out()));
        return live;
    }

    private ObjectNode replay(String file) {
        Shell.Said said = run("replay --json " + file);
        said.assertSays(ExitCode.OK);
        return (ObjectNode) JsonMapper.shared().readTree(said.out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    serve uppercase                 | uppercase @ hello
    serve gcd --members 2           | gcd @
    serve member                    | gcd @
    serve clock                     | cristian @
    serve bitcoin --network regtest | bitcoin @ --network regtest --height 3 --submit; bitcoin @ --network regtest --height 3 --no-tamper
    serve bitcoin --network regtest | bitcoin @ --network regtest --height 3 --tx 1; bitcoin @ --network regtest --height 3 --output 9 --submit
    live chord --bits 3             | chord-put @ a red; chord-get @ a; chord-remove @ a; chord-get @ a
    serve uppercase --transport tcp | bitcoin @ --network regtest --height 3 --for 300ms
    """)
    @Tag("proof")
    void forClientsAndTheirServers(String server, String clients) throws IOException {
        try (Running running = start(server + " --port 0", "server.rec")) {
            for (String client :
                    clients.replace("@", "127.0.0.1:" + running.port()).split("; ", -1)) {
                assertSameInReplay(run("live " + client + " --json --record client.rec"), "client.rec");
                Files.delete(directory.resolve("client.rec"));
            }
            assertSameInReplay(running.stop(), "server.rec");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
    serve gcd --bots 2 | bully @                                                   | Leader
    serve pricefeed    | arbitrage @ --search bellman-ford                         | receives
    serve berkeley     | berkeley @ --offset=-40s                                  | start
    serve member       | berkeley-node @                                           | start
    live gossip-seed   | gossip-peer --seeds seeds.txt --dialect degrees --count 2 | receives
    """)
    @Tag("proof")
    void forPeersAndTheirServers(String server, String peer, String lastStep) throws IOException {
        try (Running first = start(server + " --port 0", "server.rec")) {
            String address = "127.0.0.1:" + first.port();
            Files.writeString(directory.resolve("seeds.txt"), address);
            try (Running second = start("live " + peer.replace("@", address), "peer.rec")) {
                assertSameInReplay(
                        second.records(directory.resolve("peer.rec"), "\"input\".*" + lastStep)
                                .stop(),
                        "peer.rec");
            }
            assertSameInReplay(first.stop(), "server.rec");
        }
    }

    @Test
    void forTheReactionTimesOfADetector() {
        try (Running feed = start("serve pricefeed --port 0 --arbitrage 100% --every 50ms", "feed.rec");
                Running detector =
                        start("live arbitrage 127.0.0.1:" + feed.port() + " --max-age 5min", "detector.rec")) {
            JsonNode report = assertSameInReplay(
                    detector.records(directory.resolve("detector.rec"), "CycleFound")
                            .stop(),
                    "detector.rec");

            assertTrue(report.at("/detection/reactionMax").asDouble() > 0);
        }
    }

    @Test
    void forATorrent() throws IOException {
        Files.writeString(directory.resolve("a.txt"), "hello");
        try (Running tracker = start("serve tracker --port 0", "tracker.rec")) {
            run("torrent-make a.txt --out a.torrent --tracker http://127.0.0.1:" + tracker.port() + "/announce")
                    .assertSays(ExitCode.OK);
            try (Running seed = start("live torrent-seed a.torrent --dir . --port 0", "seed.rec")) {
                tracker.records(directory.resolve("tracker.rec"), "\"sends ");
                assertSameInReplay(
                        run("live torrent-fetch a.torrent --out copy --port 0 --json --record fetch.rec"), "fetch.rec");
                assertSameInReplay(seed.stop(), "seed.rec");
            }
            assertSameInReplay(tracker.stop(), "tracker.rec");
        }
    }

    @Test
    void forAnIsolatedMember() {
        try (Running gcd = start("serve gcd --port 0", "gcd.rec")) {
            String member = "live bully 127.0.0.1:" + gcd.port() + " --order largest --identity ";
            try (Running gone = start(member + "300,5000000", "gone.rec")) {
                gone.records(directory.resolve("gone.rec"), "BecameLeader");
            }
            try (Running alone = start(member + "5,1000000", "alone.rec")) {
                JsonNode report = assertSameInReplay(
                        alone.records(directory.resolve("alone.rec"), "BecameLeader")
                                .stop(),
                        "alone.rec");

                assertEquals(1, report.at("/reach/known").asInt());
                assertEquals(0, report.at("/reach/reached").asInt());
            }
        }
    }

    @Test
    void forAChangedScenario() {
        JsonNode report = assertSameInReplay(
                run(
                        "live run bully-leader-crash --as-planned=false --set nodes.p.count=3 --seed 5 --for 200ms --json --record run.rec"),
                "run.rec");

        assertEquals("5", report.at("/overrides/seed").asString());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "arbitrage",
                "arbitrage-kraken",
                "berkeley",
                "bitcoin",
                "bully",
                "chord",
                "chord-get",
                "cristian",
                "gcd",
                "gossip-peer",
                "gossip-seed",
                "torrent-fetch"
            })
    @Tag("proof")
    void evenIfTheRecordingLacksItsEnd(String command) throws IOException {
        List<String> lines = Files.readAllLines(
                Path.of("src/test/resources/releases/0.12.0/recordings", "live-" + command + ".rec"));
        Files.write(directory.resolve("whole.rec"), lines);
        Files.write(directory.resolve("cut.rec"), lines.subList(0, lines.size() - 1));

        assertEquals(
                replay("whole.rec").requiredAt("/answer/0"), replay("cut.rec").requiredAt("/answer/0"));
    }

    @Tag("proof")
    @Test
    void exceptThatNoBeginningOfARecordingGetsAVerdict() throws IOException {
        for (String name : List.of("live-gcd", "live-chord-get", "live-bully", "live-run")) {
            List<String> lines =
                    Files.readAllLines(Path.of("src/test/resources/releases/0.9.0/recordings", name + ".rec"));
            for (int kept = 1; kept < lines.size(); kept++) {
                Files.write(directory.resolve("cut.rec"), lines.subList(0, kept));

                JsonNode report = replay("cut.rec");

                assertEquals("inconclusive", report.get("verdict").asString(), name + " up to line " + kept);
                assertFalse(report.get("checks").findValuesAsString("holds").contains("false"), report::toString);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"1KiB, true", "2KiB, true", "1MiB, false"})
    void andTheShortAnswerSaysIfTheRecordingIsIncomplete(String limit, boolean isIncomplete) {
        Shell.Said said =
                run("live run bully-leader-crash --as-planned=false --for 1ms --brief --record run.rec --record-limit "
                        + limit);

        assertEquals(isIncomplete, said.out().contains("--record-limit"), said.out());
    }
}
