package dsim.scenarios.program.watch;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for histories, states, unique values and terms, from printed lines to the exit code. */
@Tag("proof")
class ReplicaChecksIT {

    private static final String OPERATIONS =
            "{line: 'cas (\\w+) (\\w+)', begin: cas, expected: $1, value: $2}, {line: 'ok (\\w+)', end: $1}, {line: refused, fail: true}";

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

    /** Slashes separate the nodes, and commas the lines of one node. */
    private Shell.Said run(String rules, String check, String lines) throws IOException {
        long nodes = 1 + lines.chars().filter(each -> each == '/').count();
        return lab.run("nodes: {p: {python: 'a.py {n} \"" + lines + "\"', count: " + nodes + ", watch: [" + rules
                + "]}}\nexpect: [{" + check + "}]");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "cas None 1,ok True,cas 2 3,ok false|0",
                "cas None 1,refused,cas 1 2,ok true|1",
                "cas None 1,cas 1 2,ok true|0",
                "cas None 1,ok maybe|5"
            })
    void judgesAHistory(String lines, int exitCode) throws IOException {
        run(OPERATIONS, "linearizable: register", lines).assertSays(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1,2/2|0", "1,2/1|1", "1/2,stay/2,stay|0", "1,stay/1,stay/stay|5"})
    void comparesStates(String lines, int exitCode) throws IOException {
        run("{line: '(\\d)', state: $1}", "finally: same-state", lines).assertSays(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1,2/3|0", "1,2/1|1", "1|5"})
    void findsARepeatedValue(String lines, int exitCode) throws IOException {
        run("{line: '(\\d)', unique: $1}", "always: unique", lines).assertSays(exitCode);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1,1/2|0", "1,2/2|1", "1,2|5"})
    void findsTwoLeadersOfATerm(String lines, int exitCode) throws IOException {
        run("{line: '(\\d)', leader: self, term: $1}", "always: one-leader-per-term", lines)
                .assertSays(exitCode);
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
                .assertSays(1, "2.000 p2 leads 2.000 p2 pauses 2.000 no node leads");
    }

    @Test
    void raftKeepsItsOwnCheckBesideAProgram() throws IOException {
        lab.run(
                        "stop: {at: 2s}\nnodes: {p: {python: a.py 1 x}, n: {run: raft, count: 3}}\nexpect: [{always: one-leader-per-term}, {finally: has-leader}]")
                .assertSays(0);
    }
}
