package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.model.Group;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Laws of saved runs, over all small shipped scenarios. The oracles are the whole command, and the page of the whole run. */
@Tag("proof")
class SavedRunLawsTest {

    private static final int NODES_MAX = 20;

    @TempDir
    private Path directory;

    static Stream<String> smallScenarios() {
        Console console = Shell.in(Path.of("")).console();
        ScenarioSource source = new ScenarioSource(console);
        return console.algorithms().scenarios().names().stream()
                .filter(name -> source.read(name, Overrides.none()).orThrow().groups().stream()
                                .mapToInt(Group::size)
                                .sum()
                        <= NODES_MAX);
    }

    private JsonNode json(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));
        assertTrue(said.out().startsWith("{"), command + ": " + said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private static void assertSameRun(JsonNode expected, JsonNode actual) {
        for (String field : List.of("digest", "verdict", "checks", "setAside")) {
            assertEquals(expected.get(field), actual.get(field), field);
        }
    }

    @ParameterizedTest
    @MethodSource("smallScenarios")
    void holdFor(String scenario) {
        String whole = "run " + scenario + " --seed 11 --latency 3ms..9ms";
        JsonNode saved = json(whole + " --out saved");

        assertSameRun(saved, json("run saved"));
        assertSameRun(json(whole + " --loss 2%"), json("run saved --loss 2%"));
    }
}
