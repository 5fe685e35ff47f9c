package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.MoreCollectors;
import com.google.common.collect.Multiset;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.ChordObservation.Answered;
import dsim.algorithms.clocks.protocol.ClockObservation.ClockRead;
import dsim.algorithms.pricefeed.protocol.FeedObservation.Planted;
import dsim.codec.ByteSink;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.ConfiguredAlgorithm;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.Shell;
import dsim.trace.TraceEvent;
import dsim.trace.TraceEvent.Kind;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Values of enumerated parameters do what their help promises, from the scenario's word to the events of the run.
/// [EveryValueIsTestedTest] lists the tests of all values.
class ParameterValuesTest {

    /// The events of a run, and its result.
    private record Run(List<TraceEvent> events, RunResult result) {

        static Run of(Scenario scenario) {
            List<TraceEvent> events = new ArrayList<>();
            return new Run(events, ScenarioRun.evaluate(scenario, event -> events.add(event.copy())));
        }

        static Run of(String yaml) {
            return of(new ScenarioReader(ChangedScenario.REGISTRY)
                    .read("values.yaml", yaml)
                    .orThrow());
        }

        Stream<TraceEvent> all(Kind kind) {
            return events.stream().filter(event -> event.kind() == kind);
        }

        /// The first message that a node has sent, in the hexadecimal digits of its transport.
        String firstFrameOf(String node) {
            TraceEvent sent = all(Kind.SEND)
                    .filter(event -> event.node().host().equals(node))
                    .findFirst()
                    .orElseThrow();
            return encoded(
                    result.scenario().groups().stream()
                            .filter(group -> group.addresses().contains(sent.node()))
                            .collect(MoreCollectors.onlyElement())
                            .program(),
                    sent);
        }

        @SuppressWarnings("unchecked") // the group's own actor has sent the message
        private static <C extends Record, M> String encoded(ConfiguredAlgorithm<C, M, ?> group, TraceEvent sent) {
            ByteSink bytes = new ByteSink();
            group.algorithm().transport(group.config()).codec(sent.node()).encode((M) sent.subject(), bytes);
            return HexFormat.of().formatHex(bytes.toByteArray());
        }

        boolean passes() {
            return result.verdicts().stream().allMatch(verdict -> verdict.holds());
        }
    }

    // ---- transports

