package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.PythonLab;
import dsim.testkit.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// What checks, `hunt` and `grade` say about correct and faulty programs.
@Tag("proof")
class PythonVerdictsIT {

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @Test
    void giveACheckerLinesFaultsAndFiles() throws IOException {
        lab.write("a.py", "open('log.txt', 'w', buffering=1).write('kept\\n'); time.sleep(9)");
        String scenario =
                "nodes: {a: {python: a.py}}\nfaults: [{at: 2s, crash: a}]\nexpect: [{finally: {checker: c.py}}]";

        lab.write("c.py", "def check(run): assert False, (run.lines[0].text, run.faults[0].time, run.files('a'))");
        lab.run(scenario).assertSays(1, "('kept', 2.0, {'log.txt': 'kept\\n'})");
        lab.write("c.py", "def check(run): 1 / 0");
        lab.run(scenario).assertSays(2, "ZeroDivisionError", "c.py:2");
        lab.write("c.py", "def check(run): pass");
        lab.dsim("run s.yaml --out r").assertSays(0, "Not varied");
        lab.write("c.py", "def check(run): assert False");
        lab.dsim("replay r --run-programs").assertSays(3, "c.py was edited");
    }

    @Test
    void nameTheLineOfARaceAndAcceptALock() throws IOException {
        String program = """
            import contextlib
            lock, seats = GUARD, [1]
            def book():
                for _ in range(5):
                    time.sleep(1)
                    with lock:
                        if len(seats):
                            seats.pop()
                    time.sleep(1)
                    seats[:] = [1]
            threading.Thread(target=book).start()
            book()
            """;
        lab.write("s.yaml", "stop: {at: 20s}\nnodes: {a: {python: a.py}}");

        lab.write("a.py", program.replace("GUARD", "contextlib.nullcontext()"));
        lab.dsim("hunt s.yaml").assertSays(1, "pop from empty list", "another thread runs at a.py:8");
        lab.dsim("hunt s.yaml --seeds 1..20 --no-variations").assertSays(0);
        lab.write("a.py", program.replace("GUARD", "threading.Lock()"));
        lab.dsim("hunt s.yaml --seeds 1..20").assertSays(0);
    }

    /// The loop drops all connections at the first message, and does not expect a further event in the same round.
    @Test
    void interruptAnEventLoopUntilItHasTwoEventsAtOnce() throws IOException {
        lab.write("a.py", """
            import select
            s = socket.create_server(('localhost', 7500))
            while True:
                both = [s.accept()[0], s.accept()[0]]
                select.select([], both, [])
                for c in select.select(both, [], [])[0]:
                    c.recv(9)
                    for each in both: each.close()
            """);
        lab.write("b.py", """
            for _ in range(5):
                both = [socket.create_connection(('localhost', 7500)) for _ in range(2)]
                for c in both: c.send(b'x'); time.sleep(0.005)
                time.sleep(1)
            """);
        lab.write("s.yaml", "stop: {at: 9s}\nnodes: {a: {python: a.py}, b: {python: b.py, start: {at: 1s}}}");

        lab.dsim("hunt s.yaml")
                .assertSays(1, "Bad file descriptor at a.py:8", "In group a, another thread runs at a.py:");
        lab.dsim("hunt s.yaml --seeds 1..20 --no-variations").assertSays(0);
    }

    @Test
    void gradeEachStudentAloneAndResume() throws IOException {
        lab.write(
                "s.yaml",
                "stop: {at: 2s}\nexpect: [{always: agreement}]\n"
                        + "nodes: {p: {python: 'a.py {n}', count: 2, watch: [{line: 'chose (.+)', decide: $1}]}}");
        lab.write("ada/a.py", "print('chose 1')");
        lab.write("bob/a.py", "print('chose', sys.argv[1])");
        lab.write("cid/lab.py", "print('chose 1')");
        lab.write("dan/a.py", "print('chose 1'");
        lab.write("eve/a.py", "print('picked 1')");
        lab.write("fay/a.py", "while True: print('x' * %d)".formatted(Sample.BEFORE_RELEASE.of(1000, 10)));
        String grade = "grade s.yaml ada bob cid dan eve fay --seeds 1..2";

        lab.dsim(grade)
                .assertSays(
                        1,
                        "ada passed",
                        "bob FAILED always agreement (2 of 2 seeds)",
                        "a.py is missing; the folder has lab.py",
                        "dan FAILED did not start",
                        "SyntaxError",
                        "eve open other wording",
                        "nearest: 'picked 1'",
                        "fay FAILED endless loop",
                        "1 of 6 students passed, 2 open");
        Files.createDirectory(lab.directory().resolve("out"));
        lab.dsim(grade + " --html out/marks.html").assertSays(1);
        lab.dsim("run out/marks-bob.yaml").assertSays(1, "decided 2");
        lab.dsim("grade s.yaml ada --seeds 1..2").assertSays(0);
    }

    @Test
    void keepTheDigestAndTheFaultsOfEarlierTypes() throws IOException {
        lab.write("a.py", """
            s = socket.socket(type=socket.SOCK_DGRAM)
            s.bind(('localhost', 7000 + int(sys.argv[1])))
            time.sleep(1)
            s.sendto(b'{"HEADER": "OFFER"}', ('localhost', 7003 - int(sys.argv[1])))
            time.sleep(1)
            """);
        String nodes = "nodes: {p: {python: 'a.py {n}', count: 2}}\n";

        lab.run(nodes + "faults: [{lose: p1->p2 OFFER#1}]").assertSays(0, "OFFER 2");
        lab.run(nodes + "faults: [{lose: p1->p2 HEADER#1}]").assertSays(0, "HEADER 2");
        assertEquals(
                digest("run s.yaml --set faults=[]"), digest("run s.yaml --set faults=[] --set nodes.p.edition=1"));
    }

    private String digest(String command) {
        return lab.dsim(command)
                .out()
                .lines()
                .filter(line -> line.startsWith("  digest"))
                .findFirst()
                .orElseThrow();
    }
}
