package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A run of a program changes nothing on the real machine, and does not depend on it.
@EnabledOnOs(OS.LINUX)
class PythonIsolationIT {

    private static final String ALONE = "nodes: {a: {python: a.py}}\n";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        f = open('mine'); os.fchmod(f.fileno(), 0o400); os.utime(f.fileno(), (1, 1))                      | 0
        import sqlite3; sqlite3.Connection('mine').execute('create table t(x)')                           | 0
        import sqlite3; sqlite3.connect('').executescript('attach ' + repr('mine') + ' as m; create table m.t(x)') | 0
        import posix; posix.chmod('mine', 0o400)                                                          | 2
        import io; f = io.FileIO('mine', 'w'); f.write(b'x'); os.fchmod(f.fileno(), 0o400)                | 0
        import posix; os.fchmod(posix.open('mine', os.O_RDONLY), 0o400)                                   | 2
        """)
    void leavesTheUsersFileAsItIs(String program, int exitCode) throws IOException {
        lab.write("mine", "");
        lab.write("a.py", program);
        List<Object> before = stateOf("mine");

        lab.run(ALONE).assertSays(exitCode);

        assertEquals(before, stateOf("mine"));
    }

    private List<Object> stateOf(String name) throws IOException {
        Path file = lab.directory().resolve(name);
        return List.of(Files.size(file), Files.getPosixFilePermissions(file), Files.getLastModifiedTime(file));
    }

    @Test
    void keepsNativeCodeFromFilesAndPorts() throws IOException {
        lab.write("a.py", """
            import ctypes
            c = ctypes.CDLL(None)
            if c.syscall(444, None, 0, 1) < 4: sys.exit('no Landlock')
            loopback = struct.pack('=HH4B8x', socket.AF_INET, 0, 127, 0, 0, 1)
            print('results', c.creat(b'new', 0o600), c.bind(c.socket(socket.AF_INET, socket.SOCK_STREAM, 0), loopback, 16))
            """);

        Shell.Said said = lab.run(ALONE);

        assumeFalse(said.out().contains("no Landlock"));
        said.assertSays(0, "results -1 -1");
        assertFalse(Files.exists(lab.directory().resolve("new")));
    }

    @Test
    void hasAnEntryForEveryCallOfThisPython() throws IOException {
        lab.write("a.py", """
            import importlib
            from dsim_shim import calls
            def is_native(module, name):
                value = getattr(importlib.import_module(module), name, None)
                return value is not None and 'built-in' in repr(value)
            print('unlisted', calls.unlisted)
            print('not replaced', [name for module, row in calls.TABLE.items() for name in row.simulated.split() if is_native(module, name)])
            os.openpty()
            """);

        lab.run(ALONE).assertSays(2, "unlisted []", "not replaced []", "a.py:9: os.openpty is not supported");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        socket.getaddrinfo('ff02::1', 80)                                    | the IPv6 address ff02::1
        socket.create_connection(('fe80::1%lo', 80))                         | the IPv6 address fe80::1%lo
        a, b = socket.socketpair(); a.send(b'!', socket.MSG_OOB)             | send with MSG_OOB
        socket.socket().getsockopt(socket.IPPROTO_TCP, socket.TCP_INFO, 8)   | getsockopt with TCP_INFO
        os.dup2(os.pipe()[1], 1)                                             | os.dup2 on a socket or pipe
        for each in range(3, 99): os.dup2(0, each)                           | that the program has not opened
        """)
    void refusesWhatWouldDifferFromLinux(String program, String call) throws IOException {
        lab.write("a.py", program);

        lab.run(ALONE).assertSays(2, "a.py:2: ", call, "is not supported");
    }

    @Test
    void readsTheLinesOfAnOutputThatLeadsToAFile() throws IOException {
        lab.write("a.py", "os.dup2(os.open('out.log', os.O_WRONLY | os.O_CREAT), 1); print('ready')");

        lab.run(ALONE + "expect: [{finally: {prints: ready}}]").assertSays(0, "out.log");
    }

    /// Linux is no oracle here: the second thread may block there while it has the lock of the interpreter.
    @Test
    void letsTwoThreadsWaitAtOneConnectionToADatabase() throws IOException {
        lab.write("a.py", """
            import sqlite3
            holder, shared = (sqlite3.connect('a.db', isolation_level=None, check_same_thread=False) for _ in range(2))
            holder.executescript('create table t(x); begin immediate')
            for _ in range(2): threading.Thread(target=shared.execute, args=['insert into t values (1)']).start()
            time.sleep(1); holder.execute('commit'); time.sleep(1)
            print('rows', *holder.execute('select count(*) from t').fetchone())
            """);

        lab.run(ALONE).assertSays(0, "rows 2");
    }

    @Test
    void givesADatabaseTheTimeOfItsLastChange() throws IOException {
        lab.write("a.py", """
            import sqlite3
            database = sqlite3.connect('a.db')
            time.sleep(3); database.execute('create table t(x)'); time.sleep(4)
            print('age', round(time.time() - os.path.getmtime('a.db')))
            """);

        lab.run(ALONE).assertSays(0, "age 4");
    }

    @Test
    @Tag("proof")
    void ordersSetsAndRunsSqliteByTheSeed() throws IOException {
        lab.write(
                "lib/site-packages/package.py",
                "class Thing:\n    def __init__(self, n): self.n = n\n    def get(self): return self.n");
        lab.write("a.py", """
            import sqlite3
            sys.path.append('lib/site-packages')
            from package import Thing
            print([each.n for each in {Thing(n) for n in range(20)}], [each() for each in {Thing(n).get for n in range(20)}])
            print([each() for each in {lambda n=n: n for n in range(20)}])
            import functools, resource
            for make in (object, lambda: type('A', (), {}), lambda: [].append, lambda: functools.partial(print)):
                print([hash(make()) for _ in range(3)])
            print(resource.getrusage(resource.RUSAGE_SELF), sqlite3.connect('a.db').execute('pragma database_list').fetchall())
            print(*sqlite3.connect(':memory:').execute('select current_timestamp, random()').fetchone())
            """);
        lab.run(ALONE).assertSays(0, "a: 2000-01-01 00:00:00");
        String first = lab.dsim("run s.yaml --log json").out();

        Interpreter.shutDown();

        assertEquals(first, lab.dsim("run s.yaml --log json").out());
    }

    @Test
    void warnsOfRandomNumbersOfNativeCode() throws IOException {
        lab.write("lib/site-packages/bcrypt.py", "def gensalt(): pass");
        lab.write("a.py", """
            import ssl; ssl.RAND_bytes(4)
            sys.path.insert(0, 'lib/site-packages'); import bcrypt; bcrypt.gensalt()
            """);

        lab.run(ALONE)
                .assertSays(0, "a.py:2: the native code of ssl", "a.py:3: the native code of bcrypt", "may not replay");
    }

    @Test
    void keepsItsMonotonicClockAndReleasesItsLocksInACrash() throws IOException {
        lab.write("a.py", """
            import fcntl
            lock = open('lock', 'a'); fcntl.flock(lock, fcntl.LOCK_EX)
            print('holds at', round(time.monotonic())); input()
            """);

        lab.run("nodes: {p: {python: a.py, count: 2, disk: shared}}\n"
                        + "faults: [{at: 3s, for: 1s, crash: p1}, {at: 7s, crash: p2}]")
                .assertSays(0, "p1: holds at 1000", "p2: holds at 1003", "p1: holds at 1007");
    }

    @Test
    void doesNotWaitInANonBlockingCallBehindACut() throws IOException {
        lab.write("b.py", "server = socket.create_server(('', 5000)); input()");
        lab.write("a.py", """
            link = socket.socket(); link.setblocking(False); link.connect_ex(('b', 5000))
            try: link.send(b'x')
            except BlockingIOError: print('would block')
            """);

        lab.run("nodes: {b: {python: b.py}, a: {python: a.py, start: {at: 1s}}}\n"
                        + "faults: [{at: 500ms, cut: {between: [a, b]}}]")
                .assertSays(0, "1.000 s a: would block");
    }

    @Test
    void givesEachVersionOfIpItsOwnListener() throws IOException {
        lab.write("a.py", """
            four = socket.create_server(('', 5000)); six = socket.create_server(('::', 5000), family=socket.AF_INET6)
            links = [socket.create_connection((host, 5000)) for host in ('127.0.0.1', '::1')]
            print(four.accept()[1][0], six.accept()[1][0])
            """);

        lab.run(ALONE).assertSays(0, "a: 127.0.0.1 ::1");
    }

    @Test
    void runsModulesOfTheLibraryAndOfThePath() throws IOException {
        lab.write("lib/tool/__main__.py", "print('tool runs')");

        lab.run("nodes: {a: {python: -m calendar 2000 1}, b: {python: PYTHONPATH=lib -m tool}}")
                .assertSays(0, "January 2000", "b: tool runs");
        lab.dsim("run s.yaml --out records/r").assertSays(0);
        lab.dsim("replay records/r --run-programs").assertSays(0);
        lab.run("nodes: {a: {python: -m missing}}").assertSays(2, "finds no module 'missing'");
    }

    @Test
    void hashesTheModuleThatAToolIsToImport() throws IOException {
        lab.write("checks.py", "import unittest\nclass Nothing(unittest.TestCase):\n    def test(self): pass");
        lab.write("s.yaml", "stop: {at: 1s}\nnodes: {a: {python: -m unittest checks}}");

        lab.dsim("run s.yaml --out r").assertSays(0, "PASS");

        assertTrue(Files.readString(lab.directory().resolve("r/run.json")).contains("a: checks.py"));
    }

    @Test
    void startsAnEventLoopInAPythonThatHasPidfd() throws IOException {
        lab.write("a.py", """
            import asyncio
            os.pidfd_open = lambda *_: os.openpty()  # refused too, and every build has it
            print(asyncio.run(asyncio.sleep(1, 'slept')))
            """);

        lab.run(ALONE).assertSays(0, "slept");
    }

    @Test
    void hashesNoFileOfAnInstallation() throws IOException {
        lab.write("env/conda-meta/history", "");
        lab.write("env/json.py", "");
        lab.write("a.py", "import json; print('env')");

        lab.run(ALONE);
        lab.dsim("run s.yaml --out r").assertSays(0);

        assertFalse(Files.readString(lab.directory().resolve("r/run.json")).contains("env/json.py"));
    }

    @Test
    void hashesNoFileOfAnotherRun() throws IOException {
        lab.write("dsim-python-17/json.py", "");
        lab.write("a.py", "import json; print('dsim python')");

        lab.run(ALONE);
        lab.dsim("run s.yaml --out r").assertSays(0);

        assertFalse(Files.readString(lab.directory().resolve("r/run.json")).contains("dsim-python-17"));
    }
}
