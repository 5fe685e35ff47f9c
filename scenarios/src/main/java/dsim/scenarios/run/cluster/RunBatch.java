package dsim.scenarios.run.cluster;

import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.registry.UsersCode;
import dsim.scenarios.run.seeds.LocalExecutor;
import dsim.scenarios.run.seeds.RunExecutor.Trial;
import dsim.sim.socket.ProgramException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/// Runs of a scenario as a task for another machine.
///
/// @param name the name of the scenario
/// @param definition the resolved scenario as YAML
/// @param end the virtual time at which the runs stop, which may differ from the end in the definition; empty if there
///     is none
/// @param programs empty if there are none
record RunBatch<R extends Serializable>(
        String name,
        String definition,
        ImmutableList<Duration> end,
        ImmutableList<ProgramArchive> programs,
        ImmutableList<Seed> seeds,
        Trial<R> trial)
        implements Cluster.Task {

    /// The result of the task.
    ///
    /// @param refusal why the programs of the scenario cannot run; otherwise empty
    /// @param error an exception in dsim or in the user's algorithm; otherwise empty
    private record Result<R extends Serializable>(
            ImmutableList<R> extracts, String refusal, ImmutableList<Thrown> error) implements Serializable {}

    /// A copy of an exception, with its text, its stack trace and its causes. The original may not be serializable.
    private static final class Thrown extends RuntimeException {

        private static final long serialVersionUID = 1;

        Thrown(Throwable original) {
            super(original.toString(), original.getCause() == null ? null : new Thrown(original.getCause()));
            setStackTrace(original.getStackTrace());
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // reports must name the class of the original
        public String toString() {
            return String.valueOf(getMessage());
        }
    }

    static <R extends Serializable> RunBatch<R> of(
            Scenario scenario,
            String definition,
            Optional<ProgramArchive> programs,
            ImmutableList<Seed> seeds,
            Trial<R> trial) {
        return new RunBatch<>(
                scenario.name(),
                definition,
                scenario.stop().at().stream().collect(ImmutableList.toImmutableList()),
                programs.stream().collect(ImmutableList.toImmutableList()),
                seeds,
                trial);
    }

    @Override
    public byte[] call(Function<String, Path> files) {
        try {
            return bytes(new Result<>(run(read(files)), "", ImmutableList.of()));
        } catch (ProgramException e) {
            return bytes(new Result<R>(ImmutableList.of(), String.valueOf(e.getMessage()), ImmutableList.of()));
        } catch (IOException | RuntimeException | Error e) {
            return bytes(new Result<R>(ImmutableList.of(), "", ImmutableList.of(new Thrown(e))));
        }
    }

    private Scenario read(Function<String, Path> files) throws IOException {
        AlgorithmRegistry algorithms = AlgorithmRegistry.ofClassPath();
        // A worker must reach the same verdicts as --algorithms, which enables assertions.
        UsersCode.providers(algorithms).forEach(type -> type.getClassLoader().setDefaultAssertionStatus(true));
        ScenarioReader reader = new ScenarioReader(algorithms);
        String file = name + ".yaml";
        if (programs.isEmpty()) {
            return reader.read(file, definition).orThrow();
        }
        ProgramArchive archive = programs.getFirst();
        ParseResult reading =
                reader.read(file, archive.unpack(files.apply(archive.name()), file, definition), Overrides.none());
        Scenario scenario = reading.scenario()
                .orElseThrow(() -> new ProgramException("a worker cannot use the scenario: "
                        + reading.problems().getFirst().sentence()));
        archive.requireSameIn(scenario);
        return scenario;
    }

    private ImmutableList<R> run(Scenario defined) {
        Scenario scenario = end.stream()
                .filter(at -> !defined.stop().at().equals(Optional.of(at)))
                .findFirst()
                .map(defined::until)
                .orElse(defined);
        return new LocalExecutor(1, _ -> {}).run(scenario, definition, seeds, trial);
    }

    private static byte[] bytes(Result<?> result) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ObjectOutputStream out = new ObjectOutputStream(bytes)) {
            out.writeObject(result);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /// Reads the result of [#call].
    ///
    /// @throws ProgramException if the programs of the scenario cannot run there
    /// @throws IllegalStateException if dsim or the user's algorithm has thrown an exception there
    @SuppressWarnings("unchecked") // written by call
    ImmutableList<R> extracts(byte[] bytes) {
        Result<R> result;
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            result = (Result<R>) in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("unreadable result of the cluster", e);
        }
        if (!result.refusal().isEmpty()) {
            throw new ProgramException("on the cluster: " + result.refusal());
        } else if (!result.error().isEmpty()) {
            Thrown thrown = result.error().getFirst();
            throw new IllegalStateException("on the cluster: " + thrown, thrown);
        }
        return result.extracts();
    }
}
