package dsim.shape;

/** @deprecated use {@link dsim.codec.MalformedMessageException} */
@Deprecated(since = "0.2.0")
public final class MalformedMessageException extends dsim.codec.MalformedMessageException {

    private static final long serialVersionUID = 1;

    public MalformedMessageException(String message) {
        super(message);
    }

    public MalformedMessageException(String message, Throwable cause) {
        super(message, cause);
    }

    /** Reads a value with the current API. */
    @FunctionalInterface
    public interface Decoding<T> {
        T get() throws dsim.codec.MalformedMessageException;
    }

    /** The decoded value; a failure is thrown as this class. */
    public static <T> T translating(Decoding<T> decoding) throws MalformedMessageException {
        try {
            return decoding.get();
        } catch (dsim.codec.MalformedMessageException e) {
            throw new MalformedMessageException(String.valueOf(e.getMessage()), e);
        }
    }
}
