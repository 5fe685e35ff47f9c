package dsim.algorithms.gcd.protocol;

/// The content of an answer to an election. A probe is always answered by the verb alone.
public enum Answering {
    /// `'OK'`.
    TEXT,
    /// `('OK', {id: address, ...})`.
    MEMBERS,
    /// `('OK', None)`.
    NOTHING,
    /// `('OK', my id)`.
    IDENTITY,
    /// `('OK', (my id, None))`.
    WRAPPED
}
