package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A run warns exactly if a node misses what another node has written. Two nodes run the same program, one after the
/// other.
class PrivateFilesIT {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
        own    | true  | open('list.txt', 'a').write('x'); open('list.txt').read()
        own    | true  | os.path.exists('list.txt') or open('list.txt', 'w')
        own    | true  | open('new', 'w').close(); os.replace('new', 'list.txt'); open('list.txt')
        shared | false | open('list.txt', 'a').write('x'); open('list.txt').read()
        own    | false | os.makedirs('a/b', exist_ok=True); open('a/b/log.txt', 'a').write('x')
        own    | false | open(sys.argv[1], 'w').close(); open(sys.argv[1]).read()
        own    | false | open('temp', 'w').close(); open('temp').read(); os.remove('temp')
        """)
    void inPython(String disk, boolean warns, String program) throws IOException {
        PythonLab.assumePython();
        PythonLab lab = new PythonLab(directory);
        lab.write("main.py", "import os, sys; " + program);

        assertWarning(warns, lab.run("stop: {at: 3s}\n" + scenario("python: 'main.py {n}'", disk)));
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        true  | Files.writeString(Path.of("list.txt"), "x"); Files.readString(Path.of("list.txt"));
        true  | if (!new File("list.txt").exists()) new FileWriter("list.txt").close();
        false | new FileWriter("log.txt", true).close();
        """)
    void inJava(boolean warns, String program) throws IOException {
        JavaLab lab = new JavaLab(directory);
        lab.program("Main", program);

        assertWarning(warns, lab.run(scenario("java: Main.java", "own")));
    }

    private static String scenario(String program, String disk) {
        return "nodes: {p: {" + program + ", count: 2, start: {every: 1s}, disk: " + disk + "}}\n";
    }

    private static void assertWarning(boolean isExpected, Shell.Said said) {
        said.assertSays(0);
        assertEquals(isExpected, said.out().contains("shared'"), said.out());
        if (isExpected) {
            said.assertSays(0, "p2:", "list.txt");
        }
    }
}
