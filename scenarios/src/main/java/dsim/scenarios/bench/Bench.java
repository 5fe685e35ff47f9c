package dsim.scenarios.bench;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.math.Quantiles;
import com.google.common.util.concurrent.internal.InternalFutureFailureAccess;
import dsim.algorithms.arbitrage.protocol.QuoteBoard;
import dsim.scenarios.workspace.CodeFingerprint;
import dsim.sim.Simulation;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jgrapht.Graph;

/// Runs workloads on all their engines, alternating between the engines, each measurement in a new process. All engines
/// perform the same number of operations. Compare the ratios within one call: absolute times depend on the machine.
///
/// @param rounds the number of measurements of each engine; at least 1
/// @param seconds the CPU time of a measurement of the first engine, after a warm-up of at least three times that;
///     positive
/// @param other the jar of another build of dsim, with which commands are compared
public record Bench(int rounds, double seconds, Optional<Path> other) {

    /// The JVM options of all engines except whole commands: a young generation that fits the cache, a garbage
    /// collector without background threads, and memory that is allocated in advance, in large pages if available.
    private static final ImmutableList<String> JVM = ImmutableList.of(
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseSerialGC",
            "-Xmn64m",
            "-Xms2g",
            "-Xmx8g",
            "-XX:+AlwaysPreTouch",
            "-XX:+UseTransparentHugePages");

    /// Checks the ranges.
    public Bench {
        if (rounds < 1 || !(seconds > 0)) {
            throw new IllegalArgumentException("rounds and duration must be positive");
        }
    }

    /// The result of a workload at a size.
    ///
    /// @param samples the measurements of each engine, one for each round
    public record Result(Workload workload, int size, ImmutableListMultimap<Engine, Sample> samples) {

        /// The median of a value over the rounds.
        public double median(Engine engine, ToDoubleFunction<Sample> value) {
            return Bench.median(samples.get(engine).stream().mapToDouble(value));
        }

        /// Whether there is a baseline to compare with.
        public boolean hasBaseline() {
            return samples.containsKey(Engine.BASELINE);
        }

        /// The speedup of an engine over the baseline: the median of the rounds.
        public double ratio(Engine engine) {
            return Bench.median(ratios(engine));
        }

        /// The speedup in each round.
        public DoubleStream ratios(Engine engine) {
            return IntStream.range(0, samples.get(engine).size())
                    .mapToDouble(
                            round -> samples.get(Engine.BASELINE).get(round).nanos()
                                    / samples.get(engine).get(round).nanos());
        }
    }

    /// The memory footprint of a run.
    ///
    /// @param bytesPerNode the memory of the engine per idle node
    /// @param bytesOfAlgorithm the memory of the algorithm per idle node: address, name, factory and actor
    /// @param bytesPerMessage the memory of the engine per message in flight
    public record Memory(int nodes, double bytesPerNode, double bytesOfAlgorithm, double bytesPerMessage) {}

    /// The scalability of independent parallel runs.
    ///
    /// @param times the throughput relative to a single thread
    public record Parallel(int threads, double times) {}

    /// Measures one workload at one size.
    ///
    /// @throws IOException if a process cannot be started or fails
    /// @throws InterruptedException if the thread is interrupted meanwhile
    public Result measure(Workload workload, int size) throws IOException, InterruptedException {
        ImmutableListMultimap.Builder<Engine, Sample> samples = ImmutableListMultimap.builder();
        long operations = 0;
        for (int round = 0; round < rounds; round++) {
            for (Engine engine : workload.engines()) {
                if (engine == Engine.BASELINE && workload.isCommand() && other.isEmpty()) {
                    continue;
                }
                Sample sample = Sample.parse(run(
                        workload.isCommand() ? programs() : JVM,
                        BenchmarkFork.class,
                        workload.name(),
                        engine.name(),
                        Integer.toString(size),
                        Long.toString(operations),
                        Double.toString(seconds)));
                operations = operations == 0 ? sample.operations() : operations;
                samples.put(engine, sample);
            }
        }
        return new Result(workload, size, samples.build());
    }

    /// The system properties that name the programs to measure.
    private ImmutableList<String> programs() {
        ImmutableList.Builder<String> options = ImmutableList.builder();
        Optional.ofNullable(System.getProperty(CommandCalls.LAUNCHER))
                .map(launcher ->
                        "-D" + CommandCalls.LAUNCHER + "=" + Path.of(launcher).toAbsolutePath())
                .ifPresent(options::add);
        other.map(jar -> "-D" + CommandCalls.OTHER_BUILD + "=" + jar.toAbsolutePath())
                .ifPresent(options::add);
        return options.build();
    }

    /// Measures the memory of a run with this number of nodes.
    ///
    /// @throws IOException if the process cannot be started or fails
    /// @throws InterruptedException if the thread is interrupted meanwhile
    public Memory memory(int nodes) throws IOException, InterruptedException {
        List<String> bytes = Splitter.on(' ').splitToList(run(JVM, Footprint.class, Integer.toString(nodes)));
        return new Memory(
                nodes,
                Double.parseDouble(bytes.get(0)),
                Double.parseDouble(bytes.get(1)),
                Double.parseDouble(bytes.get(2)));
    }

    /// Measures parallel runs with this number of nodes, one per processor.
    ///
    /// @throws IOException if the process cannot be started or fails
    /// @throws InterruptedException if the thread is interrupted meanwhile
    public Parallel seeds(int nodes) throws IOException, InterruptedException {
        int threads = Runtime.getRuntime().availableProcessors();
        String times =
                run(JVM, Seeds.class, Integer.toString(nodes), Integer.toString(threads), Double.toString(seconds));
        return new Parallel(threads, Double.parseDouble(times));
    }

    private static double median(DoubleStream values) {
        return Quantiles.median().computeInPlace(values.toArray());
    }

    /// The last line of the output of a new process, which has a working directory of its own.
    private static String run(ImmutableList<String> options, Class<?> main, String... arguments)
            throws IOException, InterruptedException {
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(options);
        command.add("-cp");
        command.add(classPath());
        command.add(main.getName());
        command.addAll(ImmutableList.copyOf(arguments));
        Path directory = Files.createTempDirectory("dsim-bench");
        Path errors = directory.resolve("errors");
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectError(errors.toFile())
                .start();
        try {
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IOException("the measuring process failed: "
                        + Files.readString(errors).lines().findFirst().orElse("no reason given"));
            }
            return said.substring(said.lastIndexOf('\n') + 1);
        } finally {
            process.destroyForcibly();
            MoreFiles.deleteRecursively(directory, RecursiveDeleteOption.ALLOW_INSECURE);
        }
    }

    /// The class path of the new processes: one jar, or the directories of the build.
    private static String classPath() {
        Stream<String> needed = Stream.of(
                        BenchmarkFork.class,
                        Simulation.class,
                        QuoteBoard.class,
                        Graph.class,
                        ImmutableList.class,
                        InternalFutureFailureAccess.class)
                .map(type -> CodeFingerprint.home(type).toString());
        return Stream.concat(needed, Stream.of(System.getProperty("java.class.path")))
                .distinct()
                .collect(Collectors.joining(File.pathSeparator));
    }
}
