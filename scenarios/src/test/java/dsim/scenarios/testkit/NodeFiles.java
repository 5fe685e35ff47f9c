package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A directory in which a test writes and runs algorithms in one file. Blanks separate the words of a command.
public record NodeFiles(Path directory) {

    public Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" "));
    }

    /// The JSON report of a command that must have this exit code.
    public JsonNode json(int exitCode, String command) {
        Shell.Said said = dsim(command + " --json");
        assertEquals(exitCode, said.exitCode(), command + "\n" + said.err() + said.out());
        return JsonMapper.shared().readTree(said.out());
    }

    /// The number of messages in a run that must pass.
    public long sent(String command) {
        return json(0, command).required("metrics").required("messages.sent").asLong();
    }

    public void example(String name) {
        dsim("new node --example " + name).assertSays(0);
    }

    public void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    /// Replaces a text that the file must contain.
    public void edit(String file, String old, String replacement) throws IOException {
        String text = Files.readString(directory.resolve(file));
        assertTrue(text.contains(old), old);
        write(file, text.replace(old, replacement));
    }
}
