package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.scenarios.testkit.PythonLab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The commands on scenarios and records with programs.
class PythonCommandsIT {

    private PythonLab lab;

    @BeforeEach
    void recordARun(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("lab/a.py", "from parts import helper; socket.socket(type=2).sendto(b'HELLO', ('a', 9))");
        lab.write("lab/parts/helper.py", "print(1 / int(open(f'config{1}.txt').read()))");
        lab.write("lab/config1.txt", "1");
        lab.write("lab/s.yaml", "stop: {at: 1s}\nnodes: {a: {python: a.py}}");
        lab.dsim("run lab/s.yaml --out r --log json").assertSays(0, "replay r --run-programs");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replay r", "replay r --against lab/s.yaml", "diff r r", "export r --format mermaid"})
    void runTheProgramsOfARecordOnlyWithConsent(String command) {
        lab.dsim(command).assertSays(2, "no sandbox", "--run-programs");
        lab.dsim(command + " --run-programs").assertSays(0);
    }

    @Test
    void refuseARecordThatHidesItsPrograms() throws IOException {
        lab.write(
                "r/run.json",
                Files.readString(lab.directory().resolve("r/run.json")).replace("\"programs\"", "\"other\""));

        lab.dsim("replay r").assertSays(2, "Python programs run only from a scenario file");
    }

    @ParameterizedTest
    @ValueSource(strings = {"a.py", "parts/helper.py", "config1.txt"})
    void nameAnEditedFileAndReuseNoResult(String file) throws IOException {
        lab.dsim("sweep lab/s.yaml --seeds 1").assertSays(0);

        lab.write("lab/" + file, "broken");

        lab.dsim("replay r --run-programs").assertSays(3, file + " was edited");
        lab.dsim("sweep lab/s.yaml --seeds 1").assertSays(1, "no-exception");
    }

    @ParameterizedTest
    @ValueSource(strings = {"exec(open(name + '.py').read())", "__import__(name)"})
    void reuseNoResultThatDependsOnAFileWithAComputedName(String use) throws IOException {
        lab.write("lab/a.py", "name = 'EXTRA'.lower(); " + use);
        lab.write("lab/extra.py", "");
        lab.dsim("run lab/s.yaml").assertSays(0, "the programs read extra.py");
        lab.dsim("sweep lab/s.yaml --seeds 1").assertSays(0);

        lab.write("lab/extra.py", "broken");

        lab.dsim("sweep lab/s.yaml --seeds 1").assertSays(1, "no-exception");
    }

    @Test
    void checkWithoutRunning() throws IOException {
        lab.write("lab/a.py", "os.fork()");

        lab.dsim("check lab/s.yaml").assertSays(0, "valid");
        lab.dsim("run lab/s.yaml --live --html page.html").assertSays(2, "cannot run in a browser");
        assertFalse(Files.exists(lab.directory().resolve("page.html")));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        python: b.py                                     | cannot read the program 'lab/b.py'
        python: python3 a.py                             | without 'python'
        python: "a.py 'x"                                | closing ' is missing
        python: "a.py {n/0}"                             | cannot compute {n/0}
        python: "a.py {port:x}"                          | needs the name of a single node
        python: a.py, run: bully                         | unknown field
        python: a.py, count: 501                         | at most 500 nodes
        python: a.py, cwd: x                             | no such directory
        python: a.py, host: "x:80"                       | without a port
        python: a.py, watch: [{line: "(", leader: $1}]   | invalid regular expression
        python: a.py, watch: [{line: x, leader: $1}]     | no group for $1
        run: bully, port: 80                             | no group has 'python'
        """)
    void refuseAnInvalidGroup(String group, String message) throws IOException {
        lab.write("lab/s.yaml", "stop: {at: 1s}\nnodes: {a: {" + group + "}}");

        lab.dsim("check lab/s.yaml").assertSays(2, message);
    }

    @Tag("proof")
    @Test
    void exploreThePausesOfAProgram() {
        lab.dsim("new python e --example berkeley").assertSays(0);

        lab.dsim("explore e/chaos.yaml --faults pause").assertSays(1, "ValueError", "with 1 deviation");
        lab.dsim("run explore-chaos.yaml").assertSays(1, "ValueError");
    }
}
