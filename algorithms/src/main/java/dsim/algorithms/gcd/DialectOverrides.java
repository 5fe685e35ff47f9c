package dsim.algorithms.gcd;

import com.google.common.collect.ImmutableList;
import dsim.algorithm.Param;
import dsim.algorithms.gcd.MessageFormat.Announcing;
import dsim.algorithms.gcd.MessageFormat.Answering;
import dsim.algorithms.gcd.MessageFormat.Asking;
import java.util.Optional;

/** Single verbs and shapes that replace those of a {@link Dialect}. A shape given here is used with every peer. */
public record DialectOverrides(
        @Param(value = "verb of a request to the GCD", hidden = true)
        Optional<String> joinVerb,

        @Param(value = "verb of a greeting", hidden = true) Optional<String> helloVerb,
        @Param(value = "verb of an election", hidden = true) Optional<String> electionVerb,
        @Param(value = "verb of an answer", hidden = true) Optional<String> okVerb,

        @Param(value = "verb of an announcement", hidden = true)
        Optional<String> coordinatorVerb,

        @Param(value = "verb of a probe", hidden = true) Optional<String> probeVerb,

        @Param(value = "shape of an election", hidden = true)
        Optional<Asking> asking,

        @Param(value = "shape of an answer", hidden = true) Optional<Answering> answering,

        @Param(value = "shape of an announcement", hidden = true)
        Optional<Announcing> announcing) {

    static final DialectOverrides NONE = new DialectOverrides(
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());

    private static final int VERB_LENGTH_MAX = 40;

    public DialectOverrides {
        ImmutableList.of(joinVerb, helloVerb, electionVerb, okVerb, coordinatorVerb, probeVerb)
                .forEach(verb -> verb.ifPresent(DialectOverrides::check));
    }

    private static void check(String verb) {
        if (verb.isBlank() || verb.length() > VERB_LENGTH_MAX) {
            throw new IllegalArgumentException(
                    "a verb has 1 to " + VERB_LENGTH_MAX + " characters, not '" + verb + "'");
        }
    }
}
