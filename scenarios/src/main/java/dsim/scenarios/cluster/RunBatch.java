package dsim.scenarios.cluster;

import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.study.LocalExecutor;
import dsim.scenarios.study.RunExecutor.Trial;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.ObjectInputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Optional;

/**
 * Runs of a scenario as a task for another machine.
 *
 * @param name the name of the scenario
 * @param definition the resolved scenario as YAML
 * @param end the virtual time at which the runs stop, which may differ from that of the definition; empty if there is none
 */
record RunBatch<R extends Serializable>(
        String name, String definition, ImmutableList<Duration> end, ImmutableList<Seed> seeds, Trial<R> trial)
        implements Cluster.Task {

    /**
     * The result of the task.
     *
     * @param error the stack trace of an exception in the program itself; otherwise empty
     */
    private record Result<R extends Serializable>(ImmutableList<R> extracts, String error) implements Serializable {}

    static <R extends Serializable> RunBatch<R> of(
            Scenario scenario, String definition, ImmutableList<Seed> seeds, Trial<R> trial) {
        return new RunBatch<>(
                scenario.name(),
                definition,
                scenario.stop().at().stream().collect(ImmutableList.toImmutableList()),
                seeds,
                trial);
    }

    @Override
    public byte[] call() {
        try {
            return bytes(new Result<>(run(), ""));
        } catch (RuntimeException | Error e) {
            return bytes(new Result<R>(ImmutableList.of(), Throwables.getStackTraceAsString(e)));
        }
    }

    private ImmutableList<R> run() {
        Scenario defined = new ScenarioReader(AlgorithmRegistry.ofClassPath())
                .read(name + ".yaml", definition)
                .orThrow();
        Scenario scenario = end.stream()
                .filter(at -> !defined.stop().at().equals(Optional.of(at)))
                .findFirst()
                .map(defined::until)
                .orElse(defined);
        return new LocalExecutor(1, event -> {}).run(scenario, definition, seeds, trial);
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

    /**
     * Reads the result of {@link #call}.
     *
     * @throws IllegalStateException if the program itself has failed there
     */
    @SuppressWarnings("unchecked") // written by call
    ImmutableList<R> extracts(byte[] bytes) {
        Result<R> result;
        try (ObjectInputStream in = new ObjectInputStream(new ByteArrayInputStream(bytes))) {
            result = (Result<R>) in.readObject();
        } catch (IOException | ClassNotFoundException e) {
            throw new IllegalStateException("unreadable result of the cluster", e);
        }
        if (!result.error().isEmpty()) {
            throw new IllegalStateException(
                    "on the cluster: " + result.error().lines().findFirst().orElseThrow(),
                    new IllegalStateException(result.error()));
        }
        return result.extracts();
    }
}
