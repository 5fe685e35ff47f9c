package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import dsim.document.Table;
import dsim.document.Value;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Over drawn configurations, every exact figure that theory prints equals the measurement, and every bound holds.
class TheoryHoldsTest {
    private static final int CONFIGURATIONS = Integer.getInteger("configurations", 150);

    /// In a template, `<a|b>` is one of the alternatives.
    private static final Pattern CHOICE = Pattern.compile("<([^<>]*)>");

    private static final String NETWORK = """
        network: {latency: <10ms|10ms|1ms..60ms|1ms..60ms|100ms..400ms|900ms>, order: <fifo|any><|||||, loss: 3%|, duplicate: 5%>}
        """;
    private static final String FAULTS = """
        faults: [<||{at: <1s|5010ms|5600ms|15s>, <|for: 2s, ><crash|crash|pause>: <p1|p4|p4|[p2, p4]>}>]
        """;

    /// A statement with numbers, and what the run must have measured.
    private record Claim(String pattern, BiPredicate<double[], RunResult> holds) {}

    private static final Claim TOTAL =
            new Claim("= (\\d+) \\(ELECTION", (said, run) -> said[0] == value(run, "election.messages"));

    private static double value(RunResult run, String metric) {
        return Objects.requireNonNull(run.metrics().get(metric)).value().orElseThrow();
    }

    private static ImmutableMap<String, Double> parts(RunResult run, String metric) {
        return Objects.requireNonNull(run.metrics().get(metric)).parts();
    }

    private static ImmutableList<Value> election(RunResult run, double number) {
        return ((Table) Iterables.find(run.sections(), section -> section.key().equals("elections")))
                .rows()
                .get((int) number - 1);
    }

    private static String draw(String template, Rng rng) {
        String drawn = CHOICE.matcher(template)
                .replaceAll(choice -> rng.pick(Splitter.on('|').splitToList(choice.group(1))));
        return drawn.equals(template) ? drawn : draw(drawn, rng);
    }

    private static void assertHolds(int configurations, String template, Claim... claims) {
        Set<Claim> untested = new HashSet<>(List.of(claims));
        for (int seed = 1; seed <= configurations; seed++) {
            String yaml =
                    "seed: " + seed + "\n" + draw(template, new Rng(StreamKey.of(Seed.of(seed), "configuration")));
            RunResult run = ScenarioRun.of(Scenario.parse(yaml));
            for (Claim claim : claims) {
                Matcher statement = Pattern.compile(claim.pattern()).matcher(String.join("\n", run.theory()));
                while (statement.find()) {
                    double[] said = IntStream.rangeClosed(1, statement.groupCount())
                            .mapToDouble(i -> Double.parseDouble(statement.group(i)))
                            .toArray();
                    assertTrue(claim.holds().test(said, run), statement.group() + "\n" + yaml);
                    untested.remove(claim);
                }
            }
        }
        assertEquals(List.of(), untested.stream().map(Claim::pattern).toList(), "never printed");
    }

    @ParameterizedTest
    @ValueSource(strings = {"bully", "ring", "chang-roberts"})
    @Tag("proof")
    void forElections(String algorithm) {
        assertHolds(
                CONFIGURATIONS,
                NETWORK
                        + FAULTS
                        + """
                        stop: {at: <16s|30s>}
                        workload: [<|{at: <5s|5s|15s|15970ms>, do: elect, node: <p1|p3|[p1, p2]|p>}<||, {at: <5020ms|5550ms|9s>, do: elect, node: p2}>>]
                        nodes:
                          p:
                            run: ALGORITHM
                            count: <4|4|7>
                            <||identity: {days: 1..365, su-id: 1..999}>
                            <||||start: {every: 15ms}>
                            params: {initial-leader: <none|highest>, order: <largest|largest|smallest>, transport: <datagram|stream>PROBES}
                        """.replace("ALGORITHM", algorithm).replace(
                                "PROBES", algorithm.equals("chang-roberts") ? "" : ", probe-every: <never|1s>"),
                TOTAL,
                new Claim(
                        "election (\\d+) at .* = (\\d+) messages",
                        (said, run) -> ((Value.Total) election(run, said[0]).getLast())
                                .value()
                                .orElseThrow()
                                .equals(new Value.Quantity(said[1], 0, ""))));
    }

    @Test
    @Tag("proof")
    void forGroupsOfAGcd() {
        assertHolds(
                CONFIGURATIONS,
                NETWORK + FAULTS + """
                    stop: {at: 40s}
                    nodes:
                      g: {run: gcd}
                      p: {run: gcd-bully, count: <4|5>, identity: {days: 1..365, su-id: 1000000..9999999},
                          start: {at: 1ms, every: <10ms|1s|5s|5s>}, params: {gcd: g}}
                    """,
                TOTAL,
                new Claim(
                        "from (\\d+) .* to (\\d+)",
                        (said, run) -> said[0] <= value(run, "election.messages")
                                && value(run, "election.messages") <= said[1]));
    }

