package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.DiagnosticFormatter;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class BuiltInsTest {

    static Stream<String> scenarios() {
        return AlgorithmRegistry.ofClassPath().scenarios().names().stream();
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void areValid(String scenario) {
        ParseResult reading = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read(scenario + ".yaml", AlgorithmRegistry.ofClassPath().scenarios(), Overrides.none());

        assertEquals("", reading.problemReport() + DiagnosticFormatter.of(reading.warnings(), "warning"));
        assertEquals(false, reading.orThrow().question().isEmpty());
        assertEquals(false, reading.orThrow().expected().isEmpty());
    }
}
