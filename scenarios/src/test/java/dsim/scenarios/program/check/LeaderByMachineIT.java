package dsim.scenarios.program.check;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The address of a program without a `leader` rule names the only program on its machine that has such a rule.
class LeaderByMachineIT {

    private static final String HELPERS = "  registry: {python: helper.py, count: 2, host: '10.0.0.{n}'}\n";
    private static final String WATCH = "watch: [{line: I lead, leader: self}, {line: 'follow (.+)', leader: $1}]";

    private PythonLab lab;

    @BeforeEach
    void open(@TempDir Path directory) throws IOException {
        PythonLab.assumePython();
        lab = new PythonLab(directory);
        lab.write("helper.py", "socket.create_server(('', 1099)).accept()");
        lab.write("say.py", "time.sleep(1); print(*sys.argv[1:]); time.sleep(99)");
    }

    private static String elector(String name, int machine, String line) {
        return "  " + name + ": {python: 'say.py " + line + "', host: 10.0.0." + machine + ", " + WATCH + "}\n";
    }

    private Shell.Said run(String nodes) throws IOException {
        return lab.run("expect: [{finally: leader-agreed}]\nnodes:\n" + nodes);
    }

    @ParameterizedTest
    @ValueSource(strings = {"10.0.0.2", "10.0.0.2:1099"})
    void passesIfTheLeaderIsOnThatMachine(String address) throws IOException {
        run(HELPERS + elector("a", 1, "follow " + address) + elector("b", 2, "I lead"))
                .assertSays(ExitCode.OK, "b leads");
    }

    @Test
    void failsIfTheLeaderIsOnAnotherMachine() throws IOException {
        run(HELPERS + elector("a", 3, "follow 10.0.0.1") + elector("b", 2, "I lead") + elector("c", 1, "follow b"))
                .assertSays(ExitCode.FAILED, "a follows 10.0.0.1, but b leads");
    }

    @Test
    void failsIfOnlyAHelperIsOnThatMachine() throws IOException {
        run(HELPERS + elector("a", 3, "follow 10.0.0.1:1099") + elector("b", 2, "I lead"))
                .assertSays(ExitCode.FAILED, "a follows 10.0.0.1:1099, but b leads");
    }

    @Test
    void failsIfTwoProgramsOnThatMachineElect() throws IOException {
        run(HELPERS + elector("a", 1, "follow 10.0.0.2") + elector("b", 2, "I lead") + elector("c", 2, "follow b"))
                .assertSays(ExitCode.FAILED, "a follows 10.0.0.2, but b leads");
    }
}
