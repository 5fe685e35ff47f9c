package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** On a network without loss, the scenario's plan says what each election belongs to. */
class ElectionCausesTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully | faults: [{at: 5s, crash: leader, for: 10s}] | start, crash, restart
        ring  | faults: [{at: 5s, crash: leader, for: 10s}] | crash, restart
        bully | faults: [{at: 5s, crash: p1, for: 1s}]      | start, restart
        bully | faults: [{at: 5s, pause: leader, for: 10s}] | start, pause, resumption
        bully | faults: [{at: 5s, partition: {of: p, into: 2}}] | start, partition
        bully | workload: [{at: 5s, do: elect, node: p2}]   | start, false alarm
        ring  | workload: [{at: 5s, do: elect, node: p2}]   | false alarm
        """)
    void namesTheCauseOfEachElection(String algorithm, String plan, String causes) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 25s}\nnodes: {p: {run: " + algorithm + ", count: 4, params: {probe-every: 1s}}}\n" + plan);

        JsonNode run = new ObjectMapper()
                .readTree(Shell.in(directory).run("run", "s.yaml", "--json").out());

        assertEquals(causes, String.join(", ", run.get("elections").findValuesAsString("cause")));
    }
}
