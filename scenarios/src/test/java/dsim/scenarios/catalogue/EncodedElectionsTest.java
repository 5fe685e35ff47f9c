package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Ascii;
import com.google.common.collect.Lists;
import dsim.algorithms.gcd.protocol.Dialect;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// An election has the same verdict and cost whether its nodes exchange objects or bytes.
class EncodedElectionsTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();
    private static final List<Integer> RISING = List.of(1, 2, 3, 4, 5);
    private static final List<List<Integer>> ORDERS = List.of(RISING, RISING.reversed(), List.of(3, 1, 5, 2, 4));
    private static final String LATECOMERS = "10s";
    private static final List<String> FAULTS =
            List.of("", "{at: 55s, crash: leader}", "{at: 55s, for: 20s, crash: leader}");

    static Stream<Arguments> cases() {
        Stream<String> dialects =
                Stream.of(Dialect.values()).map(dialect -> gcdBully(Ascii.toLowerCase(dialect.name())));
        List<String> algorithms = Stream.concat(
                        Stream.of(
                                "bully",
                                "ring",
                                "chang-roberts",
                                gcdBully("f24, asking: members, announcing: identity")),
                        dialects)
                .toList();
        return Lists.<Object>cartesianProduct(algorithms, ORDERS, List.of("1ms", LATECOMERS), FAULTS).stream()
                .map(values -> Arguments.of(values.toArray()));
    }

    private static String gcdBully(String dialect) {
        return "gcd-bully, params: {dialect: " + dialect + "}";
    }

    private static String scenario(String algorithm, List<Integer> order, String pause, String fault) {
        return """
            seed: 1
            stop: {at: 100s}
            nodes:
              %s
              p: {run: %s, count: 5, identity: %s, start: {every: %s}}
            faults: [%s]
            expect: [{always: at-most-one-leader}, {finally: leader-agreed}]
            """.formatted(
                        algorithm.startsWith("gcd") ? "gcd: {run: gcd, params: {dialect: any}}" : "",
                        algorithm,
                        Lists.transform(order, days -> "{days: " + days + ", su-id: " + (1_000_000 + days) + "}"),
                        pause,
                        fault);
    }

    private static RunResult run(String scenario, boolean isEncoded) {
        String network = "network: {latency: 10ms" + (isEncoded ? ", codec: always}" : "}");
        return ScenarioRun.evaluate(new ScenarioReader(REGISTRY)
                .read("election.yaml", scenario + network)
                .orThrow());
    }

    private static double value(RunResult run, String metric) {
        return run.metrics().get(metric).value().orElse(0);
    }

    @ParameterizedTest
    @MethodSource("cases")
    @Tag("proof")
    void keepTheirVerdictsAndCosts(String algorithm, List<Integer> order, String pause, String fault) {
        String scenario = scenario(algorithm, order, pause, fault);

        RunResult plain = run(scenario, false);
        RunResult encoded = run(scenario, true);

        assertEquals(plain.outcome(), encoded.outcome());
        assertEquals(value(plain, "election.count"), value(encoded, "election.count"), "elections");
        if (algorithm.equals(gcdBully("f24"))) {
            // The bytes cannot tell dsim's ELECTION from a published program's ELECTION, which needs a second OK at its
            // listener.
            assertEquals(deliveredElections(plain), sent(plain, "OK"));
            assertEquals(2 * deliveredElections(encoded), sent(encoded, "OK"));
        } else {
            assertEquals(value(plain, "election.messages"), value(encoded, "election.messages"));
        }
    }

    private static double sent(RunResult run, String type) {
        return run.metrics().get("election.messages").parts().get(type);
    }

    private static double deliveredElections(RunResult run) {
        return sent(run, "ELECTION") - sent(run, "ELECTION-to-dead");
    }

    /// Each newcomer is the strongest member, and tells the earlier members.
    @ParameterizedTest
    @ValueSource(strings = {"f22", "f23", "f25"})
    void costOnlyTheAnnouncementsInRisingOrder(String dialect) {
        RunResult encoded = run(scenario(gcdBully(dialect), RISING, LATECOMERS, ""), true);

        assertEquals(1 + 2 + 3 + 4, value(encoded, "election.messages"));
    }
}
