package dsim.scenarios.grade;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The files for a student help to repeat a failure, and contain nothing private.
@Tag("proof")
class FeedbackIT {

    private static final String GRADE = "grade lab/s.yaml class --seeds 7001..7002 --no-variations --html m.html";

    private PythonLab lab;

    @BeforeEach
    void createLab(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("lab/s.yaml", """
            stop: {at: 3s}
            nodes: {p: {python: "a.py {height:1..500}"}}
            expect: [{finally: {checker: judge.py}}]
            """);
        lab.write("lab/judge.py", "def check(run):\n    assert run.lines[0].text != '170', 'wrong'");
        lab.write("class/kim/a.py", "print(sys.argv[1])");
        lab.write("class.csv", "folder,height,name,note\nkim,170,Kim Lee,late\n");
    }

    private String read(String file) throws IOException {
        return Files.readString(lab.directory().resolve(file));
    }

    @Test
    void showsOnlyTheFileAndTheOutputOfATeachersProgram() throws IOException {
        lab.write("lab/s.yaml", """
            stop: {at: 3s}
            nodes:
              desk: {python: "desk.py apricot1", input: [banana2], folder: .}
              p: {python: a.py mine, input: [own line]}
            workload: [{at: 1s, do: type, node: desk, line: cherry3}]
            expect: [{finally: {checker: judge.py}}]
            sweep: {vary: {nodes.desk.python: [desk.py damson4, desk.py]}}
            """);
        lab.write("lab/desk.py", "input(); input(); print('welcome')");
        lab.write("lab/judge.py", """
            def check(run):
                if any(line.text == 'welcome' for line in run.lines):
                    run.fail('wrong', 2, ['desk'])
            """);

        lab.dsim(GRADE + " --set nodes.desk.input=[elder5]").assertSays(1);

        assertThat(read("m-kim.html") + read("m-kim.yaml"))
                .contains("desk.py", "welcome")
                .doesNotContain("apricot1", "banana2", "cherry3", "damson4", "elder5");
        assertThat(read("m-kim.yaml")).startsWith("#").contains("a.py mine", "own line");
    }

    @Test
    void showsOnlyTheSeedOfAFailure() throws IOException {
        lab.write("class/ada/a.py", "print('right')");
        lab.write("class/bob/a.py", "print('right'); time.sleep(1); sys.exit(3)");

        lab.dsim(GRADE + " --class class.csv").assertSays(1);

        assertThat(read("m-ada.html") + read("m-bob.html")).doesNotContain("7001", "7002");
        assertThat(lab.directory().resolve("m-bob.yaml")).doesNotExist();
        assertThat(read("m-kim.html")).contains("7001").doesNotContain("7002");
    }

    @Test
    void givesACommandThatFailsInTheStudentsOwnFolder() throws IOException {
        lab.dsim(GRADE + " --class class.csv").assertSays(1);

        repeatAtHome(Map.of("s.yaml", "lab/s.yaml", "judge.py", "lab/judge.py")).assertSays(1, "wrong");
        assertThat(read("m-kim.html")).contains("s.yaml and judge.py");
    }

    @Test
    void givesACommandThatFindsACheckerOfAnotherFolder() throws IOException {
        lab.write(
                "common/strict.py",
                "def check(run):\n    open('strict.log', 'a').write('x')\n    assert False, 'strict'");
        lab.write("common/strict.log", "");

        lab.dsim(GRADE + " --class class.csv --set expect[0].finally.checker=common/strict.py")
                .assertSays(1);

        repeatAtHome(Map.of("lab/s.yaml", "lab/s.yaml", "common/strict.py", "common/strict.py"))
                .assertSays(1, "strict");
        assertThat(read("m-kim.html"))
                .contains("Copy lab/s.yaml", "and common/strict.py")
                .doesNotContain("strict.log");
    }

    /// Follows the instructions on the page of a student.
    ///
    /// @param copies the teacher's files, by their paths in the student's copy of the lab
    private Shell.Said repeatAtHome(Map<String, String> copies) throws IOException {
        String command = Pattern.compile("(?s)Reproduce.*?(grade [^<\\n]*)")
                .matcher(read("m-kim.html"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1)
                .replaceAll("&#39;|'", "\"");
        Path home = lab.directory().resolve("class/kim");
        for (Map.Entry<String, String> each : copies.entrySet()) {
            Path copy = home.resolve("lab").resolve(each.getKey());
            Files.createDirectories(copy.getParent());
            Files.copy(lab.directory().resolve(each.getValue()), copy);
        }
        lab.write("class/kim/judge.py", "# the student's own file of that name");

        return Shell.in(home)
                .run(Splitter.onPattern(" (?=(?:[^\"]*\"[^\"]*\")*[^\"]*$)")
                        .splitToStream(command)
                        .map(word -> word.replace("\"", ""))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({"'170', false", "run.cells['note'], true"})
    void warnsOfOmittedCellsOnlyIfTheyMatter(String expected, boolean isWarned) throws IOException {
        lab.write("lab/judge.py", "def check(run):\n    assert run.lines[0].text == " + expected + ", 'wrong'");

        lab.dsim(GRADE + " --class class.csv").assertSays(1);

        assertThat(read("m-kim.yaml").startsWith("#")).isEqualTo(isWarned);
        assertThat(read("m-kim.html").contains("its result may differ")).isEqualTo(isWarned);
    }
}
