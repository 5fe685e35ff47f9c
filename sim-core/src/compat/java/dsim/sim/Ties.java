package dsim.sim;

/** @deprecated use {@link TieBreaking} */
@Deprecated(since = "0.2.0")
public enum Ties {
    KEYED,
    CANONICAL
}
