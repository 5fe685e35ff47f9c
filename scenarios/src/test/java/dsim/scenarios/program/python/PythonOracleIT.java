package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.Resources;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.BufferedReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The shim, with Linux as its oracle. `DSIM_PYTHON` selects the interpreter of both sides.
@EnabledOnOs(OS.LINUX)
class PythonOracleIT {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "changes.py",
                "events.py",
                "tcp.py",
                "udp.py",
                "concurrency.py",
                "servers.py",
                "storage.py",
                "values.py",
                "controls.py",
                "multicast.py",
                "processes.py",
                "spawning.py",
                "late_children.py",
                "hooks.py",
                "redirections.py",
                "streams.py"
            })
    @Tag("proof")
    void printsWhatTheProgramPrintsWithoutIt(String program, @TempDir Path directory) throws Exception {
        PythonLab.assumePython();
        String source = Resources.toString(
                Resources.getResource("dsim/scenarios/program/python/oracle/" + program), StandardCharsets.UTF_8);
        Files.writeString(directory.resolve(program), source);
        Files.writeString(directory.resolve("s.yaml"), "stop: {at: 30s}\nnodes: {p: {python: " + program + "}}");
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", ResourceLoader.folder(directory), Overrides.none())
                .orThrow();
        List<Object> simulated = new ArrayList<>();

        RunResult result = ScenarioRun.of(scenario, event -> {
            if (event.subject() instanceof ProgramObservation seen && !(seen instanceof ProgramObservation.Logged)) {
                simulated.add(seen);
            }
        });

        assertEquals(result.digest(), ScenarioRun.of(scenario).digest());
        assertEquals(Set.of(program, "s.yaml"), Set.of(directory.toFile().list()));
        assertEquals(source, Files.readString(directory.resolve(program)));
        assertEquals(onLinux(program, directory), simulated);
    }

    private static List<Object> onLinux(String program, Path directory) throws Exception {
        // A build in the background ignores SIGINT, and Python would inherit that.
        Process process = new ProcessBuilder(
                        "env",
                        "--default-signal=INT",
                        System.getenv().getOrDefault("DSIM_PYTHON", "python3"),
                        "-X",
                        "utf8",
                        program)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES));
            List<Object> seen = new ArrayList<>(
                    output.lines().map(ProgramObservation.Printed::new).toList());
            seen.add(new ProgramObservation.Exited(process.exitValue()));
            return seen;
        } finally {
            process.destroyForcibly();
        }
    }
}
