package dsim.scenarios.program.check;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Incomplete rules are refused, and the checks of leaders work together with faults and actors.
@Tag("proof")
class ReplicaChecksIT {

    private PythonLab lab;

    @BeforeEach
    void writeProgram(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("a.py", """
            for line in sys.argv[2].split('/')[int(sys.argv[1]) - 1].split(','):
                time.sleep(99 if line == 'stay' else 1)
                print(line)
            """);
    }

    /// Slashes separate the nodes, and commas the lines of one node.
    private Shell.Said run(String rules, String check, String lines) throws IOException {
        long nodes = 1 + lines.chars().filter(each -> each == '/').count();
        return lab.run("nodes: {p: {python: 'a.py {n} \"" + lines + "\"', count: " + nodes + ", watch: [" + rules
                + "]}}\nexpect: [{" + check + "}]");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"term: 1", "fail: false", "fail: true, end: x", "begin: cas, value: 1", "begin: get, expected: 1"
            })
    void refusesAnIncompleteRule(String rule) throws IOException {
        run("{line: x, " + rule + "}", "always: unique", "x").assertSays(2, "s.yaml: 1 problem", "2:55");
    }

    @Test
    void aFaultCanWaitUntilAProgramLeads() throws IOException {
        String scenario = """
            nodes: {p: {python: 'a.py {n} stay/x,won,stay', count: 2, watch: [{line: won, leader: self}]}}
            expect: [{finally: has-leader}]
            """;

        lab.run(scenario + "faults: [{when: has-leader, for: 1s, pause: leader}]")
                .assertSays(0);
        lab.run(scenario + "faults: [{when: has-leader, pause: leader}]")
                .assertSays(1, "2.000 p2 leads 2.000 p2 pauses", "no node leads");
    }

    @Test
    void raftKeepsItsOwnCheckBesideAProgram() throws IOException {
        lab.run(
                        "stop: {at: 2s}\nnodes: {p: {python: a.py 1 x}, n: {run: raft, count: 3}}\nexpect: [{always: one-leader-per-term}, {finally: has-leader}]")
                .assertSays(0);
    }
}
