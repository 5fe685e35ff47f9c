package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.algorithms.election.history.ElectionCost;
import dsim.algorithms.gcd.history.GcdTheory;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.Measured;
import dsim.scenarios.run.ScenarioRun;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Joining one after the other costs what theory says, through both codecs. */
class GcdJoinCostTest {

    private static Measured joins(int n, IntUnaryOperator days) {
        String identities = IntStream.range(0, n)
                .mapToObj(i -> "{days: %d, su-id: %d}".formatted(days.applyAsInt(i), 1_000_000 + i))
                .collect(Collectors.joining(", "));
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("joins.yaml", """
                        seed: 1
                        stop: {at: %ds}
                        network: {latency: 10ms, codec: always}
                        nodes:
                          g: {run: gcd}
                          p:
                            run: gcd-bully
                            count: %d
                            identity: [%s]
                            start: {every: 4s}
                            params: {gcd: g, probe-after: never}
                        """.formatted(4 * n, n, identities))
                .orThrow();
        return Objects.requireNonNull(ScenarioRun.of(scenario).metrics().get("election.messages"));
    }

    private static void assertCost(ElectionCost theory, Measured measured) {
        theory.parts()
                .forEach((kind, count) -> assertEquals(count, measured.parts().get(kind), kind));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 8})
    void isLeastInAscendingOrder(int n) {
        assertCost(GcdTheory.ascending(n), joins(n, i -> i + 1));
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 8})
    void isMostInDescendingOrder(int n) {
        assertCost(GcdTheory.descending(n), joins(n, i -> n - i));
    }
}
