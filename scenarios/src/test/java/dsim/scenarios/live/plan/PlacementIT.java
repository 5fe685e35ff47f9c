package dsim.scenarios.live.plan;

import static dsim.scenarios.testkit.Addresses.only;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Observation;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.testkit.Addresses;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// `live run --only`, with a host on a thread in place of each process.
class PlacementIT {

    public record Config(
            @Param(value = "throws at its start", byDefault = "false")
            boolean fails) {}

    public record SameNames(
            @Param(value = "a flag", byDefault = "false") boolean only,
            @Param(value = "a number", byDefault = "0") int addresses)
            implements Observation {}

    public record Hello() {}

    public record Greeted(Address by, boolean isListed) implements Observation {}

    /// Greets all other nodes again and again. Its algorithm has no narrator.
    private record Greeter(GroupContext<Config> group, Context<Hello, Hello> context) implements Actor<Hello, Hello> {

        @Override
        public void onStart() {
            group.allNodes().stream()
                    .filter(node -> !node.equals(context.self()))
                    .forEach(node -> context.send(node, new Hello()));
            context.setTimer(new Hello(), Duration.ofMillis(50));
            if (group.config().fails()) {
                throw new IllegalStateException("planted");
            }
        }

        @Override
        public void onTimer(Hello timer) {
            onStart();
        }

        @Override
        public void onMessage(Address from, Hello message) {
            context.emit(new Greeted(from, group.allNodes().contains(from)));
        }
    }

    private record Teller(GroupContext<SameNames> group, Context<Hello, Hello> context) implements Actor<Hello, Hello> {

        @Override
        public void onStart() {
            context.emit(group.config());
        }

        @Override
        public void onMessage(Address from, Hello message) {}
    }

    private record Listener(GroupContext<Config> group, Context<Hello, Hello> context) implements Actor<Hello, Hello> {

        @Override
        public void onStart() {}

        @Override
        public void onMessage(Address from, Hello message) {}
    }

    private static final String BULLY = "bully-leader-crash --nodes 2";

    @TempDir
    private Path directory;

    private Shell shell;
    private Shell ofUser;

