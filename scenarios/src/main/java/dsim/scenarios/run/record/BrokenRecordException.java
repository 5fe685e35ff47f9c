package dsim.scenarios.run.record;

/// Thrown if the record of a run is invalid. The message completes a sentence that begins with the record.
public final class BrokenRecordException extends Exception {

    private static final long serialVersionUID = 1;

    /// Creates an exception with a message without a full stop.
    public BrokenRecordException(String message) {
        super(message);
    }
}
