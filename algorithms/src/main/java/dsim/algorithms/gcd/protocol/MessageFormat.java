package dsim.algorithms.gcd.protocol;

import dsim.algorithm.Param;
import dsim.algorithms.gcd.protocol.DialectOverrides.Verb;
import dsim.algorithms.pickle.Pickled;
import java.util.Optional;
import java.util.stream.Stream;

/// Verbs and shapes of the messages that a node sends. It understands the messages of all dialects.
public record MessageFormat(
        @Param(value = "version of the course's protocol, named after the fall quarter that used it", byDefault = "f22")
        Dialect dialect,

        @Param(value = "pickle protocol of sent messages", byDefault = "4", min = "2", max = "5")
        int pickle,

        DialectOverrides overrides) {

    public String join() {
        return overrides.joinVerb().map(Verb::text).orElse(dialect.join);
    }

    /// Whether a GCD accepts this as the verb of a request.
    public boolean isJoin(Pickled verb) {
        return verb.equals(Pickled.of(join()))
                || (dialect == Dialect.ANY
                        && Stream.of(Dialect.values()).anyMatch(term -> verb.equals(Pickled.of(term.join))));
    }

    public String hello() {
        return overrides.helloVerb().map(Verb::text).orElse(dialect.hello);
    }

    /// Whether a member accepts this as a greeting.
    public boolean isHello(Pickled verb) {
        return verb.equals(Pickled.of(hello()))
                || (dialect == Dialect.ANY
                        && Stream.of(Dialect.values()).anyMatch(term -> verb.equals(Pickled.of(term.hello))));
    }

    public String election() {
        return overrides.electionVerb().map(Verb::text).orElse(dialect.election);
    }

    public String ok() {
        return overrides.okVerb().map(Verb::text).orElse(dialect.ok);
    }

    public String coordinator() {
        return overrides.coordinatorVerb().map(Verb::text).orElse(dialect.coordinator);
    }

    public String probe() {
        return overrides.probeVerb().map(Verb::text).orElse("PROBE");
    }

    /// The shape of an election to a peer, whose own shape may be known.
    public Asking asking(Optional<Asking> ofPeer) {
        return overrides.asking().orElse(ofPeer.orElse(dialect.asking));
    }

    /// The shape of an answer to a peer, whose own shape may be known.
    public Answering answering(Optional<Answering> ofPeer) {
        return overrides.answering().orElse(ofPeer.orElse(dialect.answering));
    }

    /// The shape of an announcement to a peer, whose own shape may be known.
    public Announcing announcing(Optional<Announcing> ofPeer) {
        return overrides.announcing().orElse(ofPeer.orElse(dialect.announcing));
    }

    /// The second shape of elections, for peers that do not answer the first.
    Optional<Asking> otherAsking() {
        return overrides.asking().isPresent() ? Optional.empty() : dialect.otherAsking;
    }

    /// The second shape of announcements, for peers of which nothing is known.
    public Optional<Announcing> otherAnnouncing() {
        return overrides.announcing().isPresent() ? Optional.empty() : dialect.asking.announcing;
    }
}
