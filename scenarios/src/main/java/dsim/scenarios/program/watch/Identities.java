package dsim.scenarios.program.watch;

import com.google.common.base.Ascii;
import dsim.scenarios.program.WatchRule;
import java.util.regex.Pattern;

/**
 * The identities that programs print for their nodes.
 *
 * <p>With {@code leader: self} but no {@code id}, dsim guesses the ids from command lines, node numbers and printed lines, which can go
 * wrong if a program computes its id. If an id may also belong to a dead node or a former leader, {@code leader-agreed} is vacuous. If the
 * ids are the nodes' numbers, the user can replace {@code self} by {@code "{n}"}.
 */
public final class Identities {

    private static final Pattern PUNCTUATION = Pattern.compile("[^a-z0-9]+");

    private Identities() {}

    /** Keeps only the words and numbers of an identity, so that {@code (20, 1234567)} equals {@code 20/1234567}. */
    public static String normalized(String id) {
        String words = PUNCTUATION
                .matcher(Ascii.toLowerCase(id))
                .replaceAll(" ")
                .trim()
                .replace(' ', '/');
        return words.isEmpty() ? WatchRule.NONE : words;
    }
}
