package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.check.Verdict;
import dsim.document.Status;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.python.Interpreter;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/// Runs a Python program on the nodes of the group `p`. The program finds the number of its node in `n`.
public record ScriptedNodes(Path directory) {

    public static void assumePython() {
        try {
            Interpreter.version();
        } catch (ProgramException e) {
            Assumptions.abort(String.valueOf(e.getMessage()));
        }
    }

    /// Runs a program for 30 s.
    ///
    /// @param group further keys of the group
    /// @param rest further keys of the scenario
    public RunResult run(String program, String group, String rest) throws IOException {
        Files.writeString(
                directory.resolve("p.py"),
                "import fcntl, os, socket, sys, time\nn = int(sys.argv[1])\nnap = time.sleep\n" + program
                        + "\nnap(99)\n");
        return ScenarioRun.of(read("{stop: {at: 30s}, nodes: {p: {python: 'p.py {n}', " + group + "}}, " + rest + "}"));
    }

    public Scenario read(String yaml) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), yaml);
        return new ScenarioReader(Shell.SHIPPED.get())
                .read("s.yaml", ResourceLoader.folder(directory), Overrides.none())
                .orThrow();
    }

    public static void assertOutcome(Status expected, RunResult result) {
        assertEquals(
                expected,
                result.outcome(),
                () -> result.verdicts().stream().map(Verdict::explanation).toList() + " " + result.warnings());
    }
}
