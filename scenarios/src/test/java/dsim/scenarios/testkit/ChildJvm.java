package dsim.scenarios.testkit;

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
/// come first in the class path.
final class ChildJvm {

    private static final String JAVA = ProcessHandle.current().info().command().orElse("java");
    private static final Path FOLDER = Path.of("target", "test-archive").toAbsolutePath();
    private static final Path ARCHIVE = FOLDER.resolve("classes.jsa");

    private static final List<String> CLASS_PATH = Splitter.on(File.pathSeparator)
            .omitEmptyStrings()
            .splitToList(System.getProperty("surefire.test.class.path", System.getProperty("java.class.path")));

    private static final List<String> JARS =
            CLASS_PATH.stream().filter(entry -> entry.endsWith(".jar")).toList();

    private ChildJvm() {}

    /// The words before dsim's arguments. If Java cannot use the archive, it starts without the archive.
    static synchronized ImmutableList<String> command() throws IOException {
        Files.createDirectories(FOLDER);
        try (FileChannel lock =
                FileChannel.open(FOLDER.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock.lock(); // the JVMs of all tests share the archive
            renewArchive();
        }
        return commandWith("-XX:SharedArchiveFile=" + ARCHIVE);
    }

    private static ImmutableList<String> commandWith(String option) {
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
                Main.class.getName());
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
        run(ImmutableList.<String>builder()
                .addAll(commandWith("-XX:DumpLoadedClassList=classes.txt"))
                .add("live", "run", "bully-leader-crash", "--as-planned=false", "--for", "1ms")
                .build());
        run(List.of(
                JAVA,
                "-Xshare:dump",
                "-XX:SharedClassListFile=classes.txt",
                "-XX:SharedArchiveFile=" + ARCHIVE,
                "-cp",
                String.join(File.pathSeparator, JARS)));
        Files.writeString(stampFile, stamp);
    }

    private static void run(List<String> command) throws IOException {
        new ProcessBuilder(command)
                .directory(FOLDER.toFile())
                .redirectErrorStream(true)
                .redirectOutput(FOLDER.resolve("output.txt").toFile())
                .start()
                .onExit()
                .join();
    }
}
