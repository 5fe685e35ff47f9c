package dsim.scenarios.registry;

import com.google.common.hash.Hashing;
import dsim.reports.table.SavedText;
import java.nio.charset.StandardCharsets;

/// The text of a Java file with a subclass of `Node`.
///
/// @param path the file as the scenario names it
/// @param text without a byte order mark, and with `\n` at the ends of lines
/// @param sha256 the hash of the text, by which a record names this version of the file
public record NodeSource(String path, String text, String sha256) {

    private static final String SUFFIX = ".java";

    /// Decodes a file. Its encoding and its line ends do not change the result, because Git and editors change them.
    public static NodeSource of(String path, byte[] content) {
        String text = SavedText.decodeJava(content).replace("\r\n", "\n").replace('\r', '\n');
        return new NodeSource(
                path,
                text,
                Hashing.sha256().hashString(text, StandardCharsets.UTF_8).toString());
    }

    /// Whether a word, such as the value of `run` or the name of an algorithm, names a Java file.
    public static boolean isPath(String word) {
        return word.endsWith(SUFFIX);
    }

    /// The last part of a path, such as `Echo.java`.
    public static String fileName(String path) {
        return path.substring(Math.max(path.lastIndexOf('/'), path.lastIndexOf('\\')) + 1);
    }

    /// The name of the file, which is also the name of its algorithm.
    public String fileName() {
        return fileName(path);
    }

    /// The simple name of the class that the file is named after.
    public String className() {
        return fileName().substring(0, fileName().length() - SUFFIX.length());
    }
}
