package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import com.google.common.collect.Lists;
import com.google.common.io.Resources;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.JavaLab;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// dsim's gRPC, with grpcio as its oracle. Beside each file of probes is the output that it has with grpcio, so the
/// simulator is tested on every machine. Further tests confirm that output, if the property `grpc.python` names a
/// Python with grpcio and grpcio-tools.
///
/// Run each new test program with the real grpcio, and store its output in the `.txt` file of the same name.
class GrpcOracleIT {

    private static final String PYTHON_WITH_GRPCIO = System.getProperty("grpc.python", "");

    @TempDir
    private Path directory;

    @BeforeEach
    void copyProbes() throws Exception {
        Path probes = Path.of(
                Resources.getResource("dsim/scenarios/program/python/grpc").toURI());
        new JavaLab(directory).copy(probes, ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"calls", "connections", "asynchronous", "loops"})
    @Tag("proof")
    void theSimulatorPrintsTheStoredOutput(String probes) throws IOException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("s.yaml"), "stop: {at: 60s}\nnodes: {p: {python: " + probes + ".py}}");
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", ResourceLoader.folder(directory), Overrides.none())
                .orThrow();
        List<String> lines = new ArrayList<>();

        RunResult result = ScenarioRun.of(scenario, event -> {
            if (event.subject() instanceof ProgramObservation.Printed printed) {
                lines.add(printed.line());
            } else if (event.subject() instanceof ProgramObservation.Raised raised
                    && !raised.exception().startsWith("KeyError")) { // some handlers raise it on purpose
                lines.add(raised.toString());
            }
        });

        assertEquals(Files.readAllLines(directory.resolve(probes + ".txt")), lines);
        assertEquals(result.digest(), ScenarioRun.of(scenario).digest());
    }

    @Tag("proof")
    @ParameterizedTest
    @ValueSource(strings = {"calls", "connections", "asynchronous", "loops"})
    void grpcioPrintsTheStoredOutput(String probes) throws Exception {
        assertEquals(Files.readAllLines(directory.resolve(probes + ".txt")), runWithGrpcio(probes + ".py"));
    }

    @Tag("proof")
    @Test
    void generatedStubsRunAndTheirFieldsCanBeRead() throws Exception {
        runWithGrpcio("-m", "grpc_tools.protoc", "-I.", "--python_out=.", "--grpc_python_out=.", "store.proto");
        Files.writeString(directory.resolve("check.py"), """
                def check(run):
                    seen = [(message.type, message.content) for message in run.messages]
                    assert seen == [
                        ("GrpcReady", "{}"),
                        ("Put", 'type: ADD clock: {"a": 1, "b": 2} seen: [{stored: true}]'),
                        ("PutReply", "OK stored: false"),
                    ], seen
                """);
        Files.writeString(directory.resolve("s.yaml"), """
                stop: {at: 5s}
                nodes: {server: {python: store.py server}, client: {python: store.py client}}
                expect: [{finally: {checker: check.py}}]
                """);

        try (Program dsim =
                Program.withEnvironment(directory, Map.of("DSIM_PYTHON", PYTHON_WITH_GRPCIO), "run", "s.yaml")) {
            dsim.prints("PASS");
            assertEquals(0, dsim.exitCode());
        }
    }

    private List<String> runWithGrpcio(String... arguments) throws Exception {
        assumeFalse(PYTHON_WITH_GRPCIO.isEmpty(), "-Dgrpc.python names no Python with grpcio");
        Path output = directory.resolve("output");
        Path errors = directory.resolve("errors");
        ProcessBuilder command = new ProcessBuilder(Lists.asList(PYTHON_WITH_GRPCIO, arguments))
                .directory(directory.toFile())
                .redirectOutput(output.toFile())
                .redirectError(errors.toFile());
        command.environment().keySet().removeIf(name -> name.endsWith("_proxy")); // grpcio would use it for loopback
        Process process = command.start();
        try {
            assertTrue(process.waitFor(5, TimeUnit.MINUTES));
            assertEquals(0, process.exitValue(), Files.readString(errors));
            return Files.readAllLines(output);
        } finally {
            process.destroyForcibly();
        }
    }
}
