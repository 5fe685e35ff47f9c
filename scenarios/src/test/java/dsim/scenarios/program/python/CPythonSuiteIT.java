package dsim.scenarios.program.python;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Iterables;
import com.google.common.io.Resources;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.program.ProgramObservation;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.sim.socket.ProgramException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// CPython's own tests as the oracle of the shim. Each passes, skips itself, or is refused; or it fails without the
/// simulator too; or `differences.txt` has its reason. Every release of Python has other tests, so with another release
/// than that of the list, a module with further differences is aborted and names them. `-Dmodules=REGEX` selects
/// modules.
@Tag("release")
@EnabledOnOs(OS.LINUX)
class CPythonSuiteIT {

    private static final String PYTHON = System.getenv().getOrDefault("DSIM_PYTHON", "python3");
    private static final String LISTED_VERSION = "3.11.7";
    private static final List<String> EXPECTED = List.of("passes", "skips", "refused", "listed");

    @TempDir
    private Path directory;

    @ParameterizedTest
    @ValueSource(
            strings = {
                "test_select",
                "test_selectors",
                "test_socketserver",
                "test_queue",
                "test_threading",
                "test_socket",
                "test_asyncio.test_locks",
                "test_asyncio.test_queues",
                "test_asyncio.test_server",
                "test_asyncio.test_sock_lowlevel",
                "test_asyncio.test_streams",
                "test_asyncio.test_timeouts",
                "test_asyncio.test_waitfor"
            })
    void agreesWithLinux(String module, TestReporter reporter) throws Exception {
        assumeTrue(module.matches(System.getProperty("modules", ".*")));
        PythonLab.assumePython();
        assumeTrue(succeeds("-c", "import test." + module), "this Python lacks test." + module);
        for (String file : List.of("suite.py", "differences.txt")) {
            Files.writeString(directory.resolve(file), resource(file));
        }

        Map<String, String> outcomes = simulate(module);

        Map<String, String> unexplained = new TreeMap<>();
        Map<String, Integer> counts = new TreeMap<>();
        for (Map.Entry<String, String> test : outcomes.entrySet()) {
            boolean isExpected = EXPECTED.contains(test.getValue());
            if (!isExpected && succeeds("-m", "unittest", test.getKey())) {
                unexplained.put(test.getKey(), test.getValue());
            } else {
                counts.merge(isExpected ? test.getValue() : "fails on Linux too", 1, Integer::sum);
            }
        }
        reporter.publishEntry(module, counts.toString());
        assumeTrue(
                Interpreter.version().equals(LISTED_VERSION) || (unexplained.isEmpty() && counts.containsKey("passes")),
                "Python " + Interpreter.version() + " has no list; these differ: " + unexplained);
        assertEquals(Map.of(), unexplained);
        assertTrue(counts.containsKey("passes"), counts.toString());
    }

    /// The outcome of each test. A run that ends within a test is followed by one that begins behind it.
    private Map<String, String> simulate(String module) throws IOException {
        Map<String, String> outcomes = new LinkedHashMap<>();
        int before;
        do {
            before = outcomes.size();
            try {
                run(module, outcomes);
            } catch (ProgramException e) {
                if (outcomes.size() == before) {
                    assumeTrue(Interpreter.version().equals(LISTED_VERSION), e.getMessage());
                    throw e;
                }
                String last = Iterables.getLast(outcomes.keySet());
                outcomes.put(last, e.getMessage().contains("is not supported") ? "refused" : e.getMessage());
            }
        } while (outcomes.size() > before);
        return outcomes;
    }

    private void run(String module, Map<String, String> outcomes) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 10h}\nnodes: {p: {python: suite.py " + module + " " + outcomes.size()
                        + ", exceptions: allowed}}");
        ScenarioRun.of(
                new ScenarioReader(AlgorithmRegistry.ofClassPath())
                        .read("s.yaml", ResourceLoader.folder(directory), Overrides.none())
                        .orThrow(),
                event -> {
                    if (event.subject() instanceof ProgramObservation.Printed printed
                            && printed.line().matches("(begins|ends) .*")) {
                        List<String> words = Splitter.on(' ').limit(3).splitToList(printed.line());
                        outcomes.put(words.get(1), words.size() > 2 ? words.get(2) : "does not end");
                    }
                });
    }

    private boolean succeeds(String option, String... arguments) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("env", "--default-signal=INT", PYTHON, option)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        builder.command().addAll(List.of(arguments));
        Process process = builder.start();
        try {
            return process.waitFor(1, TimeUnit.MINUTES) && process.exitValue() == 0;
        } finally {
            process.destroyForcibly();
        }
    }

    private static String resource(String name) throws IOException {
        return Resources.toString(
                Resources.getResource("dsim/scenarios/program/python/cpython/" + name), StandardCharsets.UTF_8);
    }
}
