package dsim.algorithms.gossip.wire;

import com.grack.nanojson.JsonParser;
import com.grack.nanojson.JsonParserException;
import com.grack.nanojson.JsonWriter;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// JSON (RFC 8259) of other programs.
final class JsonText {

    /// The parser calls itself for each level.
    private static final int DEPTH_MAX = 200;

    private static final Pattern SPECIAL = Pattern.compile("[\"\\\\\\x00-\\x1f]");

    private JsonText() {}

    /// A text as it stands between quotation marks. Only what must be escaped is: recordings depend on the bytes.
    static String escape(String text) {
        return text.isEmpty()
                ? text
                : SPECIAL.matcher(text).replaceAll(found -> Matcher.quoteReplacement(JsonWriter.escape(found.group())));
    }

    /// The object or array that a text is. Its numbers print as they were written.
    static Optional<Object> parse(String text) {
        String value = text.strip();
        if (!(value.startsWith("{") || value.startsWith("[")) || end(value, 0).orElse(0) < value.length()) {
            return Optional.empty();
        }
        try {
            return Optional.of(JsonParser.any().withLazyNumbers().from(value));
        } catch (JsonParserException _) {
            return Optional.empty();
        }
    }

    /// Where the object or array at an index ends, or is nested too deeply; empty if it is incomplete.
    static OptionalInt end(String text, int begin) {
        int depth = 0;
        boolean isInString = false;
        int at = begin;
        while (at < text.length()) {
            char next = text.charAt(at++);
            if (next == '"') {
                isInString = !isInString;
            } else if (isInString) {
                at += next == '\\' ? 1 : 0;
            } else if (next == '{' || next == '[') {
                depth++;
            } else if (next == '}' || next == ']') {
                depth--;
            }
            if (depth == 0 || depth > DEPTH_MAX) {
                return OptionalInt.of(at);
            }
        }
        return OptionalInt.empty();
    }
}
