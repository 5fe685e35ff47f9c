package dsim.scenarios.browser.jdk.methods;

import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Replaces methods of [Pattern].
public final class PatternMethods {

    private PatternMethods() {}

    /// Without what is unknown or wrong: escapes for horizontal space and line ends, and repetitions within
    /// repetitions.
    public static Pattern compile(String regex) {
        return Pattern.compile(regex.replace("\\h", "[ \\t]")
                .replace("\\R", "(?:\\r\\n|[\\r\\n])")
                .replace("[0-9a-fA-F]{2}", "[0-9a-fA-F][0-9a-fA-F]"));
    }

    public static Predicate<String> asMatchPredicate(Pattern pattern) {
        return text -> pattern.matcher(text).matches();
    }
}
