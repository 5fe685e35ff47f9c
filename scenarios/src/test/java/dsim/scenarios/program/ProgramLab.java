package dsim.scenarios.program;

import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.python.Interpreter;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Assumptions;

/// Runs programs in a directory, and gives tests their lines as values.
public record ProgramLab(Path directory) {

    /// The result of a run, with the printed lines and uncaught exceptions, and the time of each in seconds.
    public record Ran(RunResult result, List<String> lines, List<Double> seconds) {}

    /// Writes a file. A Python file skips the test on a machine without Python.
    public ProgramLab with(String file, String text) throws IOException {
        try {
            if (file.endsWith(".py")) {
                Interpreter.version();
            }
        } catch (ProgramException e) {
            Assumptions.abort(String.valueOf(e.getMessage()));
        }
        Files.writeString(directory.resolve(file), text);
        return this;
    }

    public Scenario scenario(String yaml) throws IOException {
        return read(yaml).orThrow();
    }

    /// Reads a scenario that lasts 30 s.
    public ParseResult read(String yaml) throws IOException {
        Files.writeString(directory.resolve("s.yaml"), "stop: {at: 30s}\n" + yaml);
        return new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", ResourceLoader.folder(directory), Overrides.none());
    }

    public Ran run(String yaml) throws IOException {
        List<String> lines = new ArrayList<>();
        List<Double> seconds = new ArrayList<>();
        RunResult result = ScenarioRun.of(scenario(yaml), event -> {
            if (event.subject() instanceof ProgramObservation.Printed printed) {
                lines.add(printed.line());
                seconds.add(event.timeNanos() / 1e9);
            } else if (event.subject() instanceof ProgramObservation.Raised raised) {
                lines.add(raised.exception());
                seconds.add(event.timeNanos() / 1e9);
            }
        });
        return new Ran(result, lines, seconds);
    }
}
