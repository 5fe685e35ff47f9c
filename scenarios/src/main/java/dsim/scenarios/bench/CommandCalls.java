package dsim.scenarios.bench;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// A command as users call it: each call is a new process, and does everything that the command does: checks, metrics,
/// digest, report and record. The baseline is another build of the program.
final class CommandCalls implements Workload.Execution {

    /// The system property with the jar of the other build.
    static final String OTHER_BUILD = "dsim.bench.other";

    /// The system property with the launcher that has started this program; absent if it runs without.
    static final String LAUNCHER = "dsim.program";

    private static final Path COLLECTIONS = Path.of("gc.log");
    private static final String LOG_COLLECTIONS = "-Xlog:gc:file=" + COLLECTIONS;

    /// A collection and its duration.
    private static final Pattern PAUSE = Pattern.compile("Pause .* ([0-9.]+)ms");

    private static final Path FILE = Path.of("bench.yaml");
    private static final String NO_VARIATIONS = "--no-variations";
    private static final int TEN_THOUSAND = 10_000;

    /// The leader of a group crashes; all higher nodes answer the election.
    private static final String ELECTION = """
        stop: {at: 12s}
        network: {latency: 5ms..20ms}
        nodes: {p: {run: bully, count: NODES}}
        faults: [{at: 3s, crash: leader}]
        expect: [{eventually: leader-agreed, within: 8s, after: crash}]
        measure: [election.messages, election.duration]
        """;

    private static final String SPINNING = """
        import sys, threading, time
        def linger():
            until = time.time() + 0.8
            while time.time() < until:
                pass
        for _ in range(int(sys.argv[1])):
            threading.Thread(target=linger).start()
            time.sleep(0.25)
        """;

    private final ProcessBuilder command;
    private final boolean mayFindFailure;
    private final long operations;
    private double collectionMillis;

    private CommandCalls(Engine engine, ImmutableList<String> arguments, long operations) {
        this.command = new ProcessBuilder(ImmutableList.copyOf(Iterables.concat(program(engine), arguments)))
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .redirectError(ProcessBuilder.Redirect.INHERIT);
        this.command.environment().merge("DSIM_JAVA_OPTS", LOG_COLLECTIONS, (set, log) -> set + " " + log);
        this.operations = operations;
        this.mayFindFailure = arguments.getFirst().matches("hunt|grade");
    }

    /// Runs `gossip-ten-thousand` for that size, and an election among all nodes for any other.
    static CommandCalls run(Engine engine, int nodes) {
        return new CommandCalls(
                engine,
                ImmutableList.of(
                        "run", nodes == TEN_THOUSAND ? "gossip-ten-thousand" : election(nodes), "--out", "record"),
                1);
    }

    /// Sweeps over an election of five nodes with that many seeds.
    static CommandCalls sweep(Engine engine, int runs) {
        return new CommandCalls(
                engine, ImmutableList.of("sweep", election(5), "--seeds", "1.." + runs, "--fresh"), runs);
    }

    static CommandCalls pythonRun(Engine engine, int seconds) {
        return new CommandCalls(
                engine,
                ImmutableList.of(
                        "run", example(engine, "lab.yaml"), "--set", "stop.at=" + seconds + "s", "--set", "faults=[]"),
                1);
    }

    static CommandCalls pythonHunt(Engine engine, int seeds) {
        return new CommandCalls(engine, hunt(engine, "--seeds", "1.." + seeds, "--no-shrink"), seeds);
    }

    static CommandCalls pythonShrink(Engine engine, int seeds) {
        return new CommandCalls(engine, hunt(engine, "--seeds", "30.." + (29 + seeds)), 1);
    }

    static CommandCalls javaHunt(Engine engine, int seeds) {
        new CommandCalls(engine, ImmutableList.of("new", "java", "lab"), 1).advance();
        return new CommandCalls(
                engine,
                ImmutableList.of("hunt", "lab/lab.yaml", "--seeds", "1.." + seeds, "--no-shrink", NO_VARIATIONS),
                seeds);
    }

    private static ImmutableList<String> hunt(Engine engine, String... options) {
        return ImmutableList.<String>builder()
                .add("hunt", example(engine, "chaos.yaml"), NO_VARIATIONS)
                .add(options)
                .build();
    }

    static CommandCalls pythonGrade(Engine engine, int students) {
        ImmutableList.Builder<String> arguments =
                ImmutableList.<String>builder().add("grade", example(engine, "lab.yaml"), "--fresh");
        for (int i = 1; i <= students; i++) {
            new CommandCalls(engine, ImmutableList.of("new", "python", "student" + i), 1).advance();
            arguments.add("student" + i);
        }
        return new CommandCalls(engine, arguments.build(), students);
    }

    static CommandCalls pythonSpin(Engine engine, int threads) {
        write(Path.of("spin.py"), SPINNING);
        String scenario = "stop: {at: " + (threads / 4 + 1) + "s}\nnodes: {p: {python: spin.py " + threads + "}}";
        return new CommandCalls(engine, ImmutableList.of("run", write(FILE, scenario)), 1);
    }

    /// A file of the example that this build creates.
    private static String example(Engine engine, String file) {
        new CommandCalls(engine, ImmutableList.of("new", "python", "lab"), 1).advance();
        return "lab/" + file;
    }

    private static String election(int nodes) {
        return write(FILE, ELECTION.replace("NODES", Integer.toString(nodes)));
    }

    private static String write(Path file, String text) {
        try {
            return Files.writeString(file, text).toString();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static ImmutableList<String> program(Engine engine) {
        String launcher = System.getProperty(LAUNCHER);
        if (engine == Engine.DSIM && launcher != null) {
            return ImmutableList.of(launcher);
        }
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return engine == Engine.DSIM
                ? ImmutableList.of(
                        java, LOG_COLLECTIONS, "-cp", System.getProperty("java.class.path"), "dsim.scenarios.cli.Main")
                : ImmutableList.of(java, LOG_COLLECTIONS, "-jar", System.getProperty(OTHER_BUILD));
    }

    @Override
    public long advance() {
        try {
            int code = command.start().waitFor();
            if (code != 0 && !(code == 1 && mayFindFailure)) {
                throw new IllegalStateException("exit code " + code + " of " + String.join(" ", command.command()));
            }
            for (String line : Files.readAllLines(COLLECTIONS)) {
                Matcher pause = PAUSE.matcher(line);
                collectionMillis += pause.find() ? Double.parseDouble(pause.group(1)) : 0;
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            throw new IllegalStateException(e);
        }
        return operations;
    }

    @Override
    public long cpuNanos() {
        return ProcessTimes.ofChildren();
    }

    /// The duration of the collections.
    @Override
    public long collectionNanos() {
        return (long) (collectionMillis * 1e6);
    }

    @Override
    public long kernelNanos() {
        return ProcessTimes.kernelOfChildren();
    }
}
