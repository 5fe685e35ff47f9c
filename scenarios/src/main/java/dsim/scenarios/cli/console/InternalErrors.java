package dsim.scenarios.cli.console;

import com.google.common.base.Throwables;
import dsim.scenarios.program.Shortage;
import dsim.scenarios.registry.UsersCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Reports what has ended a command unexpectedly: a lack of memory, a bug in the user's algorithm, or a bug of dsim.
public final class InternalErrors {

    /// The environment variable that enables stack traces.
    static final String DEBUG = "DSIM_DEBUG";

    private InternalErrors() {}

    /// Reports the failure, and what to do about it. Returns the exit code.
    public static int report(Console console, Throwable thrown) {
        console.out().flush();
        List<Throwable> causes = Throwables.getCausalChain(thrown).reversed();
        if (causes.getFirst() instanceof OutOfMemoryError error) {
            console.report(Shortage.in(String.valueOf(error.getMessage()))
                    .map(shortage -> shortage.exception().getMessage())
                    .orElse("out of memory"
                            + usersLine(console, error)
                                    .map(line -> " at " + line)
                                    .orElse("") + ": Java's limit is "
                            + (Runtime.getRuntime().maxMemory() >> 20)
                            + " MiB. Raise it, as with DSIM_JAVA_OPTS=-Xmx8g, or choose a smaller run"));
            trace(console, thrown);
            return ExitCode.USAGE;
        }
        String sentence = causes.stream()
                .flatMap(cause ->
                        usersLine(console, cause)
                                .map(line -> "your code has thrown " + cause + ", at " + line)
                                .stream())
                .findFirst()
                .orElse("internal error: " + thrown + ". Please report it with the command line and the scenario");
        console.report(sentence
                + (console.environment().containsKey(DEBUG) ? ":" : "; " + DEBUG + "=1 shows the stack trace."));
        trace(console, thrown);
        return ExitCode.INTERNAL;
    }

    /// The innermost line of the user's algorithm. A program that has only called the command is not to blame.
    private static Optional<StackTraceElement> usersLine(Console console, Throwable thrown) {
        return Stream.of(thrown.getStackTrace())
                .takeWhile(frame -> !frame.getClassName().startsWith("dsim.scenarios.cli."))
                .filter(frame -> UsersCode.contains(console.algorithms(), frame.getClassName())
                        || console.algorithms().nodeFiles().contain(frame))
                .findFirst();
    }

    /// Prints the stack trace if {@value #DEBUG} is set.
    public static void trace(Console console, Throwable thrown) {
        if (console.environment().containsKey(DEBUG)) {
            thrown.printStackTrace(console.err());
        }
    }
}
