package dsim.scenarios.program;

import java.time.Duration;

/// A process has neither answered nor computed for a long time. The machine may be the cause.
public final class StalledException extends DisturbedException {

    private static final long serialVersionUID = 1L;

    /// Creates the exception.
    ///
    /// @param process the subject of the message, such as the name of a node
    public StalledException(String process, Duration waited) {
        super(process + " has neither answered nor computed for " + waited.toSeconds()
                + " s, so the run has no verdict. If the machine is overloaded, try again later or with fewer --jobs."
                + " Otherwise, look for a call that blocks outside the simulation");
    }
}
