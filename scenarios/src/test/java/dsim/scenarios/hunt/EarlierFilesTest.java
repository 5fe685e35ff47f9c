package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.ObjectMapper;

/// A hunt replaces no scenario of another hunt or of the user, and prints its result even if it cannot write.
class EarlierFilesTest {

    @ParameterizedTest
    @CsvSource({
        "bully-bug-old-leader --seeds 18..18, 1, hunt-bully-bug-old-leader-18",
        "raft-leader-crash --seeds 1 --set workload=, 5, hunt-raft-leader-crash-1-open"
    })
    @Tag("proof")
    void takesTheFirstNameThatIsFreeOrHasTheSameScenario(
            String arguments, int exitCode, String name, @TempDir Path directory) throws IOException {
        Shell shell = Shell.in(directory);
        String[] hunt = ("hunt " + arguments).split(" ");
        Path file = Files.writeString(directory.resolve(name + ".yaml"), "edited");

        shell.run(hunt).assertSays(exitCode, "run " + name + "-2.yaml");
        shell.run(hunt).assertSays(exitCode, "run " + name + "-2.yaml");

        assertEquals("edited", Files.readString(file));
        assertEquals(
                "format: 1",
                Files.readAllLines(directory.resolve(name + "-2.yaml")).getFirst());
        assertFalse(Files.exists(directory.resolve(name + "-3.yaml")));
    }

    /// The name of a file has at most 255 bytes.
    @Test
    void printsItsResultAndFailsIfTheScenarioCannotBeWritten(@TempDir Path directory) throws IOException {
        String name = "a".repeat(250) + ".yaml";
        Files.writeString(
                directory.resolve(name),
                "{stop: {at: 1s}, nodes: {n: {run: raft, count: 3}}, expect: [{always: logs-agree}]}");

        Shell.Said said = Shell.in(directory).run("hunt", name, "--seeds", "1", "--json");

        said.assertSays(2, "could not be written");
        assertEquals(0, new ObjectMapper().readTree(said.out()).get("failed").asInt());
    }

    @Test
    void printsItsResultIfThePageCannotBeWritten(@TempDir Path directory) throws IOException {
        Files.createDirectory(directory.resolve("hunt-bully-bug-old-leader-18.html"));

        Shell.Said said = Shell.in(directory).run("hunt", "bully-bug-old-leader", "--seeds", "18..18", "--json");

        assertEquals(2, said.exitCode());
        assertEquals(1, new ObjectMapper().readTree(said.out()).get("failed").asInt());
    }
}
