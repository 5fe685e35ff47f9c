package dsim.scenarios.yaml;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;

/// A text with values of a scenario: a file, an option, a variable.
public final class Source {

    public enum Kind {
        /// A scenario file, or one that it includes.
        FILE,
        /// An environment variable.
        ENVIRONMENT,
        /// A command-line option.
        COMMAND_LINE,
        /// A scenario that a Java builder wrote.
        JAVA,
        /// The default of the format or of an algorithm.
        DEFAULT
    }

    private static final Splitter LINES = Splitter.on('\n');

    private final Kind kind;
    private final String name;
    private final String text;
    private final ImmutableList<String> lines;
    private final int[] columns;

    private Source(Kind kind, String name, String text) {
        this.kind = kind;
        this.name = name;
        this.text = text;
        this.lines = ImmutableList.copyOf(LINES.split(text.replace("\r\n", "\n").replace('\r', '\n')));
        this.columns = lines.stream()
                .mapToInt(line -> line.codePointCount(0, line.length()))
                .toArray();
    }

    public static Source file(String name, String text) {
        return new Source(Kind.FILE, name, text);
    }

    public static Source environment(String text) {
        return new Source(Kind.ENVIRONMENT, "environment", text);
    }

    public static Source commandLine(String text) {
        return new Source(Kind.COMMAND_LINE, "command line", text);
    }

    public static Source java(String name, String text) {
        return new Source(Kind.JAVA, name, text);
    }

    /// The source of a default value.
    ///
    /// @param key the key and the place of its declaration
    public static Source byDefault(String key, String text) {
        return new Source(Kind.DEFAULT, "default of " + key, text);
    }

    public Kind kind() {
        return kind;
    }

    /// The name in diagnostics: the file as it was given, or a description such as `command line`.
    public String name() {
        return name;
    }

    /// The whole text.
    public String text() {
        return text;
    }

    /// A line; the first is 1.
    String line(int number) {
        return lines.get(number - 1);
    }

    /// The length of a line in characters.
    public int columns(int number) {
        return columns[number - 1];
    }

    /// The number of lines, at least 1.
    public int lines() {
        return lines.size();
    }
}
