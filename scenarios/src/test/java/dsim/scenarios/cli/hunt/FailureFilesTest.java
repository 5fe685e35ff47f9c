package dsim.scenarios.cli.hunt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.random.Seed;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.Stages;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.hunt.shrink.ScenarioShrinker;
import dsim.scenarios.hunt.shrink.ScenarioShrinker.Failing;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The files of a failure, during the shrinking and after it.
class FailureFilesTest {

    /// The run ends before anybody notices that the leader has crashed.
    private static final String SCENARIO = """
            stop: {at: 5001ms}
            nodes: {p: {run: bully, count: %d}}
            faults: [{at: 5s, crash: leader}]
            expect: [{finally: leader-agreed}]
            """;

    private final Path directory;
    private final Console console;
    private final FailureFiles files = new FailureFiles();

    FailureFilesTest(@TempDir Path directory) {
        this.directory = directory;
        this.console = Shell.in(directory).console();
    }

    private Failing failing(int nodes) {
        ParseResult reading = new ScenarioReader(console.algorithms()).read("s.yaml", SCENARIO.formatted(nodes));
        return ScenarioShrinker.explicit(reading.draft().orElseThrow(), Seed.of(1), "hunt");
    }

    private FailureFiles.Found keep(String name, Failing first, Interruption interruption) {
        return files.keep(console, new Stages(console, interruption), name, first.draft(), first.failure());
    }

    private int nodesIn(String name) throws IOException {
        String text = Files.readString(directory.resolve(name));
        return new ScenarioReader(console.algorithms())
                .read(name, text)
                .orThrow()
                .groups()
                .getFirst()
                .addresses()
                .size();
    }

    @Test
    void savesEachSmallerScenarioAtOnceUntilTheFileIsFinal() throws IOException {
        try (Interruption interruption = new Interruption(console)) {
            FailureFiles.Found found = keep("found", failing(5), interruption);
            assertEquals(5, nodesIn("found.yaml"));

            found.onSmaller(failing(4));
            assertEquals(4, nodesIn("found.yaml"));

            found.finish();
            found.onSmaller(failing(3));
            assertEquals(4, nodesIn("found.yaml"));
        }
    }

    @Test
    void offersNoCommandForAScenarioThatItCouldNotWrite() {
        ScenarioDraft draft = failing(2).draft();

        assertThat(files.keepOpen(console, "found", draft).next()).hasSize(1);
        assertThat(files.keepOpen(console, "missing/found", draft).next()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void writesASmallerScenarioAndAPassingNeighbourOnlyIfItShrinks(boolean shrinks) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO.formatted(4));

        new Commands(directory)
                .run("hunt s.yaml --seeds 1..1 --jobs 1 " + (shrinks ? "" : "--no-shrink"))
                .assertSays(ExitCode.FAILED);

        assertEquals(shrinks ? 2 : 4, nodesIn("hunt-s-1.yaml"));
        assertEquals(shrinks, Files.exists(directory.resolve("hunt-s-1-passes.yaml")));
        assertThat(directory.resolve("hunt-s-1.html")).exists();
    }
}
