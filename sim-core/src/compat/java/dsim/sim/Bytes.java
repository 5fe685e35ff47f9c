package dsim.sim;

/** @deprecated use {@link Encoding} */
@Deprecated(since = "0.2.0")
public enum Bytes {
    WHERE_WIRES_DIFFER,
    ALWAYS
}
