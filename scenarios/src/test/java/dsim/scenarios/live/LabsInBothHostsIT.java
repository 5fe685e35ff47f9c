package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.algorithms.torrent.protocol.TransferObservation.Completed;
import dsim.document.Status;
import dsim.live.EndpointException;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.trace.MessageTypes;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// A small form of each lab reaches its goal on real sockets, with the same types of message as in the simulator.
@Tag("proof")
class LabsInBothHostsIT {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();

    /// The times in milliseconds that a lab allows for its joins. If the machine was too busy for one, the test tries
    /// the next.
    private static final ImmutableList<Integer> PACES = ImmutableList.of(300, 2_000, 15_000);

    private static final ImmutableList<String> UNREADABLE = ImmutableList.of("malformed", "oversize");

    /// A lab, with the observation by which its nodes report that they have done their work.
    record Lab(String name, String result, String yaml) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Lab> labs() {
        return Stream.of(
                new Lab("uppercase", "Answered", """
                        nodes:
                          server: {run: uppercase-server}
                          c: {run: uppercase-client, params: {answer-within: 5min}}
                        expect: [{finally: requests-done}]
                        """),
                new Lab("greetings", "Finished", """
                        nodes:
                          m: {run: gcd-member, count: 2}
                          g: {run: gcd, params: {listed: [m], lab: "1"}}
                          client: {run: gcd-client, params: {gcd: g, gcd-within: 5min, answer-within: 5min}}
                        expect: [{finally: members-greeted}]
                        """),
                new Lab("birthday election", "AcceptedLeader", """
                        nodes:
                          gcd: {run: gcd, params: {dialect: f24}}
                          student:
                            run: gcd-bully
                            count: 2
                            identity: [{days: 10, su-id: 1000001}, {days: 20, su-id: 1000002}]
                            start: {every: SOON}
                            params: {order: smallest, dialect: f24, inform-latecomers: true, answer-within: 5min, coordinator-within: 10min}
                        expect: [{finally: leader-agreed}]
                        """),
                new Lab("arbitrage", "CycleFound", """
                        nodes:
                          feed: {run: pricefeed, params: {repeat: true, script: "0,EUR,USD,1.10\\n0,GBP,USD,1.25\\n0,EUR,GBP,0.90"}}
                          detector: {run: arbitrage, params: {feed: feed, search: bellman-ford}}
                        expect: [{always: no-false-loops}, {eventually: loops-pay}]
                        """),
                new Lab("Chord", "Answered", """
                        nodes:
                          n:
                            run: chord
                            count: 2
                            params: {transport: stream, bits: 4, ids: [3, 11], answer-within: 5min, stabilise-every: 20ms}
                        workload:
                          - {at: SOON, do: put, node: n1, key: apple, value: red}
                          - {at: SOON, do: put, node: n2, key: apple, value: green}
                          - {at: LATER, do: get, node: n1, key: apple}
                          - {at: LATER, do: get, node: n2, key: apple}
                        expect: [{finally: ordered-ring}, {finally: requests-done}, {linearizable: map}]
                        """),
                new Lab("Bitcoin", "Done", """
                        nodes:
                          peer: {run: bitcoin-peer, params: {network: regtest}}
                          client: {run: bitcoin-client, params: {network: regtest, height: 5, answer-within: 5min, block-within: 5min}}
                        expect: [{finally: block-fetched}]
                        """),
                new Lab("gossip", "GossipReceived", """
                        nodes:
                          seed: {run: gossip-lab-seed}
                          peer:
                            run: gossip-lab-peer
                            count: 2
                            start: {every: 50ms}
                            params: {dialect: degrees, answer-within: 5min, liveness-every: never, messages: 1, gossip-after: SOON}
                        expect: [{always: no-duplicate-delivery}, {finally: everyone-heard}]
                        """),
                new Lab("Cristian", "Corrected", """
                        nodes:
                          server: {run: time-server, params: {dialect: text}}
                          phone: {run: cristian, clock: {offset: +2min}, params: {dialect: text, tries: 4, answer-within: 5min}}
                        expect: [{always: within-bound}, {finally: clocks-agree}]
                        """),
                new Lab("Berkeley", "Corrected", """
                        nodes:
                          master: {run: berkeley-master, params: {every: LATER}}
                          kmc: {run: berkeley-slave, clock: {offset: +25s}, params: {every: 200ms}}
                          mit: {run: berkeley-slave, clock: {offset: -40s}, params: {every: 200ms}}
                        expect: [{finally: clocks-agree}]
                        """),
                new Lab("ring", "AcceptedLeader", """
                        nodes:
                          p: {run: ring, count: 3, params: {initial-leader: none, elect-on-start: false, answer-within: 5min, coordinator-within: 10min}}
                        workload: [{at: 1ms, do: elect, node: p2}]
                        expect: [{finally: leader-agreed}]
                        """),
                new Lab("file distribution", "Completed", """
                        nodes:
                          server: {run: file-transfer, params: {size: 512KiB}}
                          client: {run: file-transfer, count: 2, params: {size: 512KiB}}
                          tracker: {run: torrent-tracker}
                          seed: {run: torrent-peer, params: {seed: true, size: 512KiB}}
                          peer: {run: torrent-peer, params: {size: 512KiB}}
                        expect: [{finally: peers-complete}, {finally: clients-complete}]
                        """));
    }

