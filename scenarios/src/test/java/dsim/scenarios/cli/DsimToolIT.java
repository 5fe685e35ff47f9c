package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.util.concurrent.Futures;
import dsim.document.Status;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.trace.TraceEvent;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.spi.ToolProvider;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DsimToolIT {

    private final ToolProvider dsim = ToolProvider.findFirst("dsim").orElseThrow();

    @TempDir
    private Path directory;

    @Test
    @Tag("proof")
    void servesUntilItsThreadIsInterruptedAndThenCompletesItsFiles() {
        String recording = directory.resolve("server.rec").toString();
        try (Running server = new Running((out, err) -> dsim.run(
                out,
                new PrintWriter(new BufferedWriter(err)),
                "serve",
                "gcd",
                "--port",
                "0",
                "--json",
                "--record",
                recording))) {
            run("live", "gcd", "127.0.0.1:" + server.port(), "--answer-within", Running.PATIENCE)
                    .assertSays(0);

            server.stop().assertSays(130);
        }
        run("replay", recording).assertSays(0);
    }

    @Test
    void obeysAndKeepsAnInterruptFromBeforeTheCall() {
        Thread.currentThread().interrupt();

        Shell.Said said = run("serve", "gcd", "--port", "0");

        assertTrue(Thread.interrupted());
        said.assertSays(130);
    }

    @Test
    void servesForTheGivenTime() {
        run("serve", "gcd", "--port", "0", "--for", "1ms").assertSays(0);
    }

    @Test
    void leavesThePythonOfAnotherRunAlone() throws IOException {
        PythonLab.assumePython();
        Files.writeString(directory.resolve("a.py"), "import time\nprint('begun')\ntime.sleep(1)\nprint('done')");
        Files.writeString(
                directory.resolve("s.yaml"),
                "{stop: {at: 2s}, nodes: {a: {python: a.py}}, expect: [{finally: {prints: done}}]}");
        Scenario scenario = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read("s.yaml", ResourceLoader.folder(directory), Overrides.none())
                .orThrow();

        Status outcome = ScenarioRun.evaluate(scenario, event -> {
                    if (event.kind() == TraceEvent.Kind.OBSERVATION) {
                        run("run", "--no-such-option").assertSays(2);
                    }
                })
                .outcome();

        assertEquals(Status.PASS, outcome);
    }

    @Test
    void givesEachOfManyThreadsACompleteFolder() throws IOException, InterruptedException {
        run("new", "python", directory.resolve("alone").toString()).assertSays(0);

        List<Shell.Said> results =
                atOnce(i -> run("new", "python", directory.resolve("team" + i).toString()));

        for (int i = 0; i < results.size(); i++) {
            results.get(i).assertSays(0);
            assertEquals(filesIn("alone"), filesIn("team" + i));
        }
    }

    private static List<Shell.Said> atOnce(IntFunction<Shell.Said> call) throws InterruptedException {
        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<Callable<Shell.Said>> calls = IntStream.range(0, 16)
                    .<Callable<Shell.Said>>mapToObj(i -> () -> call.apply(i))
                    .toList();
            return threads.invokeAll(calls).stream().map(Futures::getUnchecked).toList();
        } finally {
            threads.shutdown();
        }
    }

    private List<Path> filesIn(String name) throws IOException {
        Path folder = directory.resolve(name);
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(folder::relativize).sorted().toList();
        }
    }

    private Shell.Said run(String... arguments) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exitCode = dsim.run(new PrintWriter(out), new PrintWriter(err), arguments);
        return new Shell.Said(exitCode, out.toString(), err.toString());
    }
}
