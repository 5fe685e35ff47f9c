package dsim.scenarios.cli.console;

import com.google.common.base.Ticker;
import com.google.common.collect.ImmutableMap;
import dsim.reports.print.PlainText;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * The environment of a command: streams, clock, working directory and available algorithms.
 *
 * @param out standard output, for results
 * @param err standard error, for errors and progress
 * @param isWatched whether standard error is a terminal; progress is shown only there
 * @param clock the system clock
 * @param directory the working directory
 * @param environment the environment variables
 * @param call the invocation of the program, to suggest further commands
 * @param algorithms the algorithms that scenarios can run
 */
public record Console(
        PrintWriter out,
        PrintWriter err,
        boolean isWatched,
        Ticker clock,
        Path directory,
        ImmutableMap<String, String> environment,
        Invocation call,
        AlgorithmRegistry algorithms) {

    /** The indentation of continuation lines. */
    private static final int INDENT = 6;

    /** The console of this process. */
    public static Console ofProcess() {
        return new Console(
                new PrintWriter(ConsoleWriter.of(new StandardOutput(), "stdout"), false),
                new PrintWriter(ConsoleWriter.of(System.err, "stderr"), true),
                Files.exists(Path.of("/proc/self/fd"))
                        ? isTerminal(Path.of("/proc/self/fd/2"))
                        : ConsoleWriter.hasConsole(),
                Ticker.systemTicker(),
                Path.of(""),
                ImmutableMap.copyOf(System.getenv()),
                Invocation.ofProcess(),
                AlgorithmRegistry.ofClassPath());
    }

    /**
     * Whether an open file is a terminal. Supported on Linux only; false on other systems.
     *
     * @param link the symbolic link to the open file, below {@code /proc}
     */
    public static boolean isTerminal(Path link) {
        try {
            return Files.readSymbolicLink(link).toString().matches("/dev/(pts/|tty|console).*");
        } catch (IOException | UnsupportedOperationException e) {
            return false;
        }
    }

    /** This console with the algorithms of further jars. */
    public Console with(AlgorithmJars jars) {
        return new Console(out, err, isWatched, clock, directory, environment, jars.in(call), jars.load(directory));
    }

    /** Reports a usage error. */
    public int refuse(String sentence) {
        report(sentence);
        return ExitCode.USAGE;
    }

    /** Reports a usage error with its additional lines. */
    public int refuse(UsageException mistake) {
        String message = String.valueOf(mistake.getMessage());
        if (!message.isEmpty()) {
            report(message);
        }
        String command = call.program().get(0) + " ";
        for (String line : mistake.lines()) {
            if (line.startsWith(command)) { // never folded, so that it can be pasted
                err.println("  " + PlainText.escaped(line));
            } else {
                PlainText.folded("  " + line, INDENT).forEach(err::println);
            }
        }
        return ExitCode.USAGE;
    }

    /** Prints a message to standard error. Line breaks are escaped, so that untrusted text cannot forge a message. */
    public void report(String sentence) {
        PlainText.folded("dsim: " + sentence, INDENT).forEach(err::println);
    }
}
