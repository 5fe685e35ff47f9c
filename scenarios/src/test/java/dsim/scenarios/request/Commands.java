package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Calls commands whose words are separated by single spaces. */
record Commands(Path directory) {

    Shell.Said run(String command) {
        return Shell.in(directory).run(command.strip().split(" +", -1));
    }

    JsonNode json(String command) {
        Shell.Said said = run(command + " --json");
        assertTrue(said.out().startsWith("{"), command + ": " + said.err());
        return new ObjectMapper().readTree(said.out());
    }

    String digest(String command) {
        return json(command).required("digest").asString();
    }

    /** The commands that a refusal offers, without the name of the program. */
    List<String> offers(String command) {
        Shell.Said said = run(command);
        said.assertSays(ExitCode.USAGE);
        return said.err()
                .lines()
                .filter(line -> line.startsWith("  dsim "))
                .map(line -> line.substring("  dsim ".length()))
                .toList();
    }
}
