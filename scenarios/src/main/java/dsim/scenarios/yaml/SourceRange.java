package dsim.scenarios.yaml;

/// A range within a line of a [Source].
///
/// @param origin the text
/// @param opening the line, from 1, on which the outermost bracket around it opens; `line` if there is none
/// @param line from 1
/// @param column in characters, from 1
/// @param length in characters, at least 1
public record SourceRange(Source origin, int opening, int line, int column, int length) {

    /// The first characters of a text.
    public static SourceRange beginningOf(Source origin) {
        return new SourceRange(origin, 1, 1, 1, 1);
    }

    /// Whether this range lies within another.
    public boolean isWithin(SourceRange other) {
        return origin == other.origin
                && line == other.line
                && column >= other.column
                && column + length <= other.column + other.length;
    }

    /// The position as diagnostics print it, such as `base.yaml:4`, `--set seed=7` or `default`.
    @Override
    public String toString() {
        return switch (origin.kind()) {
            case FILE -> origin.name() + ":" + line;
            case ENVIRONMENT, COMMAND_LINE -> origin.line(1);
            case JAVA -> origin.name();
            case DEFAULT -> "default";
        };
    }
}
