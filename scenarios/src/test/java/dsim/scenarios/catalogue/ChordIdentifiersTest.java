package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.chord.protocol.ChordObservation.LookedUp;
import dsim.random.Seed;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.run.ScenarioRun;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Rings with given identifiers, and with those of a seed.
class ChordIdentifiersTest {
    private static Scenario ring(int count, String params, String workload) {
        return Scenario.parse("{stop: {at: 30s}, workload: [" + workload + "], nodes: {n: {run: chord, count: " + count
                + ", params: {begin: complete, successors: 1, replicas: 1, stabilise-every: 1h, " + params + "}}}}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"corrected", "classroom"})
    void theLookupOfThePaperTakesItsWay(String rules) {
        List<String> ways = new ArrayList<>();

        ScenarioRun.evaluate(
                ring(
                        10,
                        "bits: 6, ids: [1, 8, 14, 21, 32, 38, 42, 48, 51, 56], rules: " + rules,
                        "{at: 1s, do: lookup, node: n2, key: 54}"),
                event -> {
                    if (event.subject() instanceof LookedUp lookup) {
                        ways.add(lookup.self() + " " + lookup.path() + " "
                                + lookup.owner().orElseThrow());
                    }
                });

        assertEquals(List.of("8 [42, 51] 56"), ways);
    }

    /// Random rings of 8 have a mean of 1.14 and a deviation of 0.11.
    @Tag("proof")
    @Test
    void seedsSampleRandomRings() {
        Scenario scenario = ring(8, "identifiers: random, lookup-every: 1s", "");

        double mean = IntStream.rangeClosed(1, 50)
                .mapToObj(seed -> ScenarioRun.evaluate(scenario.withSeed(Seed.of(seed))))
                .mapToDouble(run -> Objects.requireNonNull(run.metrics().get("chord.path-length"))
                        .value()
                        .orElseThrow())
                .average()
                .orElseThrow();

        assertEquals(1.14, mean, 0.06);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "3 | ids: [1, 2] | --nodes 2",
                "3 | ids: [1, 2, 2] | repeats an identifier",
                "2 | bits: 3, ids: [1, 8] | 8 needs more than 3 bits",
                "9 | bits: 3, identifiers: random | 9 members need more",
                "2 | ids: [1, 2], identifiers: random | cannot be combined"
            })
    void impossibleRingsAreRefused(int count, String params, String error) {
        String message = assertThrows(IllegalArgumentException.class, () -> ring(count, params, ""))
                .toString();

        assertTrue(message.contains(error), message);
    }
}
