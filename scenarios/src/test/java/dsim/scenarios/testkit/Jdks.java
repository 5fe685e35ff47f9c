package dsim.scenarios.testkit;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the JDKs that are installed beside the JDK that runs the tests. */
public final class Jdks {

    private Jdks() {}

    /** The home of a release: where a variable such as {@code JAVA17_HOME} says, or else where Debian puts it. */
    public static Optional<Path> home(int release) {
        Stream<String> installed = Stream.of(
                        Objects.requireNonNullElse(new File("/usr/lib/jvm").listFiles(), new File[0]))
                .filter(home -> home.getName().contains("-" + release + "-"))
                .map(File::toString)
                .sorted();
        return Stream.concat(Stream.ofNullable(System.getenv("JAVA" + release + "_HOME")), installed)
                .map(Path::of)
                .filter(home -> Files.isExecutable(home.resolve("bin/javac")))
                .findFirst();
    }
}
