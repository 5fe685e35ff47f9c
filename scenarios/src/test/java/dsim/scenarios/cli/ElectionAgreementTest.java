package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** The metric {@code election.agreement} of users' programs, whose lines say when they agree. */
class ElectionAgreementTest {

    @TempDir
    private Path directory;

    @Test
    void countsTheTimeFromTheLastFollowerToTheCrashOfTheLeader() throws IOException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("node.py"), """
            import sys, time
            time.sleep(int(sys.argv[1]))
            print("leader p1")
            time.sleep(100)
            """);
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 10s}
            nodes: {p: {python: "node.py {n}", count: 3, watch: [{line: 'leader (.+)', leader: $1}]}}
            faults: [{at: 7s, crash: p1}]
            """);

        JsonNode sweep = new ObjectMapper()
                .readTree(Shell.in(directory)
                        .run("sweep", "s.yaml", "--seeds", "1", "--json")
                        .out());

        assertEquals(
                (7 - 3) / 10.0,
                sweep.at("/results/0/metrics/election.agreement").asDouble(),
                0.01);
    }
}
