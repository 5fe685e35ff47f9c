package dsim.scenarios.run.trail;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.util.List;

/// Finds names, numbers and values in the texts of messages and observations.
final class Words {

    private static final Splitter SPLITTER = Splitter.on(
                    CharMatcher.whitespace().or(CharMatcher.anyOf(",;:=|()[]{}<>'\"")))
            .trimResults(CharMatcher.is('.'))
            .omitEmptyStrings();
    private static final CharMatcher DIGIT = CharMatcher.inRange('0', '9');

    private Words() {}

    static List<String> of(String text) {
        return SPLITTER.splitToList(text);
    }

    static boolean isNumber(String word) {
        return DIGIT.matchesAllOf(word);
    }

    static boolean hasDigit(String word) {
        return DIGIT.matchesAnyOf(word);
    }

    /// Whether a line uses only the words of a message, perhaps in another case or with an ending, as in `Registered`.
    static boolean areAllIn(String line, String message) {
        List<String> known = of(Ascii.toLowerCase(message));
        return of(Ascii.toLowerCase(line)).stream()
                .allMatch(word ->
                        known.stream().anyMatch(stem -> hasDigit(word) ? word.equals(stem) : word.startsWith(stem)));
    }

    /// Whether a text contains a value as a whole word, so that `v1` is not found in `v14`.
    static boolean contains(String text, String value) {
        for (int at = text.indexOf(value); at >= 0 && at < text.length(); at = text.indexOf(value, at + 1)) {
            if (!continuesWord(text, at - 1, -1) && !continuesWord(text, at + value.length(), 1)) {
                return true;
            }
        }
        return false;
    }

    private static boolean continuesWord(String text, int at, int direction) {
        return at >= 0
                && at < text.length()
                && (Character.isLetterOrDigit(text.charAt(at))
                        || (".-".indexOf(text.charAt(at)) >= 0
                                && at + direction >= 0
                                && at + direction < text.length()
                                && DIGIT.matches(text.charAt(at + direction))));
    }
}
