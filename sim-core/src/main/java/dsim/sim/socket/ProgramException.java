package dsim.sim.socket;

/// Thrown if a scenario with programs cannot be simulated. The run has no result. The message is for the user.
public class ProgramException extends RuntimeException {

    private static final long serialVersionUID = 1;

    public ProgramException(String message) {
        super(message);
    }

    public ProgramException(String message, Throwable cause) {
        super(message, cause);
    }
}
