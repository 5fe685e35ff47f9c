package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class GivenChordIdsTest {
    @TempDir
    private Path directory;

    @Test
    void areTheOnlyNamesInTheStepsAndTheAnswer() {
        Shell.Said said = Shell.in(directory)
                .run("run", "chord", "--bits", "5", "--ids", "1,9,28", "--crash", "9@70s", "--narrate", "--brief");

        said.assertSays(0, "node 9", "node 28");
        assertFalse(Pattern.compile("\\bn[123]\\b").matcher(said.out()).find(), said.out());
    }

    @Test
    void leaveTheNamesOfNodesInJson() {
        String json = Shell.in(directory)
                .run("run", "chord", "--bits", "5", "--ids", "1,9,28", "--json")
                .out();

        JsonNode first = JsonMapper.shared().readTree(json).at("/ring/0");
        assertEquals("n1", first.path("member").asString());
        assertEquals("n3", first.path("predecessor").asString());
        assertEquals("n2 n3", first.path("fingers").asString());
    }
}
