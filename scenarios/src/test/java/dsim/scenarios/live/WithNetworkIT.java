package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A live run with the scenario's network agrees with the simulation, and with its replay.
class WithNetworkIT {

    /// If no message arrives, the messages of this election do not depend on how fast the machine is.
    private static final String ELECTION = """
    stop: {when: quiescent}
    network: {latency: 2ms}
    nodes: {p: {run: bully, count: 4, start: {at: 1ms}, params: {probe-every: never, answer-within: 100ms}}}
    expect: [{finally: leader-agreed}]
    """;

    private static final String ECHO = """
    stop: {when: quiescent}
    nodes: {server: {run: uppercase-server}, client: {run: uppercase-client, params: {answer-within: 5min}}}
    """;

    @TempDir
    private Path directory = Path.of("");

    private JsonNode json(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));
        assertTrue(said.out().startsWith("{"), said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    /// Runs a scenario live, and checks that its recording replays with the same results.
    private JsonNode live(String scenario, String options) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), scenario);
        JsonNode live = json("live run s.yaml --record s.rec " + options);
        JsonNode replay = json("replay s.rec");
        for (String field : List.of("verdict", "digest", "metrics", "faults", "story", "notApplied")) {
            assertEquals(live.get(field), replay.get(field), field);
        }
        return live;
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{at: 0s, partition: {of: p, into: 4}}",
                "{at: 0s, cut: {between: [p, p]}}",
                "{at: 0s, loss: {between: [p, p], p: 100%}}"
            })
    void failsAsSimulatedIfAFaultIsolatesAllNodes(String fault) throws IOException {
        JsonNode live = live(ELECTION + "faults: [" + fault + "]", "--as-planned");

        JsonNode simulated = json("run s.yaml");
        assertEquals("fail", live.get("verdict").asString());
        for (String field : List.of("/metrics/messages.sent", "/metrics/dropped.by-reason", "/faults/0/effect")) {
            assertEquals(simulated.at(field), live.at(field), field);
        }
    }

    /// The crash is written to last far longer than the run, so the calm can begin only with the restart. The nodes
    /// then need an election.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        p            | ''
        last-crashed | ''
        last-crashed | - {at: 5ms, for: 10ms, crash: p, random: true}
        """)
    void beginsTheCalmWithAnEarlyRestart(String restarted, String earlierFault) throws IOException {
        String scenario = """
        stop: {at: 5min}
        nodes: {p: {run: bully, count: 2, params: {initial-leader: none, probe-every: never, answer-within: 5min, coordinator-within: 20min}}}
        faults:
          %s
          - {at: 10ms, for: 1h, crash: p}
          - {at: 20ms, restart: %s}
        expect: [{eventually: leader-agreed, after: calm, within: 1us}]
        """.formatted(earlierFault, restarted);
        Files.writeString(directory.resolve("s.yaml"), scenario);

        try (Running live =
                Shell.in(directory).start("live run s.yaml --as-planned --record s.rec --json".split(" "))) {
            live.records(directory.resolve("s.rec"), "(?s)RESTART.*receives Coordinator");
            assertEquals(
                    "fail",
                    JsonMapper.shared()
                            .readTree(live.stop().out())
                            .get("verdict")
                            .asString());
        }
        assertEquals("fail", json("replay s.rec").get("verdict").asString());
        assertEquals("fail", json("run s.yaml").get("verdict").asString());
    }

    @Test
    void appliesALossThatTheCommandLineSets() throws IOException {
        JsonNode live = live(ELECTION, "--as-planned --set network.loss=100%");

        assertEquals("fail", live.get("verdict").asString());
        assertEquals(live.at("/metrics/messages.sent"), live.at("/metrics/dropped.by-reason/loss"));
        assertTrue(live.get("story").toString().contains("lost"), live.get("story")::toString);
        assertFalse(live.has("notApplied"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{at: 0s, slow: {between: [client, server], by: 50ms}}",
                "{at: 0s, duplicate: {from: server, to: client, p: 100%}}",
                "{at: 0s, reorder: {between: [client, server], p: 100%, by: 20ms}}",
                "{delay: {message: client->server Text#1, by: 50ms}}",
                "{at: 0s, cut: {between: [client, server]}, may-be-idle: true}, {at: 0s, heal: all}"
            })
    void countsTheSameEffectsOfAFaultAsTheSimulator(String faults) throws IOException {
        JsonNode live = live(ECHO + "faults: [" + faults + "]", "--as-planned");

        JsonNode simulated = json("run s.yaml");
        assertEquals(
                simulated.get("faults").findValues("effect"), live.get("faults").findValues("effect"));
        assertEquals(simulated.at("/metrics/messages.delivered"), live.at("/metrics/messages.delivered"));
    }

    @Test
    void holdsADatagramBackEvenIfItsSenderCrashes() throws IOException {
        JsonNode live = live(
                ECHO + "network: {latency: 700ms}\nfaults: [{at: 1ms, crash: client}]", "--as-planned --with-network");

        assertEquals(1, live.at("/metrics/messages.delivered").asInt());
        assertTrue(live.get("realNanos").asLong() > Duration.ofMillis(1400).toNanos());
    }

    @ParameterizedTest
    @CsvSource({"udp, ''", "tcp, ' --with-network'"})
    void namesALossThatItHasNotApplied(String transport, String option) throws IOException {
        JsonNode live = live(
                ECHO + "network: {loss: 100%}",
                "--as-planned --set nodes.server.params.transport=" + transport
                        + " --set nodes.client.params.transport=" + transport + option);

        assertEquals(2, live.at("/metrics/messages.delivered").asInt());
        assertEquals("[\"network\"]", live.get("notApplied").toString());
    }

    @ParameterizedTest
    @CsvSource({"1h, true", "200ms, false"})
    void saysIfAFailedRunWasEndedBeforeItsScenario(String end, boolean isEarly) throws IOException {
        JsonNode live = live("""
    stop: {at: %s}
    network: {loss: 100%%}
    nodes: {p: {run: bully, count: 3}}
    expect: [{at: end, metric: messages.delivered, min: 1}]
    """.formatted(end), "--with-network --for 200ms");

        assertEquals("fail", live.get("verdict").asString());
        assertEquals(isEarly, live.get("answer").toString().contains("for longer"));
    }

    @ParameterizedTest
    @CsvSource({"1h, --for 200ms, true", "1ms, --for 1h, false"})
    void saysIfAFailedRunWasEndedBeforeItWasQuiescent(String request, String end, boolean isEarly) throws IOException {
        JsonNode live = live("""
    stop: {when: quiescent}
    nodes: {p: {run: ring, count: 1}}
    workload: [{at: %s, do: elect, node: p}]
    expect: [{finally: two-leaders}]
    """.formatted(request), "--as-planned " + end);

        assertEquals("fail", live.get("verdict").asString());
        assertEquals(isEarly, live.get("answer").toString().contains("for longer"));
    }

    @Test
    void endsByItselfWhenAScenarioWithoutAPlanIsQuiescent() throws IOException {
        JsonNode live = live("""
    stop: {when: quiescent}
    nodes: {p: {run: chang-roberts, count: 4}}
    expect: [{finally: leader-agreed}]
    """, "--for 2min");

        assertEquals("pass", live.get("verdict").asString());
        assertTrue(live.required("realNanos").asLong() < 120e9);
    }

    @Test
    void endsAtItsTimeLimitIfItIsNeverQuiescent() throws IOException {
        JsonNode live = live("""
    stop: {when: quiescent, at-most: 300ms}
    nodes: {p: {run: raft, count: 1}}
    """, "--seed 1");

        assertTrue(live.required("realNanos").asLong() >= 300e6);
    }

    /// Without a plan, the host does not watch for quiescence. So it cannot know that the nodes had more to do.
    @Test
    void doesNotBlameTheEndOfARunThatWasNotWatchedForQuiescence() throws IOException {
        JsonNode live = live("""
    stop: {when: quiescent}
    nodes: {p: {run: bully, count: 1}}
    expect: [{finally: two-leaders}]
    """, "--as-planned=false --for 200ms");

        assertEquals("fail", live.get("verdict").asString());
        assertFalse(live.get("answer").toString().contains("for longer"));
    }

    @Test
    void isComparedWithItsSimulationByTheMetrics() throws IOException {
        live(ECHO + "network: {duplicate: 100%}", "--as-planned");

        Shell.in(directory)
                .run("diff", "s.yaml", "s.rec", "--brief")
                .assertSays(ExitCode.DIVERGED, "A: s,", "B: live s,", "messages.delivered 6 2");
    }

    @Test
    void refusesToCutTcp() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
    stop: {at: 1s}
    nodes: {m: {run: gcd-member, count: 2}}
    faults: [{at: 0s, cut: {from: m1, to: m2}}]
    """);

        Shell.in(directory)
                .run("live", "run", "s.yaml", "--as-planned", "--with-network")
                .assertSays(ExitCode.USAGE, "3:15", "TCP");
    }
}
