package dsim.algorithms.gcd.protocol;

import dsim.algorithm.Param;
import java.util.Optional;

/**
 * Single verbs and shapes that replace the defaults of a {@link Dialect}. A shape given here is used with every peer.
 */
public record DialectOverrides(
        @Param(value = "verb of a request to the GCD", hidden = true)
        Optional<Verb> joinVerb,

        @Param(value = "verb of a greeting", hidden = true) Optional<Verb> helloVerb,
        @Param(value = "verb of an election", hidden = true) Optional<Verb> electionVerb,
        @Param(value = "verb of an answer", hidden = true) Optional<Verb> okVerb,

        @Param(value = "verb of an announcement", hidden = true)
        Optional<Verb> coordinatorVerb,

        @Param(value = "verb of a probe", hidden = true) Optional<Verb> probeVerb,

        @Param(value = "format of an election message", hidden = true)
        Optional<Asking> asking,

        @Param(value = "format of an answer", hidden = true) Optional<Answering> answering,

        @Param(value = "format of a leader's announcement", hidden = true)
        Optional<Announcing> announcing) {

    /** The first word of a message. */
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
