package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A thousand Chord nodes under churn, beside table III of Stoica et al., IEEE/ACM Trans. Networking 11(1), 2003: 3.8 to 4.1 hops,
 * at most 0.5 timeouts a lookup, fewer than one failure in a hundred.
 */
class ChordChurnTest {

    private static final AlgorithmRegistry ALGORITHMS = AlgorithmRegistry.ofClassPath();

    /** A run in which nodes stay for this time on average. */
    private static RunResult run(String session) {
        ImmutableList<String> overrides = ImmutableList.of("nodes.n.params.session=" + session);
        return ScenarioRun.of(new ScenarioReader(ALGORITHMS)
                .read("chord-churn.yaml", ALGORITHMS.scenarios(), Overrides.of(overrides))
                .orThrow());
    }

    private static double value(RunResult run, String metric) {
        return Objects.requireNonNull(run.metrics().get(metric)).value().orElseThrow();
    }

    @Tag("proof")
    @Test
    void matchesTheMeasurementsOfThePaper() {
        RunResult rare = run("20000s"); // 0.05 joins and failures a second, each
        RunResult frequent = run("2500s"); // 0.4

        for (RunResult run : ImmutableList.of(rare, frequent)) {
            double hops =
                    Objects.requireNonNull(Objects.requireNonNull(run.metrics().get("chord.path-length"))
                            .parts()
                            .get("with-owner"));
            assertAll(
                    () -> assertTrue(hops > 3.75 && hops < 4.15, "hops " + hops),
                    () -> assertTrue(value(run, "chord.failures") < 0.01, "failures"),
                    () -> assertTrue(value(run, "chord.timeouts") < 0.5, "timeouts"));
        }
        assertTrue(value(frequent, "chord.timeouts") > 2 * value(rare, "chord.timeouts"));
    }
}
