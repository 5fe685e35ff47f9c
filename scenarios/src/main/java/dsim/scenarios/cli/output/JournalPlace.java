package dsim.scenarios.cli.output;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.program.DisturbedException;
import dsim.scenarios.run.cluster.ClusterException;
import dsim.scenarios.storage.Build;
import dsim.scenarios.storage.Journal;
import dsim.scenarios.workspace.IoErrors;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// The open journal of a scenario's sweeps.
///
/// @param path as shown to the user
public record JournalPlace(Path path, Journal journal) {

    private static final Path JOURNALS = Path.of("dsim-sweeps");

    /// Opens `SCENARIO.jsonl`. If another build wrote that file, says so and opens `SCENARIO.BUILD.jsonl`.
    ///
    /// @param arguments the words of the command that choose its runs
    /// @param anew whether to discard the runs of this build
    /// @throws UsageException if the journal is in use or cannot be opened
    public static JournalPlace open(Console console, String scenario, List<String> arguments, boolean anew) {
        Build build = console.build();
        String own = scenario + "." + build.fingerprint();
        Path path = file(exists(console, own) && !exists(console, scenario) ? own : scenario);
        for (int number = 1; ; number++) {
            try {
                return new JournalPlace(path, Journal.open(console.directory().resolve(path), build, arguments, anew));
            } catch (Journal.ForeignException e) {
                Path next = file(number == 1 ? own : own + "-" + number);
                console.report(path + " " + e.getMessage() + " and is kept; this build uses " + next);
                path = next;
            } catch (Journal.BusyException _) {
                throw new UsageException("another sweep of this scenario is running: it uses " + path);
            } catch (IOException e) {
                throw new UsageException(path + " cannot be used: " + IoErrors.of(e));
            }
        }
    }

    /// The work of a command, which returns its exit code.
    public interface Work {
        int execute(Interruption interruption) throws InterruptedException;
    }

    /// Executes a command, and closes the journal. The command can be continued if the user, the machine or a cluster
    /// has cut it short. Any other end finishes it, even an error.
    public int during(Console console, Work work) throws InterruptedException {
        try (Interruption interruption = new Interruption(console);
                journal) {
            int exitCode;
            try {
                exitCode = work.execute(interruption);
            } catch (RuntimeException e) {
                if (interruption.isWanted()) { // Ctrl-C also reaches the programs and checkers
                    console.report(
                            "interrupted; finished runs are kept in " + path + "; run the same command to continue");
                    return ExitCode.INTERRUPTED;
                }
                if (!(e instanceof DisturbedException
                        || e instanceof ClusterException
                        || e instanceof UncheckedIOException)) {
                    journal.finish();
                }
                throw e;
            }
            if (!interruption.isWanted()) {
                journal.finish();
            }
            return exitCode;
        } catch (IOException e) {
            throw new UsageException(path + " cannot be written: " + IoErrors.of(e));
        } catch (UncheckedIOException e) {
            throw new UsageException(path + " cannot be written: " + IoErrors.of(e));
        }
    }

    private static Path file(String name) {
        return JOURNALS.resolve(name + ".jsonl");
    }

    private static boolean exists(Console console, String name) {
        return Files.exists(console.directory().resolve(file(name)));
    }
}
