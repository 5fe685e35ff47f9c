package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A single program: its clocks, input, files, checks and limits.
class PythonProcessIT {

    private static final String ALONE = "nodes: {a: {python: a.py}}\n";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @Test
    void readsTheClockOfItsNode() throws IOException {
        lab.write(
                "a.py",
                "time.sleep(11); print(datetime.datetime.now().isoformat(timespec='seconds'), time.strftime('%X'))");

        lab.run("""
            nodes: {a: {python: a.py, clock: {offset: 200000h, drift: 100000ppm}}}
            faults: [{at: 1s, clock: {node: a, step: 60s}}]
            """).assertSays(0, "10.000 s a: 2022-10-25T08:01:11 08:01:11");
    }

    @Test
    void getsArgumentsAndInputAndThenWaits() throws IOException {
        lab.write("lab/a.py", "print(sys.argv[1:], os.environ['ID'])\nwhile True: print('got', input('> '))");

        lab.run("""
            nodes: {p: {python: "ID={name} -m lab.a 'a b' $HOME;", count: 2, without: [p1], input: ["{6000+n}"]}}
            workload: [{at: 5s, do: type, node: p2, line: status}]
            """)
                .assertSays(
                        0,
                        "p2: ['a b', '$HOME;'] p2",
                        "got 6002",
                        "5.000 s p2: got status",
                        "still waits at lab/a.py:3");
    }

    @Test
    void keepsFlushedFilesThroughACrash() throws IOException {
        lab.write("state", "0");
        lab.write(
                "a.py",
                "print('has', open('state').read()); f = open('state', 'a'); f.write('1'); f.flush(); f.write('2');"
                        + " input()");

        lab.run("nodes: {p: {python: a.py, count: 2}}\nfaults: [{at: 1s, for: 1s, crash: p1}]")
                .assertSays(0, "p2: has 0 ", "2.000 s p1: has 01 ");
        lab.run("nodes: {p: {python: a.py, count: 2, disk: shared}}").assertSays(0, "p2: has 01 ");
        assertEquals("0", Files.readString(lab.directory().resolve("state")));
    }

    @Test
    void worksInADirectoryForEachNode() throws IOException {
        lab.write("node1/port", "5001");
        lab.write("node2/port", "5002");
        lab.write("a.py", "print(open('port').read())");

        lab.run("nodes: {p: {python: a.py, count: 2, cwd: 'node{n}'}}").assertSays(0, "p1: 5001", "p2: 5002");
        lab.run("nodes: {p: {python: a.py, count: 3, cwd: 'node{n}'}}").assertSays(2, "no such directory: 'node3'");
    }

    @Test
    void losesItsChildrenInACrash() throws IOException {
        lab.write("a.py", "if not os.fork(): server = socket.create_server(('', 5000)); print('bound'); input()");

        lab.run("nodes: {a: {python: a.py}}\nfaults: [{at: 1s, for: 1s, crash: a}]")
                .assertSays(0, "0.000 s a: bound", "2.000 s a: bound");
    }

    @Test
    void comparesFollowersIfTheLeaderHasNoIdentity() throws IOException {
        lab.write("a.py", "print('leader', ['self', 7, 8][int(sys.argv[1])]); input()");

        lab.run("""
            nodes: {p: {python: 'a.py {n-1}', count: 3, watch: [{line: self, leader: self}, {line: '(\\d)', leader: $1}]}}
            expect: [{finally: leader-agreed}]
            """).assertSays(1, "p3 follows 8, but p2 follows 7");
    }

    @Test
    void isQuotedAsItPrints() throws IOException {
        lab.write("a.py", "print('clock:1 PT5S'); raise ValueError('term:1')");

        lab.run(ALONE + "expect: [{finally: {prints: clock}}]")
                .assertSays(1, "a printed 'clock:1 PT5S'", "no-exception a raised ValueError: term:1 at a.py:2");
    }

