package dsim.codec;

/// Thrown when a message's frame would exceed the limit of its transport.
public class OversizeException extends IllegalArgumentException {

    private static final long serialVersionUID = 1;

    /// An exception with a message that states the size and the limit.
    public OversizeException(String message) {
        super(message);
    }
}
