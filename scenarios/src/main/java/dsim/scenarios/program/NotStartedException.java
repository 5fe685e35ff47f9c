package dsim.scenarios.program;

import dsim.sim.socket.ProgramException;

/** A program cannot start through its own fault: it does not compile, or has nothing to run. */
public final class NotStartedException extends ProgramException {

    private static final long serialVersionUID = 1L;

    public NotStartedException(String message) {
        super(message);
    }
}
