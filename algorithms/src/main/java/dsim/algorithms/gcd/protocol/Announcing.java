package dsim.algorithms.gcd.protocol;

/// The content of an announcement of the leader.
public enum Announcing {
    /// `('COORDINATOR', {id: address, ...})` of all members up to the leader, which is the highest of them.
    MEMBERS,
    /// `('COORDINATOR', my id)`.
    IDENTITY,
    /// `('COORDINATOR', {my id: my address})`.
    LEADER,
    /// `('COORDINATOR', (my id, {id: address, ...}))`.
    WRAPPED,
    /// `('COORDINATOR', my id, my address)`.
    TRIPLE,
    /// `(('I_AM_LEADER', {id: address, ...}), (my id, your id))`.
    ADDRESSED,
    /// `'COORDINATOR'`.
    BARE
}
