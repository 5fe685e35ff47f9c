package dsim.sim;

/** @deprecated use {@link Encoding} */
@Deprecated
public enum Bytes {
    WHERE_WIRES_DIFFER,
    ALWAYS
}
