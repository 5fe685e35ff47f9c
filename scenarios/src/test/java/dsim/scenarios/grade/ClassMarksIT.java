package dsim.scenarios.grade;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Maps;
import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// No name of a duty, and no row of the class list, changes or hides the marks of another duty or student.
class ClassMarksIT {

    private static final String GRADE = "grade s.yaml all --seeds 1 --no-variations --csv m.csv";

    private PythonLab lab;
    private Marks marks;

    @BeforeEach
    void createLab(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        marks = new Marks(directory.resolve("m.csv"));
        lab.write("all/kim/a.py", "print('ready')");
        expect("{finally: {prints: ready}, points: 5}");
    }

    private void expect(String checks) throws IOException {
        lab.write("s.yaml", "{stop: {at: 1s}, nodes: {p: {python: a.py}}, expect: [" + checks + "]}");
    }

    private void writeChecker(String file, int points, String condition) throws IOException {
        lab.write(file, "def check(run):\n    with run.duty('result', " + points + "): assert " + condition);
    }

    @Test
    void keepsADutyWhoseWordingOneRowChanges() throws IOException {
        lab.write("all/ada/b.py", "print('Listening')");
        lab.write("all/lee/a.py", "print('no')");
        lab.write("c.csv", "Folder,Expect[0].Finally.Prints,NODES.P.PYTHON\nada,Listening,b.py\n");

        lab.dsim(GRADE + " --class c.csv").assertSays(1);

        assertEquals(
                ImmutableMap.of("ada", "5 0 5 5", "kim", "5 0 5 5", "lee", "0 0 5 0"),
                marks.columns("points", "open points", "possible points", "finally prints 'ready'"));
    }

    @Test
    void countsDutiesOfTheSameNameInColumnsOfTheirOwn() throws IOException {
        writeChecker("two.py", 2, "False");
        writeChecker("five.py", 5, "True");
        expect("{finally: {checker: two.py}}, {finally: {checker: five.py}}");

        lab.dsim(GRADE).assertSays(1);

        assertEquals(
                ImmutableMap.of("kim", "failed 5 7 0 5"),
                marks.columns("result", "points", "possible points", "result #2", "result #3"));
    }

    @Test
    void givesAStudentOnlyTheDutiesOfTheirOwnChecker() throws IOException {
        writeChecker("two.py", 2, "True");
        writeChecker("five.py", 5, "True");
        expect("{finally: {checker: two.py}}");
        lab.write("all/lee/a.py", "print('ready')");
        lab.write("c.csv", "lee,expect[0].finally.checker=five.py\n");

        lab.dsim(GRADE + " --class c.csv").assertSays(0);

        assertEquals(ImmutableMap.of("kim", "2 2", "lee", "5 5"), marks.columns("points", "possible points"));
    }

    @Test
    void listsEveryStudentAndNamesLooseFiles() throws IOException {
        lab.write("all/cid_4711_a.py", "print('ready')");
        lab.write("c.csv", "folder,number,points\nkim,007,3\ndora,008\neve\n");

        lab.dsim(GRADE + " --class c.csv --html m.html").assertSays(0, "cid_4711_a.py");

        assertEquals(
                ImmutableMap.of("kim", "passed 5 0 007 3", "dora", "open 0 5 008 ", "eve", "open 0 5  "),
                marks.columns("result", "points", "open points", "number", "points #2"));
    }

    /// Python 3.12 accepts the first three programs and refuses the others.
    @Test
    void failsOnlyTheSyntaxErrorsThatNoPythonAccepts() throws IOException {
        lab.write("all/quotes/a.py", "print(f'ready {', '.join('ab')!r:>{4}}')");
        lab.write("all/escape/a.py", "print(f'ready {\"\\n\".strip()}')");
        lab.write("all/lines/a.py", "print(f'ready {1 + # one\n 2}')");
        lab.write("all/unclosed/a.py", "print(f'ready {1')");
        lab.write("all/empty/a.py", "print(f'ready {}')");
        lab.write("all/both/a.py", "print(f'ready {'a'}')\nif x\n");

        lab.dsim(GRADE).assertSays(1);

        assertEquals(
                ImmutableSet.of("unclosed", "empty", "both"),
                Maps.filterValues(marks.columns("result"), "failed"::equals).keySet());
    }
}
