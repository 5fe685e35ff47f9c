package dsim.scenarios.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.YamlText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NumberedFileTest {

    private final Path directory;
    private final Console console;

    NumberedFileTest(@TempDir Path directory) {
        this.directory = directory;
        this.console = Shell.in(directory).console();
    }

    private String read(String name) throws IOException {
        return Files.readString(directory.resolve(name));
    }

    @Test
    void leavesTheBestScenarioSoFarIfTheSearchIsKilled() throws IOException {
        NumberedFile file = new NumberedFile(console, "found");

        file.update("seed: 1\n");
        file.update("seed: 2\n");

        assertEquals(
                Optional.of("2"),
                YamlText.mapping(read("found.yaml")).orElseThrow().text("seed"));
    }

    @Test
    void doesNotTakeTheFileOfASearchThatIsStillRunning() throws IOException {
        NumberedFile running = new NumberedFile(console, "found");
        NumberedFile finished = new NumberedFile(console, "found");

        running.update("seed: 1\n");
        finished.finish("seed: 1\n");
        running.finish("seed: 2\n");

        assertEquals(List.of("found", "found-2"), List.of(running.stem(), finished.stem()));
        assertEquals(List.of("seed: 2\n", "seed: 1\n"), List.of(read("found.yaml"), read("found-2.yaml")));
        assertTrue(finished.isWritten());
    }

    @Test
    void givesUpItsNameIfAnEarlierFileHasTheSameScenario() throws IOException {
        Files.createDirectory(directory.resolve("found.yaml"));
        Files.writeString(directory.resolve("found-2.yaml"), "seed: 1\n");
        NumberedFile file = new NumberedFile(console, "found");

        file.update("seed: 2\n");
        file.finish("seed: 1\n");

        assertEquals("found-2.yaml", file.toString());
        assertEquals("seed: 1\n", read("found-2.yaml"));
        assertFalse(Files.exists(directory.resolve("found-3.yaml")));
    }

    @Test
    void keepsTheErrorOfAnUnwrittenFileForTheReport() {
        NumberedFile file = new NumberedFile(console, "missing/found");

        file.update("seed: 1\n");
        file.finish("seed: 1\n");

        assertFalse(file.isWritten());
        assertThrows(UsageException.class, file::report);
    }

    /// The link into a missing directory stands for a full disk: the name is reserved, but writing fails.
    @Test
    void leavesNoEmptyScenarioIfWritingFails() throws IOException {
        NumberedFile file = new NumberedFile(console, "found");
        Files.delete(directory.resolve("found.yaml"));
        Files.createSymbolicLink(directory.resolve("found.yaml"), Path.of("missing/found.yaml"));

        file.finish("seed: 1\n");

        assertFalse(file.isWritten());
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void leavesNoTemporaryFileIfItCannotReplaceItsFile() throws IOException {
        NumberedFile file = new NumberedFile(console, "found");
        Files.delete(directory.resolve("found.yaml"));
        Files.createDirectory(directory.resolve("found.yaml"));

        file.update("seed: 1\n");

        assertFalse(file.isWritten());
        assertThat(directory.toFile().list()).containsExactly("found.yaml");
    }
}
