package dsim.algorithms.gcd;

import dsim.algorithm.Param;
import dsim.algorithms.gcd.DialectOverrides.Verb;
import java.util.Optional;

/** Verbs and shapes of the messages that a node sends. It understands those of all dialects. */
public record MessageFormat(
        @Param(value = "fall quarter whose verbs and message shapes are used", byDefault = "f22")
        Dialect dialect,

        @Param(value = "pickle protocol of sent messages", byDefault = "4", min = "2", max = "5")
        int pickle,

        DialectOverrides overrides) {

    /** The format of a dialect as published. */
    public MessageFormat(Dialect dialect, int pickle) {
        this(dialect, pickle, DialectOverrides.NONE);
    }

    String join() {
        return overrides.joinVerb().map(Verb::text).orElse(dialect.join);
    }

    String hello() {
        return overrides.helloVerb().map(Verb::text).orElse(dialect.hello);
    }

    String election() {
        return overrides.electionVerb().map(Verb::text).orElse(dialect.election);
    }

    String ok() {
        return overrides.okVerb().map(Verb::text).orElse(dialect.ok);
    }

    String coordinator() {
        return overrides.coordinatorVerb().map(Verb::text).orElse(dialect.coordinator);
    }

    String probe() {
        return overrides.probeVerb().map(Verb::text).orElse("PROBE");
    }

    /** The shape of an election to a peer, whose own shape may be known. */
    Asking asking(Optional<Asking> ofPeer) {
        return overrides.asking().orElse(ofPeer.orElse(dialect.asking));
    }

    /** The shape of an answer to a peer, whose own shape may be known. */
    Answering answering(Optional<Answering> ofPeer) {
        return overrides.answering().orElse(ofPeer.orElse(dialect.answering));
    }

    /** The shape of an announcement to a peer, whose own shape may be known. */
    Announcing announcing(Optional<Announcing> ofPeer) {
        return overrides.announcing().orElse(ofPeer.orElse(dialect.announcing));
    }

    /** The second shape of elections, for peers that do not answer the first. */
    Optional<Asking> otherAsking() {
        return overrides.asking().isPresent() ? Optional.empty() : dialect.otherAsking;
    }

    /** The second shape of announcements, for peers of which nothing is known. */
    Optional<Announcing> otherAnnouncing() {
        return overrides.announcing().isPresent() ? Optional.empty() : dialect.asking.announcing;
    }

    /** The content of an election message. Programs that use one of the unusual shapes expect answers in a similar one. */
    public enum Asking {
        /** {@code ('ELECTION', {id: address, ...})}, as in the handouts. */
        MEMBERS(Optional.empty(), Optional.empty()),
        /** {@code ('ELECTION', (my id, {id: address, ...}))}. */
        WRAPPED(Optional.of(Answering.WRAPPED), Optional.of(Announcing.WRAPPED)),
        /** {@code ('ELECTION', my id, {id: address, ...})}. */
        TRIPLE(Optional.of(Answering.NOTHING), Optional.of(Announcing.TRIPLE)),
        /** {@code ('ELECTION', my id)}. */
        IDENTITY(Optional.of(Answering.IDENTITY), Optional.of(Announcing.IDENTITY)),
        /** {@code (('ELECT', {id: address, ...}), (my id, your id))}. */
        ADDRESSED(Optional.of(Answering.TEXT), Optional.of(Announcing.ADDRESSED)),
        /** {@code 'ELECTION'}. */
        BARE(Optional.of(Answering.TEXT), Optional.of(Announcing.BARE));

        final Optional<Answering> answering;
        final Optional<Announcing> announcing;

        Asking(Optional<Answering> answering, Optional<Announcing> announcing) {
            this.answering = answering;
            this.announcing = announcing;
        }
    }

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
}
