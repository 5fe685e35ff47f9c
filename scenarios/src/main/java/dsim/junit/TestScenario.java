package dsim.junit;

import dsim.document.Status;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunReport;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds and runs the scenario of a {@link SimTest}. */
final class TestScenario {

    private TestScenario() {}

    /**
     * Reads a scenario.
     *
     * @throws IllegalArgumentException if it is missing or has errors; the message lists all of them
     */
    static Scenario read(Class<?> test, String file) {
        AlgorithmRegistry algorithms = AlgorithmRegistry.ofClassPath();
        ResourceLoader files = new ResourceLoader() {
            @Override
            public byte[] read(String name) throws IOException {
                return bytes(test, name, algorithms);
            }

            @Override
            public Optional<String> locate(String directory) {
                return ResourceLoader.folder(Path.of("")).locate(directory);
            }

            @Override
            public boolean allowsPrograms() {
                return true;
            }
        };
        return new ScenarioReader(algorithms)
                .read(file, files, Overrides.none())
                .orThrow();
    }

    private static byte[] bytes(Class<?> test, String name, AlgorithmRegistry algorithms) throws IOException {
        try (InputStream resource = test.getResourceAsStream(name)) {
            if (resource != null) {
                return resource.readNBytes(ResourceLoader.MOST_BYTES + 1);
            }
        }
        if (Files.isRegularFile(Path.of(name))) {
            return ResourceLoader.folder(Path.of("")).read(name);
        }
        try {
            return algorithms.scenarios().read(name);
        } catch (FileNotFoundException e) {
            throw new FileNotFoundException(name + " is neither beside " + test.getSimpleName() + " nor in "
                    + Path.of("").toAbsolutePath() + " nor beside an algorithm");
        }
    }

    /** Throws an {@link AssertionError} with the failed checks, if any. */
    static void requirePassed(RunResult result) {
        if (result.outcome() == Status.FAIL) {
            throw new AssertionError(
                    result.verdicts().stream()
                            .filter(verdict -> !verdict.holds())
                            .map(verdict -> verdict.name() + " failed at " + RunReport.time(verdict.atNanos()) + ": "
                                    + RunReport.explanation(verdict))
                            .collect(Collectors.joining("\n")),
                    result.thrown().orElse(null));
        }
    }
}
