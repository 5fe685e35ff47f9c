package dsim.scenarios.program.jvm;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;

import com.google.common.base.Utf8;
import dsim.node.Behaviour;
import dsim.reports.table.SavedText;
import dsim.scenarios.program.ProgramSettings.Edition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.SimpleJavaFileObject;

/// A source file in UTF-8, in UTF-16 with a byte order mark, or else in Windows-1252, which stored runs need. Up to
/// edition 3, its text is UTF-8, or else ISO 8859-1.
final class JavaSourceFile extends SimpleJavaFileObject {

    private static final Pattern COMMENT = Pattern.compile("//.*|(?s)/\\*.*?\\*/");
    private static final Pattern PACKAGE = Pattern.compile("(?:^|[\\s;])package\\s+([\\w.$]+)\\s*;");
    private static final Pattern DECLARATION = Pattern.compile("\\b(?:class|interface|enum|record)\\s+(\\w+)");

    private final Path file;
    private final String text;

    JavaSourceFile(Path file, Edition edition) throws IOException {
        super(file.toUri(), Kind.SOURCE);
        this.file = file;
        this.text = decode(Files.readAllBytes(file), edition);
    }

    private static String decode(byte[] bytes, Edition edition) {
        if (!edition.has(Behaviour.DETECTED_SOURCE_ENCODING)) {
            return SavedText.unmarked(new String(bytes, Utf8.isWellFormed(bytes) ? UTF_8 : ISO_8859_1));
        }
        return SavedText.decodeJava(bytes);
    }

    static boolean isSource(String name) {
        return name.endsWith(".java") && !name.startsWith(".") && !name.equals("module-info.java");
    }

    Path file() {
        return file;
    }

    String text() {
        return text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoresErrors) {
        return text;
    }

    /// The directory of its package, such as `com/example`; empty without one.
    String packagePath() {
        Matcher found = PACKAGE.matcher(COMMENT.matcher(text).replaceAll(" "));
        return found.find() ? found.group(1).replace('.', '/') : "";
    }

    /// The directory from which its package leads to it; its own if the names do not match.
    Path root() {
        Path directory = requireNonNull(file.getParent());
        Path names = Path.of(packagePath());
        return packagePath().isEmpty() || !directory.endsWith(names)
                ? directory
                : directory.resolve("../".repeat(names.getNameCount())).normalize();
    }

    /// Whether it names a type that another file seems to declare.
    boolean mayUse(JavaSourceFile other) {
        return DECLARATION
                .matcher(other.text)
                .results()
                .anyMatch(name -> Pattern.compile("\\b" + name.group(1) + "\\b")
                        .matcher(text)
                        .find());
    }
}