    @BeforeEach
    void writeFiles() throws IOException {
        shell = Shell.in(directory);
        ofUser = shell.with(AlgorithmRegistry.of(ImmutableList.of(
                Algorithm.named("greeter", Config.class, Hello.class, Greeter::new)
                        .summary("greets")
                        .build(),
                Algorithm.named("listener", Config.class, Hello.class, Listener::new)
                        .summary("listens")
                        .build(),
                Algorithm.named("teller", SameNames.class, Hello.class, Teller::new)
                        .summary("tells")
                        .build())));
        Addresses.write(directory, "p1", "p2");
        write("greet.yaml", "{stop: {at: 20ms}, nodes: {p: {run: greeter, count: 2}}}");
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    private static JsonNode json(int exitCode, Shell.Said said) {
        assertEquals(exitCode, said.exitCode(), said.out() + said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    private static List<String> strings(JsonNode report, String field) {
        return report.required(field).valueStream().map(JsonNode::asString).toList();
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tcp"})
    void saysWhoWasHeardAndJudgesNoCheck(String transport) {
        String scenario = BULLY + " --answer-within 5min --coordinator-within 10min --transport " + transport;
        try (Running follower = shell.start(only("p1", scenario + " --json --record p1.rec"))) {
            follower.records(directory.resolve("p1.rec"), "Joined");
            try (Running leader = shell.start(only("p2", scenario))) {
                leader.prints("p2 is the new coordinator");

                JsonNode live = json(
                        ExitCode.OK,
                        follower.records(directory.resolve("p1.rec"), "receives Coordinator")
                                .stop());

                assertEquals(List.of("p2"), strings(live, "heard"));
                assertEquals(
                        Collections.nCopies(4, "true"), live.required("checks").findValuesAsString("vacuous"));
                assertEquals(0, live.required("warnings").size());
                assertEquals("p1 follows p2.", strings(live, "answer").getFirst());
                assertFalse(live.required("metrics").has("election.count"));
                JsonNode replayed = json(ExitCode.OK, shell.run("replay", "p1.rec", "--json"));
                assertTrue(strings(replayed, "answer").containsAll(strings(live, "answer")));
                List.of("only", "heard", "checks", "metrics", "warnings", "digest")
                        .forEach(field -> assertEquals(live.required(field), replayed.required(field), field));
            }
        }
    }

    @Test
    void namesALeaderThatItHasNeverHeard() {
        String ring = "ring-leader-crash --nodes 2 --probe-every 20ms --answer-within 10ms";
        try (Running follower = shell.start(only("p1", ring))) {
            Shell.Said said = follower.prints("p1 is the new coordinator").stop();

            said.assertSays(ExitCode.UNREACHABLE, "p1 assumes that p2 leads", "coordinator p2 does not answer");
            assertFalse(said.out().contains("learns"), said.out());
        }
    }

    @Test
    void isNotComparedWithTheModelOfAllNodes() {
        ofUser.run(only("p1", "greet.yaml --for 1ms --record part.rec"));
        ofUser.run("live", "run", "greet.yaml", "--record", "whole.rec");

        assertFalse(json(ExitCode.OK, ofUser.run("run", "part.rec", "--json")).has("comparison"));
        assertTrue(json(ExitCode.OK, ofUser.run("run", "whole.rec", "--json")).has("comparison"));
    }

    @Test
    void takesANameAndItsIpAddressForOneNode() {
        try (Running first = ofUser.start(only("p1", "greet.yaml"));
                Running second = ofUser.start(only("p2", "greet.yaml"))) {
            first.prints("Greeted[by=p2, isListed=true]");
            second.prints("Greeted[by=p1, isListed=true]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"--narrate", "--node=p1"})
    void narratesWhatAnActorEmitsInTheSimulatorToo(String option) {
        ofUser.run("run", "greet.yaml", option).assertSays(ExitCode.OK, "p1 emits Greeted[by=p2, isListed=true]");
    }

    @ParameterizedTest
    @ValueSource(strings = {"udp", "tcp"})
    void isUnreachableIfNobodyAnswers(String transport) {
        JsonNode report =
                json(ExitCode.UNREACHABLE, shell.run(only("p1", BULLY + " --for 1ms --json --transport " + transport)));

        assertEquals(List.of("p2"), strings(report, "called"));
        assertEquals(List.of(), strings(report, "heard"));
    }

    @Test
    void doesNotTakeItsOwnCallersForOtherProcesses() throws IOException {
        Addresses.write(directory, "g", "p1", "p2");
        try (Running nodes = shell.start(only("g,p1", "gcd-leader-crash --nodes 2 --json --record g.rec"))) {
            JsonNode report = json(
                    ExitCode.OK,
                    nodes.records(directory.resolve("g.rec"), "BecameLeader").stop());

            assertEquals(List.of(), strings(report, "callers"));
        }
    }

    @Test
    void showsNoStateThatNeedsTheWholeGroup() throws IOException {
        Addresses.write(directory, "n1", "n2", "n3");
        JsonNode live = json(
                ExitCode.UNREACHABLE,
                shell.run(only(
                        "n1",
                        "raft-leader-crash --nodes 3 --election-timeout 5min..6min --for 1ms --json --record n1.rec")));

        Shell.Said state = shell.run("replay", "n1.rec", "--until", live.required("realNanos") + "ns");

        state.assertSays(ExitCode.OK, "n1 running n2 in another process n3 in another process");
    }

    @ParameterizedTest
    @CsvSource({"uppercase-two-clients, server", "gcd.yaml, member", "files.yaml, origin"})
    void letsAServerPassWithoutClients(String scenario, String server) throws IOException {
        write("gcd.yaml", "{stop: {at: 1s}, nodes: {member: {run: gcd-member}, p: {run: gcd-member}}}");
        write(
                "files.yaml",
                "{stop: {at: 1s}, nodes: {origin: {run: file-transfer, params: {server: origin}}, p: {run: file-transfer, params: {server: origin}}}}");
        Addresses.write(directory, scenario.endsWith(".yaml") ? new String[] {server, "p"} : new String[] {server});

        assertEquals(
                List.of(),
                strings(json(ExitCode.OK, shell.run(only(server, scenario + " --for 1ms --json"))), "heard"));
    }

    @ParameterizedTest
    @CsvSource({"greeter, 0", "listener, 4"})
    void takesASilentNodeForAServerOnlyBesideAnotherAlgorithm(String other, int exitCode) throws IOException {
        write("own.yaml", "{stop: {at: 1s}, nodes: {silent: {run: listener}, other: {run: " + other + "}}}");
        Addresses.write(directory, "silent", "other");

        ofUser.run(only("silent", "own.yaml --for 1ms")).assertSays(exitCode);
    }

    @Test
    void countsTheVotesOfRaftButNotItsHeartbeats() throws IOException {
        Addresses.write(directory, "n1", "n2", "n3");
        Path recording = directory.resolve("raft.rec");
        try (Running majority = shell.start(only("n1,n2", "raft-leader-crash --nodes 3 --json --record raft.rec"))) {
            JsonNode report = json(
                    ExitCode.UNREACHABLE,
                    majority.records(recording, "sends Appended").stop());

            long recorded = Pattern.compile("sends (Request)?Vote")
                    .matcher(Files.readString(recording))
                    .results()
                    .count();
            assertEquals(recorded, report.required("electionMessagesSent").asLong());
        }
    }

    @Test
    void listsOnlyItsOwnRequestsThatGotNoAnswer() throws IOException {
        write("raft.yaml", """
            stop: {at: 1h}
            nodes: {p: {run: raft, count: 2}}
            workload: [{at: 1ms, do: append, node: p, command: early}, {at: 30min, do: append, node: p1, command: late}]
            """);
        try (Running node = shell.start(only("p1", "raft.yaml --as-planned --json --record p1.rec"))) {
            JsonNode report = json(
                    ExitCode.UNREACHABLE,
                    node.records(directory.resolve("p1.rec"), "is asked").stop());

            assertEquals(
                    List.of("unanswered"), report.required("requestsNotDone").findValuesAsString("outcome"));
            assertTrue(report.required("requestsNotDone").toString().contains("early"));
        }
    }

    /// Two laps round a ring of eight cost 16 messages, of which each node sends two.
    @Test
    void countsItsShareOfTheElectionMessages() throws IOException {
        Addresses.write(directory, "p1", "p2", "p3", "p4", "p5", "p6", "p7", "p8");
        String ring = "ring-process-five-starts --answer-within 5min --coordinator-within 10min --as-planned";
        try (Running others = shell.start(only("p1,p2,p3,p4,p6,p7,p8", ring + " --json"))
                        .prints("p8 at");
                Running last = shell.start(only("p5", ring + " --record p5.rec"))) {
            last.records(directory.resolve("p5.rec"), "receives Coordinator")
                    .stop()
                    .assertSays(ExitCode.OK, "Start p5 last", "sent 2 election messages");

            assertEquals(
                    14,
                    json(ExitCode.OK, others.stop())
                            .required("electionMessagesSent")
                            .asInt());
        }
    }

    @Test
    void failsIfAnActorThrowsAlthoughNobodyWasHeard() {
        ofUser.run(only("p1", "greet.yaml --fails")).assertSays(ExitCode.FAILED, "planted");
    }

    @Test
    void startsAtOnceAndCarriesOutItsOwnPartOfThePlan() throws IOException {
        write("plan.yaml", """
            stop: {at: 1h}
            nodes: {p: {run: bully, count: 2, start: {every: 30min}}}
            workload: [{at: 1ms, do: elect, node: p}]
            faults: [{at: 2ms, crash: p}, {at: 3ms, restart: last-crashed}, {at: 4ms, crash: leader}, {at: 5ms, pause: p1, for: 1s}]
            """);
        try (Running node = shell.start(only("p2", "plan.yaml --as-planned --json --record p2.rec"))) {
            JsonNode report = json(
                    ExitCode.UNREACHABLE,
                    node.records(directory.resolve("p2.rec"), "(?s)is asked.*observes Joined")
                            .stop());

            assertEquals(
                    List.of("crashed p2", "restarted p2"),
                    report.required("faults").findValuesAsString("effect"));
            assertEquals(List.of("network", "faults"), strings(report, "notApplied"));
            assertEquals(
                    report.required("faults"),
                    json(ExitCode.OK, shell.run("replay", "p2.rec", "--json")).required("faults"));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "tell.yaml --only --addresses 3, 'only=true, addresses=3'",
        "--only tell.yaml, 'only=true, addresses=0'",
        "tell.yaml --only=false --addresses=4, 'only=false, addresses=4'"
    })
    void givesWayToParametersWithTheSameNames(String arguments, String config) throws IOException {
        write("tell.yaml", "{stop: {at: 1ms}, nodes: {p: {run: teller}}}");

        ofUser.run(("live run " + arguments).split(" ", -1)).assertSays(ExitCode.OK, config);
    }

    @Test
    void readsAFileFromWindows() throws IOException {
        String plain = Files.readString(directory.resolve(Addresses.FILE));
        write(
                Addresses.FILE,
                "\ufeff# our class\r\n\r\n" + plain.replace(" ", "\t").replace("\n", " # a laptop\r\n"));

        assertEquals(
                List.of("p1", "p2"),
                strings(json(ExitCode.OK, shell.run(only("p", BULLY + " --for 1ms --json"))), "only"));
    }

    @Test
    void offersAFile() {
        Shell.Said said = shell.run("live", "run", "gcd-leader-crash", "--nodes", "2", "--only", "p1");

        assertEquals(ExitCode.USAGE, said.exitCode());
        assertEquals(
                List.of("g 127.0.0.1:7001", "p1 127.0.0.1:7002", "p2 127.0.0.1:7003"),
                said.err().lines().skip(1).map(String::strip).toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        ""                | 2 | has no address for p2
        p9 127.0.0.1:7002 | 2 | line 2: the scenario has no node 'p9'
        p1 127.0.0.1:7002 | 2 | line 2: p1 already has an address in line 1
        p2 localhost:7001 | 2 | line 2: 127.0.0.1:7001 is already the address of p1
        p2 [1::2::3]:7002 | 2 | line 2: unknown host
        p2 127.0.0.1      | 2 | line 2: expected an address HOST:PORT
        p2                | 2 | line 2: expected NODE HOST:PORT
        p2 0.0.0.0:7002   | 2 | line 2: the other nodes cannot reach
        p2 127.0.0.1:0    | 2 | line 2: the other nodes cannot reach
        p2 192.0.2.1:7002 | 4 | line 2: cannot listen at 192.0.2.1:7002
        """)
    void namesTheLineOfAnError(String line, int exitCode, String error) throws IOException {
        write(Addresses.FILE, "p1 127.0.0.1:7001\n" + line);

        Shell.Said said = shell.run(only("p2", BULLY + " --for 1ms"));

        assertEquals(exitCode, said.exitCode());
        assertTrue(said.complaints().contains(error), said.err());
    }

    @Test
    void namesTheLineOfABusyPort() {
        try (Running first = shell.start(only("p2", BULLY))) {
            first.port();

            Shell.Said second = shell.run(only("p2", BULLY + " --record p2.rec"));

            assertEquals(ExitCode.UNREACHABLE, second.exitCode());
            assertTrue(second.complaints().matches("(?s).*line 2: .* in use.*"), second.err());
            assertFalse(Files.exists(directory.resolve("p2.rec")));
        }
    }
}
