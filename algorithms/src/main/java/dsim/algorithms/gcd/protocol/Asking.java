package dsim.algorithms.gcd.protocol;

import java.util.Optional;

/// The content of an election message. Programs that use one of the unusual shapes expect answers in a similar one.
public enum Asking {
    /// `('ELECTION', {id: address, ...})`, as in the handouts.
    MEMBERS(Optional.empty(), Optional.empty()),
    /// `('ELECTION', (my id, {id: address, ...}))`.
    WRAPPED(Optional.of(Answering.WRAPPED), Optional.of(Announcing.WRAPPED)),
    /// `('ELECTION', my id, {id: address, ...})`.
    TRIPLE(Optional.of(Answering.NOTHING), Optional.of(Announcing.TRIPLE)),
    /// `('ELECTION', my id)`.
    IDENTITY(Optional.of(Answering.IDENTITY), Optional.of(Announcing.IDENTITY)),
    /// `(('ELECT', {id: address, ...}), (my id, your id))`.
    ADDRESSED(Optional.of(Answering.TEXT), Optional.of(Announcing.ADDRESSED)),
    /// `'ELECTION'`.
    BARE(Optional.of(Answering.TEXT), Optional.of(Announcing.BARE));

    public final Optional<Answering> answering;
    final Optional<Announcing> announcing;

    Asking(Optional<Answering> answering, Optional<Announcing> announcing) {
        this.answering = answering;
        this.announcing = announcing;
    }

    /// Whether the answer to such a message comes on a new connection to the sender's listener.
    boolean callsBack() {
        return this == TRIPLE || this == IDENTITY;
    }
}
