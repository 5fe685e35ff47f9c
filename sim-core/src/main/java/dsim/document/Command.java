package dsim.document;

import com.google.common.collect.ImmutableList;

/// A command line to be pasted into a shell. Printed in one line, however long, with each argument quoted where needed.
///
/// @param words the program and its arguments, unquoted
public record Command(ImmutableList<String> words) implements Value {

    /// The command line for the shell of this system.
    @Override
    public String toString() {
        return line(System.getProperty("os.name", "").startsWith("Windows"));
    }

    /// The command line for `cmd.exe`, or for a POSIX shell.
    String line(boolean isWindows) {
        return String.join(
                " ",
                words.stream()
                        .map(word -> isWindows ? quotedForWindows(word) : quoted(word))
                        .toList());
    }

    /// Backslashes count only before a quotation mark. A percent sign can be escaped only outside of the marks.
    private static String quotedForWindows(String word) {
        return word.matches("[A-Za-z0-9_./\\\\=:+-]+")
                ? word
                : '"'
                        + word.replaceAll("(\\\\+)(?=[\"%]|$)", "$1$1")
                                .replace("\"", "\"\"")
                                .replace("%", "\"^%\"")
                        + '"';
    }

    private static String quoted(String word) {
        return word.matches("[A-Za-z0-9_./%=:+,@-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
