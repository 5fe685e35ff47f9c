package dsim.scenarios.cli.console;

import dsim.document.Status;

/// The exit codes of the program.
public final class ExitCode {

    /// All checks passed; the command succeeded.
    public static final int OK = 0;

    /// A check failed.
    public static final int FAILED = 1;

    /// The command line or the scenario is invalid, or needs more memory than Java has.
    public static final int USAGE = 2;

    /// A replay differs from its record.
    public static final int DIVERGED = 3;

    /// An endpoint is unreachable, or an address is unavailable.
    public static final int UNREACHABLE = 4;

    /// The result is [Status#VACUOUS].
    static final int VACUOUS = 5;

    /// A bug of dsim, or of the user's algorithm, has ended the command.
    public static final int INTERNAL = 70;

    /// Interrupted by Ctrl-C. Finished results are printed.
    public static final int INTERRUPTED = 130;

    private ExitCode() {}

    public static int of(Status status) {
        return switch (status) {
            case PASS, INCONCLUSIVE, NONE -> OK;
            case FAIL -> FAILED;
            case VACUOUS -> VACUOUS;
            case UNREACHABLE -> UNREACHABLE;
            case DIVERGED -> DIVERGED;
        };
    }
}
