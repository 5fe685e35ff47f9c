package dsim.scenarios.yaml;

import dsim.reports.print.JsonPrinter;
import java.util.stream.Collectors;

/// Formats a tree in one line, in the flow style of YAML.
public final class FlowText {

    /// Characters that a plain scalar may contain besides letters and digits; some of them not at its beginning.
    private static final String INSIDE = "_./+-% ()>#";

    private static final String FIRST = "_./+-";

    private FlowText() {}

    public static String of(Tree tree) {
        return switch (tree) {
            case Tree.Leaf leaf -> scalar(leaf.text(), leaf.quoted());
            case Tree.Listing listing ->
                listing.items().stream().map(FlowText::of).collect(Collectors.joining(", ", "[", "]"));
            case Tree.Mapping mapping ->
                mapping.entries().entrySet().stream()
                        .map(entry -> scalar(entry.getKey(), false) + ": "
                                + of(entry.getValue().value()))
                        .collect(Collectors.joining(", ", "{", "}"));
        };
    }

    /// Formats a text, quoted where necessary.
    ///
    /// @param quoted whether it was quoted in the source, so that it is a text even if it looks like null
    public static String scalar(String text, boolean quoted) {
        boolean isNothing = text.isEmpty() || text.equals("~") || text.equals("null");
        if (isNothing) {
            return quoted ? JsonPrinter.quoted(text) : text;
        }
        return isPlain(text) ? text : JsonPrinter.quoted(text);
    }

    private static boolean isPlain(String text) {
        char first = text.charAt(0);
        boolean isDash = first == '-' && (text.length() == 1 || text.charAt(1) == ' ' || text.charAt(1) == '-');
        return (isLetterOrDigit(first) || FIRST.indexOf(first) >= 0)
                && !isDash
                && !text.startsWith("...")
                && !text.endsWith(" ")
                && !text.contains("  ")
                && !text.contains(" #")
                && hasOnlyPlainCharacters(text);
    }

    private static boolean hasOnlyPlainCharacters(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (!isLetterOrDigit(text.charAt(i)) && INSIDE.indexOf(text.charAt(i)) < 0) {
                return false;
            }
        }
        return true;
    }

    private static boolean isLetterOrDigit(int c) {
        return (c >= '0' && c <= '9') || (c >= 'A' && c <= 'Z') || (c >= 'a' && c <= 'z');
    }
}
