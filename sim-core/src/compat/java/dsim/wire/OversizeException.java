package dsim.wire;

/** @deprecated use {@link dsim.codec.OversizeException} */
@Deprecated(since = "0.2.0")
public final class OversizeException extends dsim.codec.OversizeException {

    private static final long serialVersionUID = 1;

    public OversizeException(String message) {
        super(message);
    }
}
