package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.actor.Address;
import dsim.random.Seed;
import dsim.reports.print.JsonPrinter;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.testkit.SmallerInputs;
import dsim.testkit.SampleOf;
import dsim.trace.Digest;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A check, a metric or a history receives only the kinds of events that it declares. The law: a run has the same
/// report if each of them receives every event instead.
class EventFilterLawTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();
    private static final int NODES_MAX = 21;
    private static final int SEEDS = Integer.getInteger("filter.seeds", 1);

    private static final Map<String, String> READ_EVERY_EVENT = Map.of(
            "Digest", "it is the hash of all events",
            "ElectionHistory", "it finds the cause of each message, which may be a timer or the end of a connection",
            "CycleReport", "an open gap in an exchange's prices lasts up to the last event",
            "Maintenance", "it measures up to the last event");

    /// The folders whose checks have been tuned for speed. A check that receives every event is right too, so a new
    /// algorithm need not be listed.
    private static final Pattern TUNED =
            Pattern.compile("dsim\\.algorithms\\.(arbitrage|bitcoin|bully|changroberts|chord|clocks"
                    + "|election|gcd|gossip|pricefeed|raft|ring|torrent|uppercase)\\..*");

    static Stream<String> shipped() {
        return REGISTRY.scenarios().names().stream();
    }

    @ParameterizedTest
    @ValueSource(strings = {"gossip-lab", "berkeley-lab", "gcd-leader-crash", "arbitrage-slow-line"})
    void holdsForASample(String name) {
        assertLaw(small(name, "chaos.storm=true"));
    }

    /// The master learns only from the end of the connection that the slave's report no longer counts.
    @Test
    void holdsIfASlaveCrashesAfterItsReport() {
        assertLaw(small("berkeley-lab", "faults=[{at: 1s, crash: mit}]"));
    }

    @Test
    void holdsIfAGapInThePricesLastsToTheEnd() {
        assertLaw(small("arbitrage-slow-line", "faults=[{at: 8s, partition: [[detector], [market]]}]", "stop.at=40s"));
    }

    @ParameterizedTest
    @SampleOf(method = @MethodSource("shipped"))
    @Tag("proof")
    void holdsForEveryScenarioAlsoInAStorm(String name) {
        assertLaw(small(name));
        for (int seed = 1; seed <= SEEDS; seed++) {
            assertLaw(small(name, "chaos.storm=true").withSeed(Seed.of(seed)));
        }
    }

    @Test
    void onlySinksWithAReasonReceiveEveryEvent() {
        Set<String> unfiltered = new TreeSet<>();

        shipped()
                .map(name -> read(name, List.of()))
                .filter(scenario -> scenario.algorithms().stream()
                        .anyMatch(algorithm ->
                                TUNED.matcher(algorithm.config().getName()).matches()))
                .map(scenario -> new RunEvaluator(scenario, RunEvaluator.Purpose.REPORT))
                .flatMap(evaluator -> evaluator.listeners().stream())
                .filter(sink -> sink.kinds().equals(TraceSink.ALL_KINDS))
                .forEach(sink -> unfiltered.add(sink.getClass().getSimpleName()));

        assertEquals(
                READ_EVERY_EVENT.keySet(),
                unfiltered,
                "override kinds() in the new check or metric, or list it with its reason");
    }

    private static void assertLaw(Scenario scenario) {
        RunResult filtered = ScenarioRun.of(scenario);
        RunResult unfiltered = new SimulatedRun(scenario)
                .wrapChecks(sink -> sink instanceof Digest ? sink : new Unfiltered(sink))
                .explain();

        assertEquals(report(unfiltered), report(filtered), scenario.name() + ", seed " + scenario.seed());
    }

    /// The verdicts with their reasons, the metrics, the tables and the answer.
    private static String report(RunResult result) {
        return JsonPrinter.print(new RunReport(result).document());
    }

    private static Scenario small(String name, String... settings) {
        return read(
                name,
                Iterables.concat(
                        SmallerInputs.shorterChain(name),
                        SmallerInputs.fewerNodes(read(name, List.of()), NODES_MAX),
                        List.of(settings)));
    }

    private static Scenario read(String name, Iterable<String> settings) {
        return new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), Overrides.of(ImmutableList.copyOf(settings)))
                .orThrow();
    }

    /// Passes everything on, and declares no kinds.
    private record Unfiltered(TraceSink sink) implements TraceSink {

        @Override
        public void on(TraceEvent event) {
            sink.on(event);
        }

        @Override
        public void onLostWithConnection(TraceEvent drop) {
            sink.onLostWithConnection(drop);
        }

        @Override
        public void onRetransmission() {
            sink.onRetransmission();
        }

        @Override
        public void onPartsOfFault(ImmutableList<ImmutableList<Address>> parts) {
            sink.onPartsOfFault(parts);
        }
    }
}
