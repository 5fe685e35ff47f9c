package dsim.scenarios.run.cluster;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.program.python.Interpreter;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.run.seeds.RunExecutor;
import dsim.scenarios.run.seeds.RunSummary;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The cluster is this process, but it unpacks the programs as a worker does.
class ConfirmationTest {

    @TempDir
    private Path directory;

    private static final class OneWorker implements Cluster {
        private Path archive = Path.of("");

        @Override
        public int processors() {
            return 1;
        }

        @Override
        public void send(Path file) {
            archive = file;
        }

        @Override
        public byte[] execute(Task task) {
            return task.call(archive::resolveSibling);
        }

        @Override
        public void close() {}
    }

    @BeforeAll
    static void needsPython() {
        try {
            Interpreter.version();
        } catch (ProgramException e) {
            Assumptions.abort(String.valueOf(e.getMessage()));
        }
    }

    private Status onCluster(String assertion) throws IOException {
        Files.writeString(directory.resolve("song"), "la");
        Files.writeString(directory.resolve("a.py"), "import os; assert " + assertion);
        Files.writeString(directory.resolve("s.yaml"), "{stop: {at: 1s}, nodes: {a: {python: a.py}}}");
        ParseResult reading = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", ResourceLoader.folder(directory), Overrides.none());
        RunExecutor.Extract<RunSummary> summary =
                result -> RunSummary.of(Judgement.ofSingleRun(result.scenario(), result));
        try (ClusterExecutor executor = new ClusterExecutor(new OneWorker(), directory, () -> false)) {
            return executor.run(
                            reading.orThrow(),
                            reading.definition().orElseThrow(),
                            ImmutableList.of(Seed.of(1)),
                            summary)
                    .getFirst()
                    .outcome();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"len(os.listdir()) == 3", "len(os.listdir()) < 3"})
    void refusesAVerdictThatOnlyTheClusterGives(String assertion) {
        ProgramException refusal = assertThrows(ProgramException.class, () -> onCluster(assertion));

        assertTrue(String.valueOf(refusal.getMessage()).startsWith("seed 1 "), refusal.getMessage());
    }

    @ParameterizedTest
    @CsvSource({"True, PASS", "False, FAIL"})
    void acceptsAVerdictThatThisMachineGivesToo(String assertion, Status verdict) throws IOException {
        assertEquals(verdict, onCluster(assertion));
    }
}
