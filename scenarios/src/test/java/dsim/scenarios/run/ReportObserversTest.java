package dsim.scenarios.run;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.algorithm.Algorithm;
import dsim.algorithm.SharedAggregates;
import dsim.check.ReportObserver;
import dsim.document.Section;
import dsim.document.Table;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.trace.TraceSink;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A program may pass the events to an algorithm's observers itself, without knowing that they read shared histories. */
class ReportObserversTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bully-leader-crash",
                "gcd-greetings",
                "arbitrage-bellman-ford",
                "chord-paper-ring",
                "berkeley-four-production-lines",
                "gossip-lab"
            })
    void giveTheTablesOfTheRun(String name) {
        AlgorithmRegistry registry = AlgorithmRegistry.ofClassPath();
        Scenario scenario = new ScenarioReader(registry)
                .read(name + ".yaml", registry.scenarios(), Overrides.none())
                .orThrow();
        Map<String, ReportObserver> observers = new LinkedHashMap<>();
        scenario.algorithms()
                .forEach(algorithm -> observersOf(algorithm, scenario).forEach(observers::putIfAbsent));

        RunResult result = ScenarioRun.of(scenario, observers.values().toArray(TraceSink[]::new));
        observers.values().forEach(observer -> observer.onEndOfRun(result.virtualNanos()));

        List<Section> own = observers.values().stream()
                .flatMap(observer -> observer.sections().stream())
                .toList();
        assertFalse(rowsOf(own).isEmpty());
        assertEquals(rowsOf(result.sections()), rowsOf(own));
    }

    private static <C extends Record> Map<String, ReportObserver> observersOf(
            Algorithm<C, ?, ?> algorithm, Scenario scenario) {
        Map<String, ReportObserver> alone = algorithm.reportObservers(scenario.deployment(algorithm));
        assertEquals(
                alone.keySet(),
                algorithm
                        .reportObservers(scenario.deployment(algorithm), new SharedAggregates())
                        .keySet());
        return alone;
    }

    private static List<String> rowsOf(List<Section> sections) {
        return sections.stream()
                .filter(Table.class::isInstance)
                .map(table -> ((Table) table).rows().toString())
                .toList();
    }
}
