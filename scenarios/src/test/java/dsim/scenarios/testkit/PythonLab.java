package dsim.scenarios.testkit;

import com.google.common.base.Splitter;
import dsim.scenarios.program.python.Interpreter;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;

/// A directory with Python programs and a scenario.
public record PythonLab(Path directory) {

    /// Skips the test on a machine without Python.
    public static void assumePython() {
        try {
            Interpreter.version();
        } catch (ProgramException e) {
            Assumptions.abort(String.valueOf(e.getMessage()));
        }
    }

    /// Writes a file. Programs have the usual modules imported in their first line.
    public void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(
                directory.resolve(file),
                (file.endsWith(".py")
                                ? "import datetime, os, pickle, random, socket, struct, sys, threading, time\n"
                                : "")
                        + text);
    }

    /// Runs a scenario with narration, for 20 s unless it has its own end.
    public Shell.Said run(String scenario) throws IOException {
        write("s.yaml", (scenario.contains("stop:") ? "" : "stop: {at: 20s}\n") + scenario);
        return dsim("run s.yaml --narrate");
    }

    public Shell.Said dsim(String arguments) {
        return Shell.in(directory).run(Splitter.on(' ').splitToList(arguments).toArray(String[]::new));
    }
}
