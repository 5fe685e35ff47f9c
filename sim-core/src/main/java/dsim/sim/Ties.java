package dsim.sim;

/** @deprecated use {@link TieBreaking} */
@Deprecated
public enum Ties {
    KEYED,
    CANONICAL
}
