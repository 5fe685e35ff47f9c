package dsim.junit;

import dsim.check.Verdict;
import dsim.document.Status;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.compile.Untested;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.hunt.AimedFaults;
import dsim.scenarios.hunt.shrink.Variations;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.FailureStory;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.RunStoppedException;
import dsim.scenarios.run.SimulatedRun;
import dsim.scenarios.run.report.RunReport;
import dsim.scenarios.run.seeds.Judgement;
import dsim.scenarios.run.seeds.PinnedFiles;
import dsim.scenarios.run.seeds.PlannedFaultsOnly;
import dsim.scenarios.run.text.RunText;
import dsim.scenarios.yaml.CodeUse;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.trace.TraceSink;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Collectors;

/// The scenario of a [SimTest].
///
/// @param definition its text, which can be saved in any directory
/// @param draft the same for editing
/// @param varies whether its programs vary as in a hunt
record TestScenario(
        Scenario scenario,
        String definition,
        ScenarioDraft draft,
        boolean varies,
        PlannedFaultsOnly plan,
        Untested untested) {

    /// Reads a scenario.
    ///
    /// @throws IllegalArgumentException if it is missing or has errors; the message lists all of them
    static TestScenario read(Class<?> test, String file, boolean varies, AlgorithmRegistry algorithms) {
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
        ParseResult reading = new ScenarioReader(algorithms).read(file, files.with(CodeUse.RUN), Overrides.none());
        boolean hasPrograms = reading.orThrow().hasPrograms();
        ScenarioDraft draft = (varies
                        ? Variations.drawn(reading)
                        : reading.draft().orElseThrow())
                .withPaths(path -> Path.of(path).toAbsolutePath().normalize().toString())
                .edited(tree -> NodeGroups.withPaths(tree, path -> absolute(test, path)));
        return new TestScenario(
                hasPrograms ? draft.compile().orElseThrow() : reading.orThrow(),
                hasPrograms || NodeGroups.areIn(reading.orThrow())
                        ? draft.text()
                        : reading.definition().orElseThrow(),
                draft,
                varies && hasPrograms,
                PlannedFaultsOnly.of(reading),
                PlannedFaultsOnly.untestedIn(reading));
    }

    /// The path of a Java file from any directory, unless the file lies in a jar.
    private static String absolute(Class<?> test, String path) {
        URL resource = test.getResource(path);
        if (resource == null) {
            return Path.of(path).toAbsolutePath().normalize().toString();
        }
        return resource.getProtocol().equals("file")
                ? Path.of(URI.create(resource.toString())).toString()
                : path;
    }

    /// Judges a seed. The result is empty if the thread is interrupted.
    Optional<Judgement> judge(Seed seed) {
        TraceSink interruption = _ -> stopIfInterrupted();
        RunResult drawn = new SimulatedRun(withSeed(seed, interruption), interruption)
                .plannedFaults(plannedFaults())
                .explain();
        return Judgement.of(
                scenario.withSeed(seed),
                PinnedFiles.NONE,
                drawn,
                plan,
                alone -> new SimulatedRun(alone, interruption).evaluate());
    }

    /// This scenario without its random faults.
    TestScenario planAlone() {
        ScenarioDraft alone = plan.in(draft);
        return new TestScenario(plan.in(scenario), alone.text(), alone, varies, PlannedFaultsOnly.NONE, untested);
    }

    private static void stopIfInterrupted() {
        if (Thread.currentThread().isInterrupted()) {
            throw new RunStoppedException("the test was interrupted");
        }
    }

    int plannedFaults() {
        return scenario.faults().entries().size();
    }

    /// The scenario that a seed runs. The listeners may stop a run that is needed for that.
    Scenario withSeed(Seed seed, TraceSink... listeners) {
        return varies ? AimedFaults.of(scenario.withSeed(seed), listeners) : scenario.withSeed(seed);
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
        } catch (FileNotFoundException _) {
            throw new FileNotFoundException(name + " is neither beside " + test.getSimpleName() + " nor in "
                    + Path.of("").toAbsolutePath() + " nor beside an algorithm");
        }
    }

    /// Throws an [AssertionError] if a check has failed, or a run without random faults is vacuous.
    void requirePassed(Judgement judgement) {
        RunResult result = judgement.result();
        if (result.outcome() == Status.FAIL) {
            throw new AssertionError(
                    FailureStory.exceptionFirst(result).stream()
                            .map(verdict -> verdict.name() + " failed at " + RunText.time(verdict.atNanos()) + ": "
                                    + RunText.explanation(verdict))
                            .collect(Collectors.joining("\n")),
                    judgement.decisive().thrown().orElse(null));
        } else if (result.outcome() == Status.VACUOUS && scenario.chaos().isEmpty()) {
            throw new AssertionError("vacuous: " + lack(result));
        }
    }

    /// Says why a run is vacuous, and what to do.
    static String lack(RunResult result) {
        return new RunReport(result).document().summary()
                + result.verdicts().stream()
                        .filter(Verdict::isVacuous)
                        .map(verdict -> "\n" + verdict.name() + ": " + RunText.explanation(verdict))
                        .collect(Collectors.joining());
    }
}
