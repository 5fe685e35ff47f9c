package dsim.scenarios.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// What the real machine lacks never becomes a verdict. The programs ask for more than any address space holds, so the
/// machine refuses at once, and nothing is used up.
@Tag("proof")
class MachineFailureIT {

    private static final String GRADE = "grade s.yaml class --seeds 1 --no-variations --csv m.csv";
    private static final String RIGHT = "time.sleep(1)\nprint('ready')";
    private static final String GREEDY = "time.sleep(1)\nthreading.stack_size(1 << 60)\nthreading.Thread().start()";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("s.yaml", """
            stop: {at: 2s}
            nodes: {p: {python: a.py}}
            expect: [{finally: {prints: ready}, points: 2}]
            """);
        lab.write("class/ada/a.py", RIGHT);
        lab.write("class/bob/a.py", RIGHT);
    }

    private Map<String, String> results() throws IOException {
        return new Marks(lab.directory().resolve("m.csv")).columns("result");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                GREEDY,
                "threading.stack_size(1 << 60)\ntry:\n    threading.Thread().start()\nexcept RuntimeError:\n    pass"
            })
    void endsARunWithoutAResult(String program) throws IOException {
        lab.write("a.py", program);

        lab.dsim("run s.yaml").assertSays(2, "this machine");
    }

    @Test
    void endsTheRunOfAJavaProgramThatGetsNoThread() throws IOException {
        lab.write("A.java", """
            void main() {
                try {
                    new Thread(null, () -> {}, "large", 1L << 60).start();
                } catch (OutOfMemoryError e) {
                    return;
                }
            }
            """);

        lab.run("nodes: {p: {java: A.java}}\nexpect: [{finally: {prints: ready}}]")
                .assertSays(2, "this machine");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bytearray(1 << 60)",
                "raise MemoryError('cache full')",
                "print('No space left on device'); raise OSError(28, 'No space left on device')",
                "open('big', 'wb').truncate(2 << 30)",
                "print('Cannot allocate memory'); raise RuntimeError(\"can't start new thread\")",
                "import resource\nresource.setrlimit(resource.RLIMIT_AS, (1 << 40, 1 << 40))\nbytearray(1 << 41)"
            })
    void leavesAProgramItsOwnFailures(String program) throws IOException {
        lab.write("a.py", program);

        lab.dsim("run s.yaml").assertSays(1);
    }

    @Test
    void givesOneGreedyStudentAnOpenRow() throws IOException {
        lab.dsim(GRADE).assertSays(0);
        lab.write("class/bob/a.py", GREEDY);

        lab.dsim(GRADE).assertSays(5);

        assertThat(results()).isEqualTo(Map.of("ada", "passed", "bob", "open"));
        assertThat(lab.directory().resolve("m-old1.csv")).exists();
    }

    @Test
    void keepsTheMarksIfTheMachineFailsMostStudents() throws IOException {
        lab.dsim(GRADE).assertSays(0);
        lab.write("class/ada/a.py", GREEDY);
        lab.write("class/bob/a.py", GREEDY);

        lab.dsim(GRADE).assertSays(2);

        assertThat(results()).isEqualTo(Map.of("ada", "passed", "bob", "passed"));
    }

    /// The checker is a child of dsim, like the fork servers.
    @Test
    void replacesAKilledForkServer() throws IOException, InterruptedException {
        assumeTrue(Files.isDirectory(Path.of("/proc/self/task")));
        lab.write("s.yaml", "stop: {at: 2s}\nnodes: {p: {python: a.py}}\nexpect: [{finally: {checker: judge.py}}]");
        lab.write("judge.py", """
            def check(run):
                for pid in filter(str.isdigit, os.listdir('/proc')):
                    try:
                        parent = int(open(f'/proc/{pid}/stat').read().rsplit(')')[-1].split()[1])
                        if parent == os.getppid() and 'dsim_shim' in open(f'/proc/{pid}/cmdline').read():
                            os.kill(int(pid), 9)
                    except OSError:
                        pass
            """);

        Process grade = Program.process(lab.directory(), (GRADE + " --jobs 1").split(" ", -1));

        assertThat(grade.waitFor()).isZero();
        assertThat(results()).isEqualTo(Map.of("ada", "passed", "bob", "passed"));
    }

    @Test
    void givesOpenRowsToAMajorityWhoseInterpretersCrash() throws IOException {
        lab.write("class/ada/a.py", "import ctypes\nctypes.string_at(0)");
        lab.write("class/bob/a.py", "import ctypes\nctypes.string_at(0)");

        lab.dsim(GRADE).assertSays(5);

        assertThat(results()).isEqualTo(Map.of("ada", "open", "bob", "open"));
    }

    /// Executes a command in which a right program dies once: the first run takes the only byte from a real pipe.
    private Shell.Said withOneDeath(String program, String command) throws IOException, InterruptedException {
        Path pipe = lab.directory().resolve("pipe");
        assertThat(new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor())
                .isZero();
        lab.write(program, """
            import ctypes
            libc = ctypes.CDLL(None)
            pipe = libc.open(b'%s/pi' + b'pe', os.O_RDONLY | os.O_NONBLOCK)
            if libc.read(pipe, ctypes.create_string_buffer(1), 1) == 1:
                ctypes.string_at(0)
            """.formatted(lab.directory()) + RIGHT);
        try (RandomAccessFile bothEnds = new RandomAccessFile(pipe.toFile(), "rw")) {
            bothEnds.write(1);
            Shell.Said said = lab.dsim(command);
            bothEnds.write(2);
            assertThat(bothEnds.read()).as("the first byte that is left").isEqualTo(2);
            return said;
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {GRADE, "grade s.yaml class --seeds 1 --csv m.csv"})
    void passesAStudentWhoseInterpreterHasDiedOnce(String command) throws IOException, InterruptedException {
        withOneDeath("class/ada/a.py", command).assertSays(0);

        assertThat(results()).isEqualTo(Map.of("ada", "passed", "bob", "passed"));
    }

    @Test
    void keepsTheVariationsIfTheInterpreterOfTheReferenceHasDiedOnce() throws IOException, InterruptedException {
        Shell.Said said = withOneDeath("ref/a.py", "grade s.yaml class --seeds 1 --reference ref --json");

        assertThat(JsonMapper.shared().readTree(said.out()).required("leftOut").asString())
                .isEmpty();
    }

    @Test
    void keepsTheMarksIfTheCheckerMeetsAFullDisk() throws IOException {
        assumeTrue(Files.exists(Path.of("/dev/full")));
        lab.dsim(GRADE).assertSays(0);
        lab.write("s.yaml", "stop: {at: 2s}\nnodes: {p: {python: a.py}}\nexpect: [{finally: {checker: judge.py}}]");
        lab.write("judge.py", "def check(run):\n    os.write(os.open('/dev/full', os.O_WRONLY), b'x')");

        lab.dsim(GRADE).assertSays(2);

        assertThat(results()).isEqualTo(Map.of("ada", "passed", "bob", "passed"));
    }

    @Test
    void findsNoShortageInTheWordsOfAChecker() throws IOException {
        lab.write("a.py", "print('[Errno 11] Resource temporarily unavailable')");
        lab.write("judge.py", "def check(run):\n    int(run.lines[0].text)");

        lab.run("nodes: {p: {python: a.py}}\nexpect: [{finally: {checker: judge.py}}]")
                .assertSays(2, "raised ValueError");
    }

    @Test
    void givesAGreedyStudentWhoIsGradedAloneAnOpenRow() throws IOException {
        lab.write("class/bob/a.py", GREEDY);

        lab.dsim(GRADE.replace("class", "class/bob")).assertSays(5);

        assertThat(results()).isEqualTo(Map.of("bob", "open"));
    }
}