    /// Each TRANSPORT stands for the value, and the nodes exchange at least a dozen messages.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        datagram | stream | p: {run: bully, count: 6, params: {transport: TRANSPORT, answer-within: 1h, coordinator-within: 2h, probe-every: never}}
        datagram | stream | p: {run: ring, count: 6, params: {transport: TRANSPORT, answer-within: 1h, coordinator-within: 2h, initial-leader: none, probe-every: never}}
        datagram | stream | p: {run: chang-roberts, count: 9, params: {transport: TRANSPORT}}
        datagram | stream | s: {run: gossip-seed, params: {transport: TRANSPORT}}, p: {run: gossip-peer, count: 3, start: 1s, params: {seeds: s, transport: TRANSPORT}}
        datagram | stream | n: {run: chord, count: 4, params: {successors: 3, transport: TRANSPORT, begin: complete, answer-within: 1h}}
        udp      | tcp    | server: {run: uppercase-server, params: {transport: TRANSPORT}}, c: {run: uppercase-client, count: 12, params: {transport: TRANSPORT}}
        """)
    void onlyDatagramsAreLostOrDuplicated(String datagram, String stream, String nodes) {
        String yaml = "stop: {at: 30s}\nnetwork: {latency: 10ms, loss: 15%, duplicate: 40%}\nnodes: {" + nodes + "}";

        Run datagrams = Run.of(yaml.replace("TRANSPORT", datagram));
        Run streams = Run.of(yaml.replace("TRANSPORT", stream));

        assertEquals(Set.of(0, 1, 2), arrivalsOfEarlyMessages(datagrams));
        assertEquals(Set.of(1), arrivalsOfEarlyMessages(streams));
    }

    /// How often the messages of the first 10 s have arrived.
    private static Set<Integer> arrivalsOfEarlyMessages(Run run) {
        Multiset<Long> arrivals =
                run.all(Kind.DELIVER).map(TraceEvent::message).collect(Collectors.toCollection(HashMultiset::create));
        return run.all(Kind.SEND)
                .filter(sent -> sent.timeNanos() < 10e9)
                .map(sent -> arrivals.count(sent.message()))
                .collect(Collectors.toSet());
    }

    // ---- elections

    /// The second node has the largest identity, and the third node the smallest.
    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "chang-roberts"})
    void theOrderDecidesWhoWins(String algorithm) {
        String yaml = """
                stop: {at: 20s}
                nodes:
                  p:
                    run: %s
                    count: 4
                    identity: [{days: 50, su-id: 1}, {days: 300, su-id: 2}, {days: 7, su-id: 3}, {days: 90, su-id: 4}]
                    params: {initial-leader: none, order: %s}
                expect: [{finally: leader-agreed}]
                """;

        assertEquals(List.of("p2"), lastLeaders(Run.of(yaml.formatted(algorithm, "largest"))));
        assertEquals(List.of("p3"), lastLeaders(Run.of(yaml.formatted(algorithm, "smallest"))));
    }

    private static List<String> lastLeaders(Run run) {
        assertTrue(run.passes());
        return Lists.transform(run.result().roles().getLast().holders(), Address::host);
    }

    @Test
    void changRobertsNeverProbes() {
        Run run = Run.of("""
                stop: {at: 1min}
                nodes: {p: {run: chang-roberts, count: 4, params: {initial-leader: highest, probe-every: never}}}
                """);

        assertEquals(0, run.all(Kind.SEND).count());
    }

    // ---- clocks

    /// The node x begins 4 s ahead. Cristian's client should end at its server's time, and Berkeley's nodes at their
    /// average.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        0 | server: {run: time-server}, x: {run: cristian, clock: {offset: 4s}, params: {adjust: HOW}}
        2 | m: {run: berkeley}, x: {run: berkeley, clock: {offset: 4s}, params: {adjust: HOW}}
        2 | master: {run: berkeley-master}, x: {run: berkeley-slave, clock: {offset: 4s}, params: {adjust: HOW}}
        2 | x: {run: berkeley-master, clock: {offset: 4s}, params: {adjust: HOW}}, s: {run: berkeley-slave, params: {master: x}}
        """)
    void aClockStepsSlewsOrStays(double secondsAheadAtLast, String nodes) {
        String yaml = "stop: {at: 90s}\nnetwork: {latency: 1ms}\nnodes: {" + nodes + "}";

        List<Reading> step = readings(Run.of(yaml.replace("HOW", "step")));
        List<Reading> slew = readings(Run.of(yaml.replace("HOW", "slew")));
        List<Reading> none = readings(Run.of(yaml.replace("HOW", "none")));

        assertEquals(secondsAheadAtLast, step.getLast().ahead(), 0.02);
        assertEquals(4 - secondsAheadAtLast, largestSuddenChange(step), 0.12);
        assertEquals(0, largestSuddenChange(slew), 0.02);
        assertTrue(slew.getLast().ahead() < 3.9, slew::toString);
        assertEquals(Set.of(4.0), Set.copyOf(Lists.transform(none, Reading::ahead)));
    }

    /// A true time, and how far the clock of x was ahead of it, in seconds.
    private record Reading(double at, double ahead) {}

    private static List<Reading> readings(Run run) {
        List<Reading> readings = new ArrayList<>();
        for (TraceEvent event : run.events()) {
            if (event.node().host().equals("x") && event.subject() instanceof ClockRead read) {
                Duration ahead = Duration.between(TraceEvent.EPOCH.plusNanos(event.timeNanos()), read.clock());
                readings.add(new Reading(event.timeNanos() / 1e9, ahead.toNanos() / 1e9));
            }
        }
        return readings;
    }

    /// The largest change between two readings, beyond what a clock that runs 10 % fast or slow can do.
    private static double largestSuddenChange(List<Reading> readings) {
        double largest = 0;
        for (int i = 1; i < readings.size(); i++) {
            Reading before = readings.get(i - 1);
            Reading after = readings.get(i);
            largest = Math.max(largest, Math.abs(after.ahead() - before.ahead()) - 0.1 * (after.at() - before.at()));
        }
        return largest;
    }

    @ParameterizedTest
    @CsvSource({"cristian-lab, phone, laptop", "berkeley-lab, kmc, mit", "berkeley-three-clocks, second, third"})
    void theOriginOfAClockIsRecordedAndChangesNoEvent(String lab, String given, String other, @TempDir Path directory) {
        JsonNode typed = report(directory, lab, "--clock", given + "=+7min");
        String origin = "nodes." + given + ".params.clock-from";

        assertEquals("user", typed.at("/overrides/" + origin).asString());
        assertEquals(
                "sample",
                typed.at("/overrides/nodes." + other + ".params.clock-from").asString());
        for (String value : List.of("scenario", "user", "sample")) {
            assertEquals(
                    Run.of(ChangedScenario.of(lab)).result().digest(),
                    Run.of(ChangedScenario.of(lab + "; " + origin + "=" + value))
                            .result()
                            .digest());
        }
    }

    private static JsonNode report(Path directory, String lab, String option, String value) {
        return JsonMapper.shared()
                .readTree(Shell.in(directory)
                        .run("run", lab, option, value, "--json")
                        .out());
    }

    /// The server answers after about 1 s of the year 2000, which began 946,684,800 s after 1970. NTP's answer has 48
    /// bytes, and begins with version 4 and mode 4.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        own   | .*server.*
        text  | 2000-01-01 00:00:0[01]\\.\\d{6}
        epoch | 94668480[01]\\.\\d+
        ntp   | \\x24.{47}
        """)
    void aTimeServerAnswersInItsDialect(String dialect, String answer) {
        Run run = Run.of("""
                stop: {at: 30s}
                network: {latency: 1ms, codec: always}
                nodes:
                  server: {run: time-server, params: {dialect: %1$s}}
                  x: {run: cristian, clock: {offset: 4s}, params: {dialect: %1$s}}
                """.formatted(dialect));

        String frame = new String(HexFormat.of().parseHex(run.firstFrameOf("server")), StandardCharsets.ISO_8859_1);
        assertTrue(frame.matches("(?s)" + answer), frame);
        assertEquals(0, readings(run).getLast().ahead(), 0.005);
    }

    @ParameterizedTest
    @CsvSource({"report, x", "ask, master"})
    void berkeleysDialectDecidesWhoSendsFirst(String dialect, String first) {
        Run run = Run.of("""
                stop: {at: 30s}
                network: {latency: 1ms}
                nodes:
                  master: {run: berkeley-master, params: {dialect: %1$s}}
                  x: {run: berkeley-slave, clock: {offset: 4s}, params: {dialect: %1$s}}
                """.formatted(dialect));

        assertEquals(
                first,
                run.all(Kind.SEND)
                        .filter(sent -> sent.bytes() > 0)
                        .findFirst()
                        .orElseThrow()
                        .node()
                        .host());
        assertEquals(2, readings(run).getLast().ahead(), 0.02);
    }

    // ---- Bitcoin

    /// The magic bytes are from Bitcoin Core's chain parameters.
    @ParameterizedTest
    @CsvSource({"main, f9beb4d9", "test3, 0b110907", "test4, 1c163f28", "signet, 0a03cf40", "regtest, fabfb5da"})
    void aBitcoinClientSendsTheMagicOfItsNetwork(String network, String magic) {
        Run run = Run.of("""
                stop: {at: 1s}
                nodes:
                  peer: {run: uppercase-server, params: {transport: tcp}}
                  c: {run: bitcoin-client, params: {network: %s, height: 1, peers: [peer]}}
                """.formatted(network));

        assertEquals(magic, run.firstFrameOf("c").substring(0, magic.length()));
    }

    // ---- price feeds

    @ParameterizedTest
    @CsvSource({"3, 3", "4, 4", "either, 3 4"})
    void aFeedPlantsCyclesOfTheGivenLength(String cycle, String lengths) {
        Run run = Run.of("""
                stop: {at: 1min}
                nodes:
                  feed: {run: pricefeed, params: {arbitrage: 100%%, cycle: %s}}
                  d: {run: arbitrage, params: {feed: feed}}
                """.formatted(cycle));

        assertEquals(
                lengths,
                run.all(Kind.OBSERVATION)
                        .map(TraceEvent::subject)
                        .filter(Planted.class::isInstance)
                        .map(planted -> "" + ((Planted) planted).cycle().size())
                        .distinct()
                        .sorted()
                        .collect(Collectors.joining(" ")));
    }

    @ParameterizedTest
    @CsvSource({
        "old, old, true",
        "new, new, true",
        "old, new, false",
        "new, old, false",
        "old, either, true",
        "new, either, true"
    })
    void aDetectorReadsOnlyItsLayout(String ofFeed, String ofDetector, boolean isHeard) {
        Run run = Run.of("""
                stop: {at: 10s}
                nodes:
                  feed: {run: pricefeed, params: {layout: %s}}
                  d: {run: arbitrage, params: {feed: feed, layout: %s}}
                expect: [{at: end, metric: arbitrage.quotes, min: 1}]
                """.formatted(ofFeed, ofDetector));

        assertEquals(isHeard, run.passes());
    }

    // ---- Chord, on the ring of Stoica et al. 2003. Its members 8, 42, 51 and 56 are the nodes n2, n7, n9 and n10.

    /// The paper's section 5.1 describes both ways, and its figure 4 the lookup of 54.
    @ParameterizedTest
    @CsvSource({"iterative, n2>n7 n7>n2 n2>n9 n9>n2", "recursive, n2>n7 n7>n9 n9>n2"})
    void aLookupReturnsToItsOriginOrIsPassedOn(String lookups, String hops) {
        Run run = Run.of(ChangedScenario.of("chord-paper-ring; nodes.n.params.lookups=" + lookups));

        assertTrue(run.passes());
        assertEquals(
                hops,
                run.all(Kind.SEND)
                        .filter(sent -> sent.subject() instanceof Envelope envelope
                                && envelope.body().getClass().getSimpleName().matches("(Find|Found).*"))
                        .map(sent -> sent.node().host() + ">" + sent.peer().host())
                        .collect(Collectors.joining(" ")));
    }

    /// The fingers of member 8 start at 9, 10, 12, 16, 24 and 40. Its successor 14 owns the first three.
    @Test
    void repairsTakeTheFingersInTurn() {
        assertEquals(
                IntStream.range(0, 300)
                        .mapToObj(i -> List.of(16, 24, 40).get(i % 3))
                        .toList(),
                refreshedFingers("in-turn"));
    }

    /// Each count is binomial, with a mean of 100 and a standard deviation of 8.2.
    @Test
    void repairsDrawEachFingerEquallyOften() {
        List<Integer> refreshed = refreshedFingers("random");

        Multiset<Integer> counts = HashMultiset.create(refreshed);
        assertEquals(Set.of(16, 24, 40), counts.elementSet());
        counts.forEachEntry((_, count) -> assertEquals(100, count, 4 * 8.2));
        assertNotEquals(refreshedFingers("in-turn"), refreshed);
    }

    /// The starts of the fingers that member 8 looks up in its first 300 repairs.
    private static List<Integer> refreshedFingers(String refresh) {
        Run run = Run.of(ChangedScenario.of("chord-paper-ring; workload=[]; expect=[]; stop={at: 310s}"
                + "; nodes.n.params.lookups=recursive; nodes.n.params.stabilise-every=1s; nodes.n.params.refresh="
                + refresh));
        List<Integer> starts = new ArrayList<>();
        for (TraceEvent sent : run.all(Kind.SEND).toList()) {
            if (sent.node().host().equals("n2")
                    && sent.subject() instanceof Envelope envelope
                    && envelope.body() instanceof Body.FindRecursively lookup
                    && lookup.origin().address().equals(sent.node())) {
                starts.add(lookup.id().intValueExact());
            }
        }
        return starts.subList(0, 300);
    }

    /// A frame of dsim contains the name of its sender.
    @ParameterizedTest
    @ValueSource(strings = {"datagram", "stream"})
    void clientsStoreAndQueryInDsimsFormat(String transport) {
        Run run = ringWithClients("dialect: dsim, transport: " + transport);

        assertEquals(Set.of("red"), Set.copyOf(valuesRead(run)));
        for (String node : List.of("n1", "store", "query")) {
            String name = HexFormat.of().formatHex(node.getBytes(StandardCharsets.US_ASCII));
            assertTrue(run.firstFrameOf(node).contains(name), node);
        }
    }

    /// A pickle begins with the byte 0x80. The course's nodes all run on 127.0.0.1, so only a live ring gets beyond the
    /// lookup.
    @Test
    void ringAndClientsSendPicklesInTheCoursesFormat() {
        Run run = ringWithClients("dialect: f24, ports: [1]");

        for (String node : List.of("n1", "store", "query")) {
            assertEquals("80", run.firstFrameOf(node).substring(0, 2), node);
        }
    }

    private static Run ringWithClients(String format) {
        return Run.of("""
                stop: {at: 20s}
                network: {codec: always}
                nodes:
                  n: {run: chord, count: 1, params: {%1$s}}
                  store: {run: chord-store, start: 2s, params: {%1$s, key: apple, value: red}}
                  query: {run: chord-query, start: 9s, params: {%1$s, key: apple}}
                """.formatted(format));
    }

    private static List<String> valuesRead(Run run) {
        List<String> values = new ArrayList<>();
        for (TraceEvent event : run.events()) {
            if (event.subject() instanceof Answered request) {
                request.answer().value().ifPresent(cells -> values.addAll(cells.values()));
            }
        }
        return values;
    }

    /// Zave 2017: the original rules adopt a dead successor, and the corrected rules ask it first.
    @Test
    void onlyTheOriginalRulesLoseTheRing() {
        String corrected = Stream.of("emma", "carla", "frank", "anna", "david", "ben")
                .map(node -> "; nodes." + node + ".params.rules=corrected")
                .collect(Collectors.joining());
        String scenario = "chord-original-loses-ring; expect=[{finally: ring-lost}]";

        assertTrue(Run.of(ChangedScenario.of(scenario)).passes());
        assertFalse(Run.of(ChangedScenario.of(scenario + corrected)).passes());
    }

    /// Three bits give eight identifiers, so at least two of nine keys have the same identifier.
    @ParameterizedTest
    @CsvSource({"none, true", "shared-value, false"})
    void keysWithOneIdentifierKeepTheirValuesOnlyWithoutTheBug(String bug, boolean areKept) {
        List<String> keys = IntStream.rangeClosed(1, 9).mapToObj(i -> "key" + i).toList();
        List<String> requests = new ArrayList<>();
        for (int i = 0; i < keys.size(); i++) {
            requests.add("{at: %ds, do: put, node: n, key: %2$s, value: %2$s}".formatted(1 + i, keys.get(i)));
            requests.add("{at: %ds, do: get, node: n, key: %s}".formatted(11 + i, keys.get(i)));
        }

        Run run = Run.of("stop: {at: 30s}\nnodes: {n: {run: chord, params: {bits: 3, bug: %s}}}\nworkload: %s"
                .formatted(bug, requests));

        List<String> values = valuesRead(run);
        assertEquals(keys.size(), values.size());
        assertEquals(areKept, values.equals(keys), values::toString);
    }
}
