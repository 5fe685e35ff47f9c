package dsim.scenarios.program.watch;

import com.google.common.base.Ascii;
import dsim.scenarios.program.WatchRule;
import java.util.regex.Pattern;

/// The identities that programs print for their nodes.
///
/// `LeaderReadings` decides which node an identity means if there is no rule for `id`.
public final class Identities {

    private static final Pattern PUNCTUATION = Pattern.compile("[^a-z0-9]+");

    private Identities() {}

    /// Keeps only the words and numbers of an identity, so that `(20, 1234567)` equals `20/1234567`.
    public static String normalized(String id) {
        String words = PUNCTUATION
                .matcher(Ascii.toLowerCase(id))
                .replaceAll(" ")
                .trim()
                .replace(' ', '/');
        return words.isEmpty() ? WatchRule.NONE : words;
    }
}