    @Test
    @Tag("proof")
    void dependsOnTheSeedAlone() throws IOException {
        lab.write("a.py", """
            import secrets, uuid
            class Peer: pass
            print({Peer() for _ in range(9)}, set('abcdef'), object(), id([]), __file__, os.path.getmtime(__file__))
            print(uuid.uuid1(), uuid.uuid4(), secrets.token_hex(), random.Random().random(), os.getpid())
            """);
        lab.run(ALONE);
        Files.copy(
                lab.directory().resolve("a.py"),
                Files.createDirectory(lab.directory().resolve("moved")).resolve("a.py"));
        String first = lab.dsim("run s.yaml --log json").out();

        Interpreter.shutDown();

        assertEquals(
                first,
                lab.dsim("run s.yaml --log json --set nodes.a.folder=moved").out());
        assertNotEquals(first, lab.dsim("run s.yaml --log json --seed 2").out());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        while True: pass                                 | 0 | a: a.py:2: busy loop
        while time.monotonic() < 1009: time.time() % 1 < 0.8 or time.sleep(0.2) | 0 | a.py:2: busy loop: it polls
        sys.exit('usage')                                | 5 | exited with status 1; its last line was 'usage'
        print(os.system('ping -c 1 localhost'))          | 0 | a: 0
        threading.Thread(target=lambda: 1 / 0).start()   | 1 | ZeroDivisionError: division by zero at a.py:2
        print(                                           | 1 | a raised SyntaxError
        socket.gethostbyname('lab.example')              | 1 | add 'host: lab.example'
        while True: threading.Timer(9, print).start(); time.sleep(0.001) | 1 | more than 2000 threads
        os.system('true')                                | 2 | a: a.py:2: os.system('true') is not supported
        while True: os.fork() or time.sleep(99)          | 1 | more than 100 processes
        import multiprocessing as m; m.get_context('fork').Process(target=lambda: 1 / 0).start() | 1 | division by zero at a.py:2
        os.execv('/bin/true', ['true'])                  | 2 | a.py:2: os.execv is not supported
        socket.socket(socket.AF_UNIX)                    | 2 | a.py:2: socket(AF_UNIX, SOCK_STREAM) is not
        import _io; _io.FileIO('x', 'w')                 | 2 | writing x without open()
        import _signal; _signal.raise_signal(9)          | 2 | was killed or has crashed
        """)
    @Tag("proof")
    void reportsTroubleWithItsPlace(String program, int exitCode, String message) throws IOException {
        lab.write("a.py", program);

        lab.run(ALONE).assertSays(exitCode, message);
    }

    /// Each program measures two seconds in waits of a millisecond. Only the one that measures by a clock may get
    /// longer waits.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        while time.time() < end: waits += 1; poll(0.001)                         | 3 | true
        while time.time() < end: waits += 1; poll(0.001)                         | 2 | false
        while time.time() < end: waits += 1; poll(0.001); waits % 9 or print(1)  | 3 | false
        while time.time() < end: waits += 1; poll(0); time.sleep(0.001)          | 3 | true
        while time.time() < end: waits += 1; time.sleep(0.001)                   | 3 | false
        while waits < 2000: waits += 1; poll(0.001)                              | 3 | false
        while waits < 2000: waits += 1; run(asyncio.sleep(0.001))                | 3 | false
        """)
    @Tag("proof")
    void letsOnlyAnIdlePollingLoopOversleep(String loop, int edition, boolean oversleeps) throws IOException {
        lab.write("a.py", """
            import asyncio, selectors
            poll, run = selectors.DefaultSelector().select, asyncio.new_event_loop().run_until_complete
            waits, end = 0, time.time() + 2
            """ + loop + "\nprint('on time:', abs(time.time() - end) < 0.11, 'few waits:', waits < 300)");

        Shell.Said said = lab.run("nodes: {a: {python: a.py, edition: " + edition + "}}");

        said.assertSays(0, "on time: True few waits: " + (oversleeps ? "True" : "False"));
        assertEquals(oversleeps, said.out().contains("a.py:5: polling loop"));
    }

    @Test
    void wakesALoopThatOversleepsForEachMessage() throws IOException {
        lab.write("a.py", """
            s = socket.socket(type=socket.SOCK_DGRAM); s.bind(('localhost', 7500)); s.setblocking(False)
            while time.time():
                try: print('late' if time.time() - float(s.recv(99)) > 0.002 else 'prompt')
                except BlockingIOError: time.sleep(0.001)
            """);
        lab.write("b.py", """
            while not time.sleep(random.uniform(0.5, 1)):
                socket.socket(type=socket.SOCK_DGRAM).sendto(str(time.time()).encode(), ('localhost', 7500))
            """);

        lab.run("""
            network: {latency: 0.5ms}
            nodes: {a: {python: a.py}, b: {python: b.py}}
            expect: [{always: {never-prints: late}}, {finally: {prints: prompt, times: 15}}]
            """).assertSays(0, "polling loop");
    }

    @Test
    void findsModulesByTheCommandLineAndRefusesNativeOnes() throws IOException {
        lab.write("lib/helper.py", "import zmq");
        lab.write("lib/zmq.py", "");
        lab.write("a.py", "import helper");

        lab.run("nodes: {a: {python: PYTHONPATH=lib a.py}}").assertSays(2, "helper.py:2: import zmq is not supported");
    }

    @Test
    void readsTypedLinesWithoutBlocking() throws IOException {
        lab.write("a.py", "os.set_blocking(0, False); print(sys.stdin.read().split(), os.get_terminal_size().columns)");

        lab.run("nodes: {a: {python: a.py, input: [x, z]}}").assertSays(0, "['x', 'z'] 80");
    }

    @Test
    void servesFlaskInDebugMode() throws IOException {
        lab.write(
                "a.py", "import flask; app = flask.Flask('a'); app.route('/')(lambda: 'served'); app.run(debug=True)");
        lab.write("b.py", "import urllib.request as u; print(u.urlopen('http://localhost:5000').read())");

        Shell.Said said = lab.run("nodes: {a: {python: a.py}, b: {python: b.py, start: {at: 1s}}}");

        Assumptions.assumeFalse(said.out().contains("No module named 'flask'"));
        said.assertSays(0, "b: b'served'");
    }

    @Tag("release")
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "any(iter(int, 1)) | without waiting, at a.py:2",
                "os.wait() if os.fork() else any(iter(int, 1)) | without waiting, at a.py:2",
                "while True: print(1) | more than 200,000 lines"
            })
    void endsAtALimit(String program, String message) throws IOException {
        lab.write("a.py", program);
        lab.write("s.yaml", "stop: {at: 9s}\n" + ALONE);

        lab.dsim("run s.yaml").assertSays(1, "within-limits", message);
    }

    @Test
    @Tag("proof")
    void endsWhenDsimIsKilled() throws Exception {
        lab.write("a.py", "os.fork() and os.wait(); print('looping\\n' * 9999); any(iter(int, 1))");
        lab.write("s.yaml", "stop: {at: 9s}\n" + ALONE);
        Process dsim = Program.process(lab.directory(), "run", "s.yaml", "--narrate");
        assertNotEquals(-1, dsim.getInputStream().read());
        List<ProcessHandle> serverNodeAndChild = dsim.descendants().toList();

        dsim.destroyForcibly();

        assertEquals(3, serverNodeAndChild.size());
        // An orphan that is not reaped counts as alive, but has no command any more.
        assertTimeoutPreemptively(Duration.ofMinutes(5), () -> {
            while (serverNodeAndChild.stream()
                    .anyMatch(process -> process.info().command().isPresent())) {
                Thread.sleep(10);
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        2   | {finally: leader-agreed}                    | 0 | p2 leads, and all live nodes know it
        {n} | {always: at-most-one-leader}                | 1 | p1 and p2 have both led since 0.000 s
        {2*n-1} | {finally: leader-agreed}                | 1 | p2 and p1 both lead
        x   | {always: at-most-one-leader}                | 5 | matched no line of group p
        {n} | {sometimes: {prints: leader 2, node: p1}}   | 1 | no such line
        {n} | {always: {never-prints: leader 2}}          | 1 | p2 printed
        2   | {eventually: {prints: leader}, after: pause} | 1 | no such line
        """)
    void isJudgedByItsLog(String leader, String check, int exitCode, String message) throws IOException {
        lab.write("a.py", "print('leader', sys.argv[1], file=open('log', 'w')); input()");

        lab.run("nodes: {p: {python: 'a.py " + leader + "', count: 2, watch: [{line: 'leader (\\d)', leader: $1}]}}\n"
                        + "faults: [{at: 9s, for: 1s, pause: p1}]\nexpect: [" + check + "]")
                .assertSays(exitCode, message);
    }
}
