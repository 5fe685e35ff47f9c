package dsim.scenarios.run;

/// Thrown by a sink to stop a run. The run is evaluated up to that point. May be thrown only for events that no actor
/// causes (`START`, `DELIVER`, `TIMER`).
public final class RunStoppedException extends RuntimeException {

    private static final long serialVersionUID = 1;

    /// Creates an exception with the reason, without a full stop.
    public RunStoppedException(String message) {
        super(message, null, false, false);
    }
}
