package dsim.scenarios.grade;

import static org.assertj.core.api.Assertions.assertThat;

import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.PythonLab;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.json.JsonMapper;

/// Marks follow the present files, and the files of `grade` neither leak nor get lost.
@Tag("proof")
class RegradingIT {

    private static final String GRADE = "grade s.yaml kim --seeds 1 --no-variations";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("s.yaml", "stop: {at: 1s}\nnodes: {p: {python: a.py}}\nexpect: [{finally: {checker: judge.py}}]");
        lab.write("kim/a.py", "print(42)");
    }

    private void judge(String condition) throws IOException {
        lab.write("judge.py", "import os, pathlib, subprocess\ndef check(run):\n    assert " + condition + ", 'wrong'");
    }

    private String read(String file) throws IOException {
        return Files.readString(lab.directory().resolve(file));
    }

    @Test
    void saysOfNoUnnamedFolderThatItIsMissing() throws IOException {
        judge("True");
        lab.write("ada/a.py", "print(42)");
        lab.write("class.csv", "folder,name\nkim,Kim\nada,Ada\nzoe,Zoe\n");

        lab.write("bob/a.py", "print(42)");

        lab.dsim(GRADE + " --class class.csv --csv one.csv").assertSays(0);
        lab.dsim(GRADE.replace("kim", "kim bob") + " --class class.csv --csv two.csv")
                .assertSays(0);

        assertThat(new Marks(lab.directory().resolve("one.csv")).columns("result"))
                .containsOnlyKeys("kim");
        assertThat(new Marks(lab.directory().resolve("two.csv")).columns("result"))
                .containsOnlyKeys("kim", "bob", "zoe");
    }

    /// The checker computes the name `p`, so no hash covers that file.
    @ParameterizedTest
    @ValueSource(
            strings = {
                "os.path.exists(run.nodes[0])",
                "pathlib.Path(run.nodes[0]).is_file()",
                "run.nodes[0] in os.listdir()",
                "subprocess.run(['test', '-f', run.nodes[0]]).returncode == 0"
            })
    void followsWhatTheCheckerReads(String condition) throws IOException {
        judge(condition);
        lab.dsim(GRADE + " --html m.html").assertSays(1);
        assertThat(lab.directory().resolve("m-kim.yaml")).exists();

        lab.write("p", "");

        lab.dsim(GRADE + " --html m.html").assertSays(0);
        assertThat(lab.directory().resolve("m-kim.yaml")).doesNotExist();
    }

    /// No hash covers a package, because the program computes the name of its folder.
    @ParameterizedTest
    @ValueSource(strings = {GRADE, GRADE + " --reference kim", "sweep s.yaml --seeds 1 --set nodes.p.folder=kim"})
    void followsAnInstalledPackage(String command) throws IOException {
        judge("run.lines and run.lines[0].text == '42'");
        lab.write(
                "kim/a.py",
                "sys.path.append(os.path.expanduser('" + lab.directory() + "/site-' + 'packages'))\n" + "import paint");
        assertThat(lab.dsim(command).exitCode()).isNotZero();

        lab.write("site-packages/paint.py", "print(42)");
        lab.dsim(command).assertSays(0);

        lab.write("site-packages/paint.py", "print(41)");
        assertThat(lab.dsim(command).exitCode()).isNotZero();
    }

    /// The first version of the package crashes the interpreter with some seeds, but not with the first.
    @Test
    void reusesNoRunOfASweepThatACrashHasEnded() throws IOException {
        String sweep = "sweep s.yaml --seeds 1..12 --jobs 1 --set nodes.p.folder=kim --json";
        judge("run.lines[0].text == '42'");
        lab.write(
                "kim/a.py",
                "sys.path.append(os.path.expanduser('" + lab.directory() + "/site-' + 'packages'))\nimport paint");
        lab.write(
                "site-packages/paint.py", "import ctypes\nprint(ctypes.string_at(0) if random.random() < 0.3 else 42)");
        lab.dsim(sweep.replace("1..12", "1..1")).assertSays(0);
        lab.dsim(sweep).assertSays(2);

        lab.write("site-packages/paint.py", "print(41)");

        assertThat(JsonMapper.shared()
                        .readTree(lab.dsim(sweep).out())
                        .required("passed")
                        .asInt())
                .isZero();
    }

    /// The checker hands in again for the student, while the first seed is judged.
    private void changeTheProgramDuringTheFirstRun() throws IOException {
        lab.write("judge.py", """
            def check(run):
                path = run.cells['program']
                if '41' not in open(path).read():
                    open(path, 'w').write('print(41)')
                assert run.lines[0].text == '42', 'wrong'
            """);
        lab.write("s.yaml", read("s.yaml").replace("judge.py", "judge.py, cells: {program: kim/a.py}"));
    }

    @Test
    void marksTheFileThatIsThereAtTheEnd() throws IOException {
        changeTheProgramDuringTheFirstRun();

        lab.dsim(GRADE).assertSays(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep", "hunt"})
    void takesNoResultFromAChangedFile(String command) throws IOException {
        changeTheProgramDuringTheFirstRun();

        lab.dsim(command + " s.yaml --seeds 2 --jobs 1 --set nodes.p.folder=kim")
                .assertSays(2, "a.py");
    }

    @ParameterizedTest
    @CsvSource({"--csv, csv", "--html, html"})
    void keepsACopyOfMarksWhoseStudentsItDrops(String option, String ending) throws IOException {
        judge("run.lines[0].text == '42'");
        lab.write("lee/a.py", "print(42)");
        String options = " --seeds 1 --no-variations " + option + " m." + ending;
        lab.dsim("grade s.yaml kim" + options).assertSays(0);
        lab.dsim("grade s.yaml kim lee" + options).assertSays(0);
        assertThat(lab.directory().resolve("m-old1." + ending)).doesNotExist();
        String ofClass = read("m." + ending);

        lab.dsim("grade s.yaml lee" + options).assertSays(0, "m-old1." + ending);

        assertThat(read("m-old1." + ending)).isEqualTo(ofClass);
        assertThat(new Marks(lab.directory().resolve("m-old1.csv")).columns("result"))
                .containsOnlyKeys("kim", "lee");
    }

    @ParameterizedTest
    @ValueSource(strings = {"height", "Height", "HEIGHT", "expect[0].finally.cells.Height"})
    void ignoresTheCaseOfHeadings(String heading) throws IOException {
        lab.write("s.yaml", read("s.yaml").replace("judge.py", "judge.py, cells: {height: 1}"));
        judge("'heIght' in run.cells and run.cells['height'] == run.cells.get('Height') == '170'");
        lab.write("class.csv", "folder," + heading + "\nkim,170\n");

        lab.dsim(GRADE + " --class class.csv").assertSays(0);
    }

    @Test
    void givesAStudentOnlyTheCellsOfTheOwnCommand() throws IOException {
        lab.write("s.yaml", """
            stop: {at: 1s}
            nodes:
              desk: {python: "KEY='open sesame' N={7700 + n} desk.py {pin:1..9}", folder: .}
              p: {python: "MODE=fast a.py {height:1..500}"}
            expect: [{finally: {checker: judge.py}}]
            """);
        lab.write("desk.py", "pass");
        judge("run.lines[0].text == run.cells['answer']");
        lab.write("class.csv", "folder,Height,pin,answer,remark\nkim,1291,864209,QX7731,has copied\n");

        lab.dsim(GRADE + " --class class.csv --html m.html").assertSays(1);

        assertThat(read("m.csv")).contains("has copied");
        assertThat(read("m-kim.yaml")).contains("MODE=fast a.py 1291", "Height");
        assertThat(read("m-kim.html") + read("m-kim.yaml"))
                .doesNotContain("sesame", "{7700", "864209", "QX7731", "has copied");
    }

    @Test
    void keepsTheMarksAfterAnInterruption() throws IOException, InterruptedException {
        judge("True");
        lab.dsim(GRADE + " --csv m.csv").assertSays(0);
        String marks = read("m.csv");
        Process grade =
                Program.process(lab.directory(), "grade s.yaml kim --seeds 100000 --for 1s --csv m.csv".split(" ", -1));

        try (BufferedReader err = grade.errorReader(StandardCharsets.UTF_8)) {
            assertThat(err.lines().anyMatch(line -> line.contains("kim"))).isTrue();
            Program.signal(grade, "TERM");
            assertThat(grade.waitFor()).isEqualTo(130);
        } finally {
            grade.destroyForcibly();
        }

        assertThat(read("m.csv")).isEqualTo(marks);
    }

    /// The checker gets the signal in the second seed of the first command. After the program's exception, an
    /// ordinary error of the checker would count as a failure.
    @ParameterizedTest
    @ValueSource(strings = {"SIGINT", "SIGKILL"})
    void continuesAfterASignalHasEndedAChecker(String signal) throws IOException, InterruptedException {
        lab.write("kim/a.py", "time.sleep(0.5); 1 / 0");
        lab.write("judge.py", """
            import signal
            def check(run):
                calls = len(os.listdir(run.nodes[0]))
                os.mkdir(os.path.join(run.nodes[0], str(calls)))
                if calls == 1:
                    signal.raise_signal(signal.%s)
            """.formatted(signal));
        Files.createDirectory(lab.directory().resolve("p"));
        String sweep = "sweep s.yaml --seeds 2 --jobs 1 --set nodes.p.folder=kim";

        assertThat(Program.process(lab.directory(), sweep.split(" ", -1)).waitFor())
                .isEqualTo(2);

        lab.dsim(sweep).assertSays(1, "1 of 2 runs are reused");
    }

    @Test
    void letsACheckerAppendToItsLog() throws IOException {
        judge("open('judge.log', 'a').write('x')");

        lab.dsim(GRADE).assertSays(0);

        assertThat(read("judge.log")).isEqualTo("x");
    }

    /// The checker appends in place of dsim, which prints its progress only after some seconds.
    @Test
    void ignoresTheFileBehindItsOwnOutput() throws IOException, InterruptedException {
        judge("open('out.txt', 'a').write('x')");

        Process grade = Program.builder(lab.directory(), GRADE.split(" ", -1))
                .redirectOutput(lab.directory().resolve("out.txt").toFile())
                .start();

        assertThat(grade.waitFor()).isZero();
    }

    /// The checker hands in for Ada, while Kim is judged.
    @Test
    void marksAFileThatArrivesMeanwhile() throws IOException {
        Files.createDirectory(lab.directory().resolve("ada"));
        judge("pathlib.Path('ad' + 'a', 'a.' + 'py').write_text('print(42)')");

        lab.dsim("grade s.yaml ada kim --seeds 1 --no-variations --jobs 1").assertSays(0, "2 of 2 students passed");
    }
}
