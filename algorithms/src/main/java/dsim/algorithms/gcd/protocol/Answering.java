package dsim.algorithms.gcd.protocol;

/** The content of an answer to an election. A probe is always answered by the verb alone. */
public enum Answering {
    /** {@code 'OK'}. */
    TEXT,
    /** {@code ('OK', {id: address, ...})}. */
    MEMBERS,
    /** {@code ('OK', None)}. */
    NOTHING,
    /** {@code ('OK', my id)}. */
    IDENTITY,
    /** {@code ('OK', (my id, None))}. */
    WRAPPED
}
