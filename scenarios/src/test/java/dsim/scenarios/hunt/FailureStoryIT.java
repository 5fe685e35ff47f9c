package dsim.scenarios.hunt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The story of a failure, and the number of runs that `hunt` needs for it.
@Tag("proof")
class FailureStoryIT {

    private static final String HISTORY = """
        nodes:
          a:
            python: a.py "LINES"
            watch:
              - {line: 'put (.)', begin: put, value: $1}
              - {line: 'cas (.) (.)', begin: cas, expected: $1, value: $2}
              - {line: get, begin: get}
              - {line: 'ok ?(.*)', end: $1}
              - {line: refused, fail: true}
        expect: [{linearizable: register}]
        """;

    private PythonLab lab;

    @BeforeEach
    void writeProgram(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("a.py", "for line in sys.argv[1].split(','):\n    time.sleep(1)\n    print(line)\n");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "put A,ok,put B,get,ok B,get,ok A|a read B, and later read the older A",
                "put A,ok,get,ok None|a wrote A, and later read nothing",
                "put A,refused,get,ok A|a read A, although that write was refused",
                "get,ok A|Nobody had written that value",
                "put A,ok,cas A B,ok true,cas A C,ok true|compare-and-set found the older A"
            })
    void namesTheContradiction(String lines, String sentence) throws IOException {
        lab.run(HISTORY.replace("LINES", lines)).assertSays(1, sentence);
    }

    @Test
    void theStoryAndTheShrunkRunEndAtTheLastQuotedAnswer() throws IOException {
        lab.run(HISTORY.replace("LINES", "put A,ok,put B,get,ok B,get,ok A,later"));

        Shell.Said said = lab.dsim("run s.yaml --details");

        said.assertSays(1, "3.000 a writes B (no answer before the failure)", "7.000 a: ok A");
        assertFalse(said.out().contains("a: later"), said.out());
        lab.dsim("hunt s.yaml --seeds 1 --no-variations --details").assertSays(1, "stop: {at: 7.001s}");
    }

    @Test
    void listsAWaitingFaultBetweenTheFactsThatContradictEachOther() throws IOException {
        lab.run("""
            nodes: {a: {python: 'a.py id1,id2,id3,id4', watch: [{line: 'id(.)', unique: $1}]}}
            faults: [{at: 2500ms, when: {prints: id}, for: 1s, crash: trigger}]
            expect: [{always: unique}]
            """).assertSays(1, "1.000 a issues 1", "3.000 a crashes, and restarts at 4.000 s 5.000 a issues 1");

        lab.dsim("hunt s.yaml --seeds 1 --no-variations --details").assertSays(1, "at: 3.001s", "crash: a");
    }

    @Test
    void listsTheEventsOfOneInstantInTheOrderInWhichTheyHappened() throws IOException {
        lab.write("a.py", "print('id1')\ntime.sleep(9)\n");

        lab.run("""
            nodes: {a: {python: a.py, watch: [{line: 'id(.)', unique: $1}]}}
            faults: [{when: {prints: id}, for: 1s, crash: trigger}]
            expect: [{always: unique}]
            """).assertSays(1, "0.000 a issues 1 0.000 a crashes, and restarts at 1.000 s 1.000 a issues 1");
    }

    @Test
    void huntRunsAFailingSeedThreeTimesAndOnlyCountsItsData() throws IOException {
        lab.write(
                "a.py",
                "s = socket.socket(type=socket.SOCK_DGRAM)\ns.bind(('', 7000))\ns.sendto(bytes([255, 254, 1]), ('localhost', 7001))\n");
        lab.write("b.py", "s = socket.socket(type=socket.SOCK_DGRAM)\ns.bind(('', 7001))\ns.recv(9)\n");
        lab.write(
                "count.py",
                "def check(run):\n    with open('runs.log', 'a') as f: f.write('x')\n    assert False, 'b is wrong'\n");
        lab.write(
                "s.yaml",
                "stop: {at: 1s}\nnodes: {a: {python: a.py, start: {at: 1ms}}, b: {python: b.py}}\nexpect: [{finally: {checker: count.py}}]");

        lab.dsim("hunt s.yaml --seeds 1 --no-shrink --details").assertSays(1, "a -> b: Data (3 bytes)", "--debug b");

        assertEquals("xxx", Files.readString(lab.directory().resolve("runs.log")));
    }

    @Test
    void keepsAnEarlyFaultThatManyOthersFollow() throws IOException {
        StringBuilder faults = new StringBuilder("{at: 500ms, crash: a}");
        for (int second = 1; second <= 8; second++) {
            faults.append(", {at: ").append(second).append("s, for: 100ms, pause: b}");
        }
        lab.write("b.py", "time.sleep(99)");
        lab.write(
                "s.yaml",
                "stop: {at: 9s}\nnodes: {a: {python: a.py done}, b: {python: b.py}}\n"
                        + "expect: [{finally: {prints: done}}]\nfaults: [" + faults + "]");

        lab.dsim("run s.yaml --brief").assertSays(1, "0.500 a crashes", "8.000 b pauses");
    }

    @Test
    void doesNotCallADeadlockAnException() throws IOException {
        lab.write("a.py", "lock = threading.Lock()\nwith lock:\n    with lock: pass\n");

        lab.run("nodes: {a: {python: a.py}}").assertSays(1, "a runs into an error at a.py", "deadlock");
    }
}
