package dsim.scenarios.yaml;

import java.util.Locale;
import java.util.Optional;
import org.snakeyaml.engine.v2.exceptions.Mark;
import org.snakeyaml.engine.v2.exceptions.MarkedYamlEngineException;
import org.snakeyaml.engine.v2.exceptions.ReaderException;

/// An error in the YAML syntax, in plain words.
///
/// @param mark its position
/// @param sentence the message
record YamlMistake(Optional<Mark> mark, String sentence) {

    /// Translates a parser error. The parser often notices an error far behind its cause.
    static YamlMistake of(MarkedYamlEngineException e) {
        String problem = e.getProblem();
        String context = Optional.ofNullable(e.getContext()).orElse("");
        Optional<Mark> here = e.getProblemMark().or(e::getContextMark);
        Optional<Mark> begun = e.getContextMark();
        boolean isLater = begun.isPresent()
                && here.isPresent()
                && begun.get().getLine() < here.get().getLine();
        boolean atEnd = problem.contains("stream end") || problem.contains("end of stream");
        if (context.contains("flow sequence") || context.contains("flow mapping")) {
            String open = context.contains("mapping") ? "{" : "[";
            String close = context.contains("mapping") ? "}" : "]";
            return isLater || atEnd
                    ? new YamlMistake(begun, "this '" + open + "' is not closed")
                    : new YamlMistake(here, "a ',' or '" + close + "' is missing before this");
        } else if (context.contains("quoted scalar") && atEnd) {
            return new YamlMistake(begun, "this quote is not closed");
        } else if (problem.contains("unknown escape character")) {
            return new YamlMistake(here, "unknown escape sequence: write \\\\ for a backslash, or use single quotes");
        } else if (problem.contains("\\t(TAB)")) {
            return new YamlMistake(here, "tabs are not allowed for indentation: use spaces");
        } else if (problem.contains("cannot start any token")) {
            return new YamlMistake(here, "text that starts with this character must be quoted");
        } else if (problem.contains("mapping values are not allowed")) {
            return new YamlMistake(
                    here,
                    "unexpected key: the line is indented too far, a ':' is missing above it, or the text must be"
                            + " quoted");
        } else if (problem.contains("sequence entries are not allowed")) {
            return new YamlMistake(here, "a list must start on its own line, or be written as [a, b]");
        } else if (problem.contains("could not find expected ':'")) {
            return new YamlMistake(begun, "expected ':' and a space after this key");
        } else if (problem.contains("found '}'") || problem.contains("found ']'")) {
            return new YamlMistake(here, "unmatched closing bracket");
        } else if (problem.contains("expected <block end>")) {
            return new YamlMistake(here, notIndentedLike(begun));
        } else if (problem.contains("expected the node content")) {
            return new YamlMistake(
                    here, atEnd ? "unclosed bracket at the end of the text" : "a value is missing before this");
        } else if (problem.contains("<document start>")) {
            return new YamlMistake(here, "unexpected text after the end of the scenario");
        } else if (context.contains("block scalar")) {
            return new YamlMistake(
                    here, "no text may follow '|' or '>' on the same line: quote text that starts with them");
        } else {
            return new YamlMistake(here, "invalid YAML: " + problem.toLowerCase(Locale.ROOT));
        }
    }

    static String sentence(ReaderException e) {
        return String.format(Locale.ROOT, "the character U+%04X is not allowed in YAML", e.getCodePoint());
    }

    private static String notIndentedLike(Optional<Mark> begun) {
        return begun.map(mark -> "inconsistent indentation: this line differs from the block that starts in line "
                        + (mark.getLine() + 1) + ", or mixes keys and list entries")
                .orElse("inconsistent indentation");
    }
}
