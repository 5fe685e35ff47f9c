package dsim.scenarios.program;

import dsim.sim.socket.ProgramException;

/// The process of a node has ended without a word. Its program may have crashed it, or somebody may have killed it, so
/// the run deserves a second attempt.
public final class ProcessDiedException extends ProgramException {

    private static final long serialVersionUID = 1L;

    public ProcessDiedException(String message, Throwable cause) {
        super(message, cause);
    }
}
