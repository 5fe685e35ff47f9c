package dsim.scenarios.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.scenarios.cli.Main;
import java.io.File;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.stream.Collectors;

/// The command line that starts dsim from the class path of the tests. Like the launcher, it uses an archive of parsed
/// classes, which saves about a second for each start. Java archives only the classes of jars, and only if the jars
/// come first in the class path. So Maven gives the tests even the classes of this module as a jar.
public final class ChildJvm {

    private static final String JAVA = ProcessHandle.current().info().command().orElse("java");
    private static final Path FOLDER = Path.of("target", "test-archive").toAbsolutePath();
    private static final Path ARCHIVE = FOLDER.resolve("classes.jsa");
    private static final Path OUTPUT = FOLDER.resolve("output.txt");

    private static final List<String> CLASS_PATH = Splitter.on(File.pathSeparator)
            .omitEmptyStrings()
            .splitToList(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));

    private static final List<String> JARS =
            CLASS_PATH.stream().filter(entry -> entry.endsWith(".jar")).toList();

    private ChildJvm() {}

    /// The words before dsim's arguments. If Java cannot use the archive, it starts without the archive.
    public static synchronized ImmutableList<String> command() throws IOException {
        Files.createDirectories(FOLDER);
        try (FileChannel lock =
                FileChannel.open(FOLDER.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock(); // the JVMs of all tests share the archive
            renewArchive();
        }
        return commandWith("-XX:SharedArchiveFile=" + ARCHIVE, Main.class);
    }

    private static ImmutableList<String> commandWith(String option, Class<?> main) {
        Iterable<String> jarsFirst =
                Iterables.concat(JARS, Iterables.filter(CLASS_PATH, entry -> !JARS.contains(entry)));
        return ImmutableList.of(
                JAVA,
                option,
                "-Xlog:disable",
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                String.join(File.pathSeparator, jarsFirst),
                main.getName());
    }

    /// An archive fits only the Java and the jars for which it was made.
    private static void renewArchive() throws IOException {
        Path stampFile = FOLDER.resolve("stamp");
        String stamp = JARS.stream()
                .map(jar -> jar + " " + new File(jar).lastModified())
                .collect(Collectors.joining("\n", JAVA + "\n", ""));
        if (Files.exists(stampFile) && Files.readString(stampFile).equals(stamp)) {
            return;
        }
        int exitCode = run(commandWith("-XX:DumpLoadedClassList=classes.txt", ChildJvm.class));
        assertEquals(0, exitCode, Files.readString(OUTPUT));
        run(List.of(
                JAVA,
                "-Xshare:dump",
                "-XX:SharedClassListFile=classes.txt",
                "-XX:SharedArchiveFile=" + ARCHIVE,
                "-cp",
                String.join(File.pathSeparator, JARS)));
        Files.writeString(stampFile, stamp);
    }

    /// Loads the classes that belong into the archive, by the kinds of command that tests start most often.
    static void main() throws IOException {
        Commands dsim = new Commands(Files.createTempDirectory(Path.of("").toAbsolutePath(), "commands"));
        dsim.run("live run bully-leader-crash --as-planned=false --for 1ms --record live.rec");
        dsim.run("replay live.rec");
        dsim.run("serve gcd --port 0 --for 1ms");
        dsim.run("run bully-leader-crash --narrate");
        dsim.run("sweep bully-leader-crash --seeds 1..2 --json");
    }

    private static int run(List<String> command) throws IOException {
        return new ProcessBuilder(command)
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .redirectOutput(OUTPUT.toFile())
                .start()
                .onExit()
                .join()
                .exitValue();
    }
}
