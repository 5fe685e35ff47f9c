package dsim.algorithms.gcd.protocol;

/** The content of an announcement of the leader. */
public enum Announcing {
    /** {@code ('COORDINATOR', {id: address, ...})} of all members up to the leader, which is the highest of them. */
    MEMBERS,
    /** {@code ('COORDINATOR', my id)}. */
    IDENTITY,
    /** {@code ('COORDINATOR', {my id: my address})}. */
    LEADER,
    /** {@code ('COORDINATOR', (my id, {id: address, ...}))}. */
    WRAPPED,
    /** {@code ('COORDINATOR', my id, my address)}. */
    TRIPLE,
    /** {@code (('I_AM_LEADER', {id: address, ...}), (my id, your id))}. */
    ADDRESSED,
    /** {@code 'COORDINATOR'}. */
    BARE
}
