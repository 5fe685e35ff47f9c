package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Suppliers;
import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableMap;
import dsim.scenarios.cli.InProcess;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Screen;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.workspace.Inputs;
import dsim.scenarios.workspace.Invocation;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;

/** Calls commands in this process, in a directory of their own, with a constant clock. So however long a command takes, it prints no line of progress. */
public final class Shell {

    public static final Ticker STOPPED = new Ticker() {
        @Override
        public long read() {
            return 0;
        }
    };

    /** All commands share this registry, because finding and describing the algorithms takes longer than most commands. */
    static final Supplier<AlgorithmRegistry> SHIPPED = Suppliers.memoize(AlgorithmRegistry::ofClassPath);

    private final Path directory;
    private final Ticker clock;
    private final ImmutableMap<String, String> environment;
    private final Supplier<AlgorithmRegistry> algorithms;

    private Shell(
            Path directory,
            Ticker clock,
            ImmutableMap<String, String> environment,
            Supplier<AlgorithmRegistry> algorithms) {
        this.directory = directory;
        this.clock = clock;
        this.environment = environment;
        this.algorithms = algorithms;
    }

    public static Shell in(Path directory) {
        return new Shell(directory, STOPPED, ImmutableMap.of(), SHIPPED);
    }

    public Shell with(Ticker other) {
        return new Shell(directory, other, environment, algorithms);
    }

    public Shell with(String variable, String value) {
        return new Shell(directory, clock, ImmutableMap.of(variable, value), algorithms);
    }

    public Shell with(AlgorithmRegistry other) {
        return new Shell(directory, clock, environment, () -> other);
    }

    /** What a command said. */
    public record Said(int exitCode, String out, String err) {

        /** Asserts the exit code, and parts of the output in which any white space is one blank. */
        public void assertSays(int expectedCode, String... parts) {
            String all = out + err;
            assertEquals(expectedCode, exitCode, all);
            for (String part : parts) {
                assertTrue(all.replaceAll("\\s+", " ").contains(part), "'" + part + "' is missing in:\n" + all);
            }
        }

        /** The complaints, each in one line again. */
        public String complaints() {
            return err.replace("\n      ", " ");
        }
    }

    public Said run(String... args) {
        StringWriter out = new StringWriter();
        Said said = run(new PrintWriter(out), args);
        return new Said(said.exitCode(), out.toString(), said.err());
    }

    /** Calls a command whose results go elsewhere. */
    public Said run(PrintWriter out, String... args) {
        StringWriter err = new StringWriter();
        int exitCode = InProcess.run(console(out, new PrintWriter(err)), args);
        return new Said(exitCode, "", err.toString());
    }

    /** Calls a command whose results go to a terminal with 100 columns and no colours. */
    public Said runOnTerminal(String... args) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        Screen terminal = new Screen(true, ImmutableMap.of("COLUMNS", "100", "NO_COLOR", "1"));
        int exitCode = InProcess.run(console(new PrintWriter(out), new PrintWriter(err), false, terminal), args);
        return new Said(exitCode, out.toString(), err.toString());
    }

    /** Starts a live command, which runs beside the test. */
    public Running start(String... args) {
        return new Running((out, err) -> InProcess.run(console(out, err), args));
    }

    /** Starts a live command whose progress line a person watches. The line needs a clock that runs. */
    public Running startWatched(String... args) {
        return new Running(
                (out, err) -> InProcess.run(with(Ticker.systemTicker()).console(out, out, true), args));
    }

    /** Runs a live command until it has printed a text. */
    public Said runUntil(String text, String... args) {
        try (Running command = start(args)) {
            return command.prints(text).stop();
        }
    }

    public Console console() {
        return console(new PrintWriter(Writer.nullWriter()), new PrintWriter(Writer.nullWriter()));
    }

    private Console console(PrintWriter out, PrintWriter err) {
        return console(out, err, false);
    }

    private Console console(PrintWriter out, PrintWriter err, boolean isWatched) {
        return console(out, err, isWatched, new Screen(false, environment));
    }

    private Console console(PrintWriter out, PrintWriter err, boolean isWatched, Screen screen) {
        return new Console(
                out,
                err,
                isWatched,
                screen,
                clock,
                directory,
                environment,
                Invocation.byName(),
                algorithms.get(),
                new Inputs(),
                out,
                Optional.empty());
    }
}