    /// The types of the delivered messages, and the number of results.
    private static final class Traffic implements TraceSink {
        private final String result;
        private final Set<String> types = new TreeSet<>();
        private final List<String> unread = new ArrayList<>();
        private int results;

        Traffic(Lab lab) {
            this.result = lab.result;
        }

        @Override
        public void on(TraceEvent event) {
            if (event.kind() == TraceEvent.Kind.DELIVER) {
                types.add(MessageTypes.nameOf(event.subject()));
            } else if (event.kind() == TraceEvent.Kind.DROP && UNREADABLE.contains(event.reason())) {
                unread.add(event.subject().toString());
            } else if (event.kind() == TraceEvent.Kind.OBSERVATION
                    && event.subject().getClass().getSimpleName().equals(result)) {
                results++;
            }
        }

        boolean includes(Traffic other) {
            return results >= other.results && types.containsAll(other.types);
        }
    }

    @ParameterizedTest
    @MethodSource("labs")
    void reachTheirGoalsWithTheSameMessages(Lab lab, TestReporter reporter) throws EndpointException {
        List<String> differences = new ArrayList<>();
        for (int millis : PACES) {
            Optional<String> difference = difference(lab, millis);
            if (difference.isEmpty()) {
                break;
            }
            differences.add(difference.get());
            String retry = "The lab '" + lab + "' has failed at a pace of " + millis + " ms: " + difference.get();
            reporter.publishEntry("retry", retry);
            System.getLogger(LabsInBothHostsIT.class.getName()).log(System.Logger.Level.WARNING, retry);
        }
        assertTrue(differences.size() < PACES.size(), differences.toString());
    }

    /// At 1 kbit/s, the file would take more than an hour.
    @Test
    void aLiveDownloadIsNotComparedWithTheBandwidths() throws EndpointException {
        ParseResult reading = new ScenarioReader(REGISTRY).read("slow.yaml", """
                stop: {at: 1min}
                nodes:
                  server: {run: file-transfer, up: 1kbit/s, params: {size: 512KiB}}
                  client: {run: file-transfer, params: {size: 512KiB}}
                expect: [{always: clients-within-bandwidth}, {finally: clients-complete}]
                """);

        try (LiveRun run = LiveRun.open(LivePlan.of(reading), REGISTRY, Optional.empty(), "test")) {
            run.listener(event -> {
                if (event.subject() instanceof Completed) {
                    run.stop();
                }
            });
            RunResult result = run.carryOut(reading.orThrow().stop().at()).run();

            assertEquals(Status.PASS, result.outcome());
            assertTrue(result.verdicts().getFirst().isVacuous());
            assertEquals(List.of(), result.theory());
        }
    }

    private static Optional<String> difference(Lab lab, int millis) throws EndpointException {
        String yaml = "stop: {at: " + 4 * millis + "ms}\nnetwork: {latency: 1ms}\n"
                + lab.yaml.replace("SOON", millis + "ms").replace("LATER", 2 * millis + "ms");
        ParseResult reading = new ScenarioReader(REGISTRY)
                .read("lab.yaml", _ -> yaml.getBytes(StandardCharsets.UTF_8), Overrides.none());
        Traffic simulated = new Traffic(lab);
        Traffic live = new Traffic(lab);
        assertEquals(
                Status.PASS, ScenarioRun.evaluate(reading.orThrow(), simulated).outcome());
        assertTrue(simulated.results > 0);

        try (LiveRun run = LiveRun.open(LivePlan.of(reading).asPlanned(), REGISTRY, Optional.empty(), "test")) {
            run.listener(live);
            RunResult result = run.carryOut(reading.orThrow().stop().at()).run();
            // A busy machine explains neither of these faults, so they get no second try.
            assertEquals(Optional.empty(), result.thrown());
            assertEquals(List.of(), live.unread);
            return result.outcome() == Status.PASS && live.includes(simulated) && simulated.types.equals(live.types)
                    ? Optional.empty()
                    : Optional.of("simulated " + simulated.types + ", live " + live.types + " with " + live.results
                            + " results: " + result.verdicts());
        }
    }
}
