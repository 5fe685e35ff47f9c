package dsim.scenarios.python;

import com.google.common.base.Strings;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/** Finds lines that contain a text, literally or as a regular expression. */
public final class LinePattern {

    private final Pattern pattern;

    /**
     * A pattern.
     *
     * @throws IllegalArgumentException if the text is no regular expression
     */
    public LinePattern(String text) {
        try {
            this.pattern = Pattern.compile(text);
        } catch (PatternSyntaxException e) {
            throw new IllegalArgumentException(
                    "invalid regular expression (" + e.getDescription()
                            + "): put \\ before ( [ { * + ? to mean the character",
                    e);
        }
    }

    int groups() {
        return pattern.matcher("").groupCount();
    }

    boolean isIn(String line) {
        return line.contains(pattern.pattern()) || pattern.matcher(line).find();
    }

    /** What a group matches in a line; empty if it matches nothing. */
    String group(String line, int number) {
        Matcher matcher = pattern.matcher(line);
        return matcher.find() ? Strings.nullToEmpty(matcher.group(number)) : "";
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof LinePattern that && pattern.pattern().equals(that.pattern.pattern());
    }

    @Override
    public int hashCode() {
        return pattern.pattern().hashCode();
    }

    @Override
    public String toString() {
        return pattern.pattern();
    }
}
