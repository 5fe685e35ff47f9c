package dsim.scenarios.testkit;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// A directory with Java programs and a scenario.
public record JavaLab(Path directory) {

    public void write(String file, String text) throws IOException {
        Files.createDirectories(directory.resolve(file).getParent());
        Files.writeString(directory.resolve(file), text);
    }

    /// Copies the files below a directory to one of the lab.
    public void copy(Path source, String target) throws IOException {
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path copy = directory.resolve(target).resolve(source.relativize(file));
                Files.createDirectories(copy.getParent());
                Files.copy(file, copy);
            }
        }
    }

    /// Writes a class with the usual imports. The body of its main method begins in the first line.
    public void program(String name, String body) throws IOException {
        write(
                name + ".java",
                "import java.io.*; import java.net.*; import java.nio.file.*; import java.util.*; public class " + name
                        + " { public static void main(String[] args) throws Exception { " + body + " } }");
    }

    /// Runs a scenario with narration, for 20 s.
    public Shell.Said run(String scenario) throws IOException {
        write("s.yaml", "stop: {at: 20s}\n" + scenario);
        return dsim("run s.yaml --narrate");
    }

    /// Runs a main method on the node `a`.
    public Shell.Said runMain(String body) throws IOException {
        program("Main", body);
        return run("nodes: {a: {java: Main.java}}");
    }

    public Shell.Said dsim(String arguments) {
        return Shell.in(directory).run(Splitter.on(' ').splitToList(arguments).toArray(String[]::new));
    }
}
