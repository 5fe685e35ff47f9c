package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The metric `election.agreement` of Raft and of users' programs.
class ElectionAgreementTest {

    @TempDir
    private Path directory;

    /// Followers learn of a leader one latency after its election. A node that is cut off never learns of it.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | ''                                                   | 0
        3 | ''                                                   | 0.001
        5 | {at: 2s, crash: leader}                              | 0.002
        5 | {at: 2s, for: 9s, pause: leader}                     | 0.002
        3 | {at: 1ms, partition: {blocks: [[p1, p2], [p3]]}}     | 5
        """)
    void lagsBehindTheLeaderOfRaft(int nodes, String fault, double lagSeconds) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 5s}\nnetwork: {latency: 1ms}\nnodes: {p: {run: raft, count: " + nodes + "}}\nfaults: ["
                        + fault + "]");

        JsonNode runs = new ObjectMapper()
                .readTree(Shell.in(directory)
                        .run("sweep", "s.yaml", "--seeds", "1..5", "--json")
                        .out())
                .get("results");

        assertEquals(5, runs.size());
        for (JsonNode run : runs) {
            double ledSeconds = 5 - run.at("/metrics/raft.leaderless").asDouble();
            assertEquals(
                    Math.max(0, ledSeconds - lagSeconds),
                    5 * run.at("/metrics/election.agreement").asDouble(),
                    1e-6);
        }
    }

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
