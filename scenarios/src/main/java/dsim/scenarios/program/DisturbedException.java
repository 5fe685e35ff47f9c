package dsim.scenarios.program;

import dsim.sim.socket.ProgramException;

/// Something outside the simulation has disturbed a run: the real machine, or an edit of the programs' files. The run
/// says nothing about its programs, so this must never become a verdict. Another attempt may succeed.
public class DisturbedException extends ProgramException {

    private static final long serialVersionUID = 1L;

    public DisturbedException(String message) {
        super(message);
    }

    public DisturbedException(String message, Throwable cause) {
        super(message, cause);
    }
}
