package dsim.scenarios.grade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ticker;
import dsim.scenarios.cli.InProcess;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A pass needs evidence in every seed, a failure is the program's own, and all else is open.
@Tag("proof")
class GradeIT {

    private static final String READY = "stop: {at: 2s}\nexpect: [{finally: {prints: ready}}]\n";

    /// Takes one recv for one request.
    private static final String DESK = """
        s = socket.create_server(('localhost', 7500))
        c = s.accept()[0]
        print('ready' if c.recv(99) == b'TICKET please' else 'what?')
        """;

    private static final String ASK = "socket.create_connection(('localhost', 7500)).sendall(b'TICKET please')";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
    }

    @Test
    void manyRunsNameIgnoredSettingsUnlessTheyPass() throws IOException {
        String setting = "dsim does not simulate the variable PYTHONHASHSEED";
        lab.write("s.yaml", READY + "nodes: {p: {python: PYTHONHASHSEED=1 a.py}}");
        lab.write("ann/a.py", "print('ready')");
        lab.write("bob/a.py", "print('busy')");

        for (String command :
                List.of("grade s.yaml ", "sweep s.yaml --set nodes.p.folder=", "hunt s.yaml --set nodes.p.folder=")) {
            assertThat(lab.dsim(command + "ann --seeds 1..2 --json").out())
                    .isNotEmpty()
                    .doesNotContain(setting);
            lab.dsim(command + "bob --seeds 1..2 --json").assertSays(1, setting);
            lab.dsim(command + "bob --seeds 1..2 --brief").assertSays(1, setting);
        }
    }

    @Test
    void leavesOpenASeedThatHangsAndNamesAnExit() throws IOException {
        lab.write("s.yaml", READY + "nodes: {p: {python: a.py}}");
        lab.write("hal/a.py", "print('ready')\nif random.random() < 0.5: threading.Event().wait()");
        lab.write("ida/a.py", "print('ready'); threading.Event().wait()");
        lab.write("ben/a.py", "print('ready'); time.sleep(1); sys.exit('giving up')");
        lab.write("ute/a.py", "sys.exit('usage: a.py PORT')");

        lab.dsim("grade s.yaml hal ida ben ute --seeds 1..8")
                .assertSays(
                        5,
                        "hal open nothing tested",
                        "p hangs",
                        "ida passed",
                        "ben passed exited with an error (8 of 8 seeds)",
                        "after the line 'giving up'",
                        "ute open did not start",
                        "OPEN 2 of 4 students passed, 2 open");
        lab.write("pol/a.py", "print('ready'); stuck = random.random() < 0.5\nwhile stuck: time.sleep(1)");
        lab.write("uma/a.py", "print('Usage:\\n  a.py PORT')");
        lab.dsim("grade s.yaml pol uma --seeds 1..8 --html m.html")
                .assertSays(5, "p may hang", "uma open did not start");
        assertTrue(Files.readString(lab.directory().resolve("m-uma.html")).contains("open</b><span>did not start"));
        lab.dsim("hunt s.yaml --seeds 1..8 --set nodes.p.folder=hal")
                .assertSays(5, " vacuous, 0 failed", "p hangs", "-open.yaml --narrate");
    }

    @Test
    void namesTheVariationThatLeavesACheckWithoutFacts() throws IOException {
        lab.write("s.yaml", """
            stop: {at: 9s}
            nodes:
              desk: {python: desk.py, watch: &rule [{line: ready, decide: x}]}
              p: {python: ask.py, start: {at: 1s}, watch: *rule}
            expect: [{always: agreement}]
            """);
        lab.write("ann/desk.py", DESK);
        lab.write("ann/ask.py", ASK + "; print('ready')");

        lab.dsim("grade s.yaml ann --seeds 1..4").assertSays(5, "nothing tested", "needs TCP writes");
    }

    @Test
    void failsAProgramThatDoesNotStartOnlyForADefectOfItsSource() throws IOException {
        lab.write("s.yaml", READY + "nodes: {p: {python: a.py}}");
        lab.write("amy/a.py", "selectors.DefaultSelector()");
        lab.write("bo/a.py", "if sys.argv[1:]: port = sys.argv[1]\nelse: print('usage: a.py PORT')\nprint(port)");
        lab.write(
                "cy/a.py",
                "try: gcd = socket.create_connection(('gcd.example.edu', 1))\nexcept OSError: gcd = None\ngcd.send(b'')");

        lab.dsim("grade s.yaml amy bo cy --seeds 1")
                .assertSays(1, "amy FAILED did not start", "bo open did not start", "cy open did not start");
    }

    @Test
    void namesTheVariationOfAFailureUnlessTheReferenceFailsWithIt() throws IOException {
        lab.write("s.yaml", READY + "nodes: {desk: {python: desk.py}, p: {python: ask.py, start: {at: 1s}}}");
        lab.write("ann/desk.py", DESK);
        lab.write("ann/ask.py", ASK);
        lab.write("bad/desk.py", "pass");
        lab.write("bad/ask.py", "pass");
        String grade = "grade s.yaml ann --seeds 1..4";

        lab.dsim(grade + " --csv m.csv").assertSays(1, "needs TCP writes that merge or split, and passes without");
        assertTrue(Files.readString(lab.directory().resolve("m.csv")).contains(",writes,true"));
        lab.dsim(grade + " --reference ann")
                .assertSays(0, "the reference solution does not pass with it: TCP writes that merge or split.");
        Shell.Said refused = lab.dsim(grade + " --reference bad");
        refused.assertSays(2, "no student is marked", "no such line was printed");
        assertFalse(refused.out().contains("ann"));
    }

    @Test
    @Tag("release")
    void namesTheVariationOfAnEndlessLoop() throws IOException {
        lab.write("s.yaml", READY + "nodes: {desk: {python: desk.py}, p: {python: ask.py, start: {at: 1s}}}");
        lab.write("ann/desk.py", DESK.replace("'what?'", "[print('what?' * 400) for _ in iter(int, 1)]"));
        lab.write("ann/ask.py", ASK);

        lab.dsim("grade s.yaml ann --seeds 1..4")
                .assertSays(1, "endless loop; needs TCP writes that merge or split, and passes without");
    }

    @Test
    void doesNotBlameAStudentForTheTeachersProgram() throws IOException {
        lab.write(
                "s.yaml", READY + "nodes: {desk: {python: desk.py, folder: .}, p: {python: ask.py, start: {at: 1s}}}");
        lab.write("desk.py", DESK);
        lab.write("ann/ask.py", ASK);

        lab.dsim("grade s.yaml ann --seeds 1..4").assertSays(0);
        lab.write("desk.py", DESK + "1 / 0");
        lab.dsim("grade s.yaml ann --seeds 1")
                .assertSays(5, "the teacher's program failed", "desk raised ZeroDivisionError");
    }

    @Test
    void neverRunsAStudentsFileInPlaceOfTheTeachers() throws IOException {
        String groups = "nodes: {desk: {python: desk.py, folder: .},"
                + " p: {python: ask.py, folder: reference, start: {at: 1s}, writes: whole}}";
        lab.write("s.yaml", READY + groups);
        lab.write("desk.py", DESK);
        lab.write("reference/ask.py", ASK);
        lab.write("kim/desk.py", "print('ready')");
        lab.write("kim/ask.py", "pass");
        String grade = "grade s.yaml kim --seeds 1";

        lab.dsim(grade + " --reference reference").assertSays(1, "kim FAILED", "run in p, and yours in desk.");
        lab.dsim(grade).assertSays(1, "kim FAILED", "run in p, and yours in desk.");
        lab.write("s.yaml", READY + groups.replace(", folder: .", ""));
        lab.dsim(grade).assertSays(2, "desk has no folder, p has the folder 'reference'");
        lab.write("s.yaml", READY + groups.replace("reference", "."));
        lab.dsim(grade).assertSays(2, "does not show which programs are the student's");
    }

    @Test
    void findsTheClassInAFolderAndLinksItsPages() throws IOException {
        lab.write("s.yaml", READY + "nodes: {p: {python: a.py}}");
        lab.write("all/ada #1/a.py", "print('ready')");
        lab.write("all/bob/Lab.py", "print(sys.argv[1] * int(sys.argv[2]))");
        lab.write("all/cid/notes.txt", "");
        lab.write("class.csv", "folder;name;values\nbob;Bob;nodes.p.python=Lab.py ready {n%5}\nzoe;;seed=2\n");

        lab.dsim("grade s.yaml all --seeds 1").assertSays(1, "bob open missing file", "cid FAILED missing file");
        lab.dsim("grade s.yaml all --seeds 1 --class class.csv --html m.html")
                .assertSays(1, "bob passed", "2 of 3 students passed", "not among the folders: zoe");
        assertTrue(Files.readString(lab.directory().resolve("m.html"))
                .contains("<a href=\"m-ada%20%231.html\">ada #1</a>"));
        assertTrue(Files.exists(lab.directory().resolve("m-ada #1.html")));
        lab.dsim("grade s.yaml all --seeds 1 --html n.html --brief").assertSays(1, "n.csv written", "n.json written");
    }

    @Test
    void stopsARunThatTakesTooLongAlthoughItHasNoEvents() throws IOException {
        lab.write("s.yaml", "stop: {at: 10h}\nnodes: {p: {python: a.py}}");
        lab.write("gus/a.py", "while True: time.sleep(0.001)");
        AtomicLong now = new AtomicLong();
        Ticker fast = new Ticker() {
            @Override
            public long read() {
                // The line of progress reads the clock in real time, which must not use up a student's time.
                boolean isProgress = Thread.currentThread().getName().equals("progress");
                return now.addAndGet(isProgress ? 0 : 1_000_000_000);
            }
        };

        lab.write("ida/a.py", "pass");
        lab.write("jon/a.py", "time.sleep(1); 1 / 0");

        Shell.in(lab.directory())
                .with(fast)
                .run("grade", "s.yaml", "ida", "--for", "10s")
                .assertSays(0, "ida has taken", "of 20 seeds; Ctrl-C prints");
        Shell.Said failed = Shell.in(lab.directory()).with(fast).run("grade", "s.yaml", "jon", "--for", "10s");
        failed.assertSays(1, "jon FAILED always no-exception (20 of 20 seeds)");
        Shell.in(lab.directory())
                .with(fast)
                .run("grade", "s.yaml", "gus", "--for", "10ms")
                .assertSays(5, "gus open no result", "0 messages (--for allows more)", "p was at a.py:2");
    }

    /// With so many seeds, the student is not finished before the test stops the command.
    @Test
    void showsProgressOnATerminalBeforeTheFirstStudentIsFinished() throws IOException {
        lab.write("s.yaml", READY + "nodes: {p: {python: a.py}}");
        lab.write("ann/a.py", "print('ready')");
        Console pipe = Shell.in(lab.directory()).console();

        try (Running grade = new Running((out, err) -> InProcess.run(
                new Console(
                        out,
                        err,
                        true,
                        pipe.screen(),
                        pipe.clock(),
                        pipe.directory(),
                        pipe.environment(),
                        pipe.call(),
                        pipe.algorithms(),
                        pipe.inputs(),
                        out,
                        Optional.empty()),
                "grade s.yaml ann --seeds 1..10000".split(" ", -1)))) {
            assertThat(grade.prints("0 of 1 students").printed()).doesNotContain("1 of 1 students");
        }
    }
}
