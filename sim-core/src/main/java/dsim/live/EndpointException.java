package dsim.live;

/// Thrown when a node cannot listen at an address. The message is a sentence without a full stop.
public final class EndpointException extends Exception {

    private static final long serialVersionUID = 1;

    EndpointException(String message) {
        super(message);
    }

    EndpointException(String message, Throwable cause) {
        super(message, cause);
    }

    /// Returns a copy whose message starts with `place`. Internal: may change in any release.
    public EndpointException at(String place) {
        return new EndpointException(place + ": " + getMessage(), this);
    }
}
