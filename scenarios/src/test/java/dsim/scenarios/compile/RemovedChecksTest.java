package dsim.scenarios.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.run.record.BrokenRecordException;
import dsim.scenarios.run.record.JsonReader;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemovedChecksTest {

    private static final String SCENARIO = """
        stop: {at: 9s}
        nodes: {p: {run: bully, count: 4}}
        expect:
          - {finally: leader-agreed}
          - {metric: messages.sent, max: 1, as-written: true}
        """;

    @TempDir
    Path directory;

    /// The marked check always fails, so the exit code shows whether it was judged.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run s.yaml                                                | 1
        run s.yaml --seed 9                                       | 1
        run s.yaml --set nodes.p.count=4                          | 1
        run s.yaml --set nodes.p.count=5                          | 0
        run s.yaml --set nodes.p.count=5 --set expect[1].max=2    | 1
        run same.yaml                                             | 1
        run larger.yaml                                           | 0
        sweep s.yaml --seeds 1..2                                 | 1
        sweep s.yaml --seeds 1..2 --vary nodes.p.count=3,5        | 0
        hunt s.yaml --seeds 1..2 --no-shrink                      | 1
        hunt s.yaml --seeds 1..2 --storm --faults duplicate       | 0
        hunt s.yaml --seeds 1..2 --faults crash                   | 0
        hunt only.yaml --seeds 1..2 --storm                       | 5
        """)
    void judgesAMarkedCheckOnlyIfTheSystemIsAsWritten(String command, int exitCode)
            throws IOException, BrokenRecordException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        Files.writeString(directory.resolve("only.yaml"), SCENARIO.replace("  - {finally: leader-agreed}\n", ""));
        Files.writeString(directory.resolve("same.yaml"), "{use: s.yaml, seed: 7}");
        Files.writeString(directory.resolve("larger.yaml"), "{use: s.yaml, nodes: {p: {count: 5}}}");

        Shell.Said said = Shell.in(directory).run((command + " --json").split(" ", -1));

        said.assertSays(exitCode);
        assertEquals(
                exitCode == 1 ? null : List.of("messages.sent"),
                JsonReader.object(said.out()).get("setAside"));
    }

    @Test
    void namesTheDeadlineOfACheck() throws BrokenRecordException {
        Shell.Said said =
                Shell.in(directory).run("run", "bully-smallest-wins", "--set", "network.latency=9ms", "--json");

        assertEquals(
                List.of("leader-agreed within 6s"),
                JsonReader.object(said.out()).get("setAside"));
    }

    @Test
    void replaysARecordWithoutTheCheck() throws IOException {
        Files.writeString(directory.resolve("s.yaml"), SCENARIO);
        Shell.in(directory)
                .run("run", "s.yaml", "--set", "nodes.p.count=5", "--out", "saved")
                .assertSays(0);

        Shell.in(directory).run("replay", "saved").assertSays(0);
    }
}
