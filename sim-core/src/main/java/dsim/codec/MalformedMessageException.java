package dsim.codec;

/// Thrown when received bytes are not a message. The host counts, traces and drops them; the actor is not called.
public class MalformedMessageException extends Exception {

    private static final long serialVersionUID = 1;

    /// Creates an exception for bytes that are no valid message.
    ///
    /// @param message a clause without a full stop that names the position, such as `"tag 7 where Ballot has 3 types"`
    public MalformedMessageException(String message) {
        super(message);
    }

    public MalformedMessageException(String message, Throwable cause) {
        super(message, cause);
    }
}
