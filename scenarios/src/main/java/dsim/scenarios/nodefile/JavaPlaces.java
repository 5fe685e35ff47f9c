package dsim.scenarios.nodefile;

import dsim.scenarios.yaml.Source;
import dsim.scenarios.yaml.SourceRange;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the places in a Java file at which errors point.
final class JavaPlaces {

    private JavaPlaces() {}

    /// The word or the character at an index of the text. An index outside the text means its nearer end.
    static SourceRange at(Source file, int index) {
        String text = file.text();
        int start = Math.clamp(index, 0, text.length());
        int line = 1 + (int) text.chars().limit(start).filter(c -> c == '\n').count();
        int column = 1 + text.codePointCount(text.lastIndexOf('\n', start - 1) + 1, start);
        long word = text.substring(start)
                .codePoints()
                .takeWhile(Character::isJavaIdentifierPart)
                .count();
        return new SourceRange(file, line, line, column, Math.max(1, (int) word));
    }

    /// A whole line without its indentation. The first line is 1.
    static SourceRange line(Source file, int number) {
        int line = Math.clamp(number, 1, file.lines());
        String text = file.text().lines().skip(line - 1L).findFirst().orElse("");
        int indentation = text.length() - text.stripLeading().length();
        return new SourceRange(file, line, line, indentation + 1, Math.max(1, file.columns(line) - indentation));
    }

    /// The name in the declaration of a class, or the beginning of the file if it declares no such class.
    static SourceRange declarationOf(String simpleName, Source file) {
        Matcher declaration = Pattern.compile(
                        "(?m)^[^/*\\n]*\\b(?:class|record|enum|interface)\\s+(" + Pattern.quote(simpleName) + ")\\b")
                .matcher(file.text());
        return at(file, declaration.find() ? declaration.start(1) : 0);
    }
}
