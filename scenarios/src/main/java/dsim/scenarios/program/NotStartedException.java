package dsim.scenarios.program;

import dsim.sim.socket.ProgramException;

/// A program cannot start: it does not compile, or has nothing to run.
public final class NotStartedException extends ProgramException {

    private static final long serialVersionUID = 1L;

    private final String group;
    private final boolean isDefect;

    /// Creates the exception for a cause that may be in the command line.
    public NotStartedException(String message) {
        this(message, false, "");
    }

    private NotStartedException(String message, boolean isDefect, String group) {
        super(message);
        this.isDefect = isDefect;
        this.group = group;
    }

    /// Creates the exception for a cause that is in the program.
    public static NotStartedException ofDefect(String message) {
        return new NotStartedException(message, true, "");
    }

    /// This, with the group whose program it is about.
    public NotStartedException in(String name) {
        return new NotStartedException(String.valueOf(getMessage()), isDefect, name);
    }

    public String group() {
        return group;
    }

    public boolean isDefect() {
        return isDefect;
    }
}
