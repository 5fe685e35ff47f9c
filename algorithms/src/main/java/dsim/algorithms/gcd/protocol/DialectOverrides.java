package dsim.algorithms.gcd.protocol;

import dsim.algorithm.Param;
import java.util.Optional;

/// Single verbs and shapes that replace the defaults of a [Dialect]. A shape given here is used with every peer.
public record DialectOverrides(
        @Param("verb of a request to the GCD") Optional<Verb> joinVerb,

        @Param("verb of a greeting") Optional<Verb> helloVerb,
        @Param("verb of an election") Optional<Verb> electionVerb,
        @Param("verb of an answer") Optional<Verb> okVerb,

        @Param("verb of an announcement") Optional<Verb> coordinatorVerb,

        @Param("verb of a probe") Optional<Verb> probeVerb,

        @Param("format of an election message") Optional<Asking> asking,

        @Param("format of an answer") Optional<Answering> answering,

        @Param("format of a leader's announcement") Optional<Announcing> announcing) {

    /// The first word of a message.
    public record Verb(String text) {

        private static final int LENGTH_MAX = 40;

        public static Verb parse(String text) {
            if (text.isBlank() || text.length() > LENGTH_MAX) {
                throw new IllegalArgumentException("a verb has 1 to " + LENGTH_MAX + " characters, not '" + text + "'");
            }
            return new Verb(text);
        }
    }
}
