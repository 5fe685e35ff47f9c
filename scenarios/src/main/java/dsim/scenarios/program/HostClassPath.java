package dsim.scenarios.program;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipFile;

/// The class path of the JVM that runs dsim. In a test, it has the project's classes and its libraries.
public final class HostClassPath {

    private static final String OF_DSIM = "dsim/node/start/Node.class";

    private HostClassPath() {}

    /// The class path, as the option `-cp` takes it. Surefire may hide it behind a jar of its own.
    public static String text() {
        return System.getProperty("surefire.test.class.path", System.getProperty("java.class.path", ""));
    }

    /// The class path of a command. If it names only a class, which its folder lacks and this JVM has, that is the one
    /// of this JVM without dsim.
    public static ImmutableList<String> orThatOf(JavaCommand command, Path folder) {
        String name = command.main().replace('.', '/');
        if (command.kind() != JavaCommand.Kind.CLASS
                || !command.classPath().equals(ImmutableList.of("."))
                || Files.exists(folder.resolve(name + ".java"))
                || Files.exists(folder.resolve(name + ".class"))) {
            return command.classPath();
        }
        ImmutableList<String> entries = Splitter.on(File.pathSeparator)
                .omitEmptyStrings()
                .splitToStream(text())
                .filter(entry -> !has(entry, OF_DSIM))
                .map(entry -> Path.of(entry).toAbsolutePath().toString())
                .collect(ImmutableList.toImmutableList());
        return entries.stream().anyMatch(entry -> has(entry, name + ".class")) ? entries : command.classPath();
    }

    private static boolean has(String entry, String file) {
        if (Files.isDirectory(Path.of(entry))) {
            return Files.exists(Path.of(entry, file));
        }
        try (ZipFile jar = new ZipFile(entry)) {
            return jar.getEntry(file) != null;
        } catch (IOException _) {
            return false; // as for Java, an entry that does not exist is no error
        }
    }
}