    @Test
    @Tag("proof")
    void forGossip() {
        assertHolds(
                CONFIGURATIONS,
                NETWORK + FAULTS + """
                    stop: {at: 70s}
                    nodes:
                      seed: {run: gossip-seed, count: <1|3><||, params: {list-limit: <1|3>}>}
                      p: {run: gossip-peer, count: <4|9>, start: {at: 1ms, every: <1ms|50ms|1s|1s>},
                          params: {attach: <top-half|top-half-exclusive|preferential|uniform|everybody|capped-random>}}
                    """,
                new Claim(
                        "(?:with|=) (\\d+) links(?!.*before any crash)",
                        (said, run) -> said[0] == value(run, "overlay.edges")),
                new Claim("at most (\\d+) links", (said, run) -> value(run, "overlay.edges") <= said[0]),
                new Claim(
                        "crash after (\\d+) to (\\d+) s",
                        (said, run) -> Objects.requireNonNull(run.metrics().get("gossip.detection")).value().stream()
                                .allMatch(seconds -> said[0] - 0.9 <= seconds && seconds <= said[1])));
    }

    /// The formula is an approximation, and each run has one ring.
    @Test
    @Tag("proof")
    void forChord() {
        assertHolds(
                CONFIGURATIONS / 4,
                NETWORK + FAULTS + """
                    stop: {at: 16s}
                    nodes:
                      p: {run: chord, count: <12|40>, params: {begin: <complete|complete|empty>, identifiers: random, bits: <8|24>,
                          successors: <1|3|8>, rules: <corrected|classroom>, lookups: <iterative|recursive>, lookup-every: 1s}}
                    """,
                new Claim(
                        "= ([\\d.]+) members",
                        (said, run) -> Math.abs(said[0]
                                        - parts(run, "chord.path-length").getOrDefault("with-owner", 0.0))
                                < 0.7));
    }

    @Test
    @Tag("proof")
    void forCristian() {
        assertHolds(
                CONFIGURATIONS,
                NETWORK + FAULTS + """
                    stop: {at: 16s}
                    nodes:
                      server: {run: time-server}
                      p: {run: cristian, count: 4, clock: {drift: <0|500>ppm}, params: {every: 2s, min-delay: <0s|10ms|50ms>}}
                    """,
                new Claim(
                        "off by at most",
                        (_, run) -> parts(run, "clock.error").getOrDefault("largest", Double.NaN)
                                <= parts(run, "clock.error").getOrDefault("largest-bound", Double.NaN)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"1MiB", "260KiB"})
    @Tag("proof")
    void forSwarms(String size) {
        assertHolds(
                CONFIGURATIONS / 4,
                NETWORK + FAULTS + """
                    stop: {at: <16s|200s>}
                    nodes:
                      tracker: {run: torrent-tracker}
                      seed: {run: torrent-peer, count: <1|1|2>, up: {rate: <1|4>Mbit/s, queue: 1h}, params: {seed: true, size: SIZE}}
                      p: {run: torrent-peer, count: <4|6>, up: {rate: 1Mbit/s, queue: 1h}, params: {size: SIZE}}
                    """.replace("SIZE", size),
                new Claim(
                        "(?:u_i\\)\\) =|minimum:) ([\\d.]+) s",
                        (said, run) -> said[0] - 0.05 <= value(run, "distribution.time")));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"p1 | 1", "[p1, p3] | 2", "p | 5"})
    void theTableCountsOnlyNodesThatStartByThemselves(String nodes, int starters) {
        RunResult run = ScenarioRun.of(Scenario.parse("{stop: {at: 9s}, workload: [{at: 1s, do: elect, node: " + nodes
                + "}]," + " nodes: {p: {run: bully, count: 5, params: {initial-leader: highest}}}}"));

        assertEquals(Value.of(starters), election(run, 1).get(1));
    }

    @ParameterizedTest
    @CsvSource({"gcd-seven-join, = 133 (", "bully-coordinator-collapses, = 34 (", "gossip-classroom, 25 links"})
    void isPrintedWhereItApplies(String name, String figure) {
        AlgorithmRegistry registry = AlgorithmRegistry.ofClassPath();

        RunResult run = ScenarioRun.of(new ScenarioReader(registry)
                .read(name + ".yaml", registry.scenarios(), Overrides.none())
                .orThrow());

        assertTrue(run.theory().toString().contains(figure), run.theory().toString());
    }
}
