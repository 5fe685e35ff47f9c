package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.hash.Hashing;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.newproject.FirstAlgorithm;
import dsim.scenarios.testkit.Addresses;
import dsim.scenarios.testkit.Program;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An algorithm that was compiled and packed elsewhere works with every command. */
class AlgorithmJarIT {

    private static final String PROVIDER = "META-INF/services/dsim.algorithm.AlgorithmProvider";

    @TempDir
    private static Path directory;

    @BeforeAll
    static void compileAndPack() throws IOException {
        Path jar = FirstAlgorithm.build(directory);
        Files.copy(jar, directory.resolve("broadcast.jar"));
        Files.copy(jar, directory.resolve("copy.jar"));
    }

    private static JarOutputStream jar(String name) throws IOException {
        OutputStream file = Files.newOutputStream(directory.resolve(name));
        return new JarOutputStream(file);
    }

    private static void add(JarOutputStream jar, String name, byte[] bytes) throws IOException {
        jar.putNextEntry(new JarEntry(name));
        jar.write(bytes);
    }

    private static String out(int exitCode, String... words) {
        Shell.Said said = Shell.in(directory).run(words);
        assertEquals(exitCode, said.exitCode(), said.out() + said.err());
        return said.out();
    }

    private static String refused(String... words) {
        Shell.Said said = Shell.in(directory).run(words);
        assertEquals(ExitCode.USAGE, said.exitCode(), said.out() + said.err());
        return said.complaints();
    }

    /**
     * The record gets another result of its check, as if the check had missed events. It is an {@code eventually}, which
     * revision 48 has corrected too.
     */
    @ParameterizedTest
    @ValueSource(ints = {39, 40, 48})
    void aReplayNamesTheCorrectionOfOwnChecksOnlyForAnOlderRecord(int revision) throws IOException {
        String saved = "revision" + revision;
        out(ExitCode.OK, "--algorithms", "broadcast.jar", "run", "broadcast-all-informed", "--out", saved);
        Path record = directory.resolve(saved).resolve("run.json");
        String hash = "(?<=\"sha256\": \")[0-9a-f]*";
        String older = Files.readString(record)
                .replaceFirst("\"dsim\": [0-9]+", "\"dsim\": " + revision)
                .replaceFirst("\"holds\": true", "\"holds\": false")
                .replaceFirst(hash, "");
        Files.writeString(
                record,
                older.replaceFirst(
                        hash,
                        Hashing.sha256()
                                .hashString(older, StandardCharsets.UTF_8)
                                .toString()));

        Shell.Said said = Shell.in(directory).run("--algorithms", "broadcast.jar", "replay", saved, "--json");

        assertEquals(revision < 40, said.out().contains("revision 40"), said.out() + said.err());
        assertEquals(revision < 48, said.out().contains("revision 48"), said.out() + said.err());
        assertEquals(revision < 48, said.exitCode() == ExitCode.OK, said.err());
    }

    @Test
    void runsItsScenarioAndReplaysTheRecord() throws IOException {
        String page = out(
                ExitCode.OK,
                "--algorithms",
                "broadcast.jar",
                "run",
                "broadcast-all-informed",
                "--narrate",
                "--html",
                "page.html",
                "--out",
                "kept");

        assertAll(
                () -> assertTrue(page.contains("n5 is informed: it works"), page),
                () -> assertTrue(page.contains("all-informed"), page),
                () -> assertTrue(page.contains("dsim --algorithms broadcast.jar replay kept"), page),
                () -> assertTrue(
                        Files.readString(directory.resolve("page.html")).contains("all-informed")),
                () -> assertTrue(out(ExitCode.OK, "--algorithms", "broadcast.jar", "replay", "kept")
                        .startsWith("identical: ")));
    }

    @Test
    void isLoadedForAScenarioFileThatNamesIt() throws IOException {
        Files.writeString(directory.resolve("my.yaml"), """
            stop: {at: 1s}
            nodes: {r: {run: broadcast, count: 3, params: {repeat-every: 10ms}}}
            expect: [{eventually: all-informed}]
            """);

        assertAll(
                () -> out(ExitCode.OK, "--algorithms", "broadcast.jar", "run", "my.yaml"),
                () -> out(ExitCode.OK, "--algorithms", "broadcast.jar", "check", "my.yaml"),
                () -> out(ExitCode.OK, "--algorithms", "broadcast.jar", "sweep", "my.yaml", "--seeds", "1..5"),
                () -> {
                    try (Running nodes = Shell.in(directory)
                            .start("live", "run", "my.yaml", "--algorithms=broadcast.jar", "--for", Running.PATIENCE)) {
                        nodes.prints("r2 is informed", "r3 is informed: it works")
                                .stop()
                                .assertSays(ExitCode.OK);
                    }
                });
    }

    @Test
    void hasItsBrokenScenariosReportedByTheList() throws IOException {
        Path broken = Files.copy(directory.resolve("broadcast.jar"), directory.resolve("broken.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(broken)) {
            Files.writeString(jar.getPath("broadcast/broadcast-typo.yaml"), "nodes: {r: {run: nonesuch}}");
        }

        assertTrue(refused("--algorithms", "broken.jar", "list").contains("broadcast-typo.yaml"));
    }

    @Test
    @Tag("proof")
    void hasALiveCommand() throws IOException {
        String[] command = "--algorithms broadcast.jar live broadcast 3 --repeat-every 50ms".split(" ", -1);

        try (Program nodes = Program.dsim(directory, command)) {
            nodes.prints("n3 is informed: it works");
        }
    }

    @Test
    @Tag("proof")
    void runsInTwoProcessesThatAreKilledAndRestarted() throws IOException, InterruptedException {
        String scenario = "broadcast-all-informed --nodes 2 --algorithms=broadcast.jar";
        Addresses.write(directory, "n1", "n2");

        try (Program sender = Program.dsim(directory, Addresses.only("n1", scenario));
                Program receiver = Program.dsim(directory, Addresses.only("n2", scenario))) {
            receiver.prints("n2 is informed: it works");
            sender.prints("n1 hears from n2");

            receiver.kill();
            receiver.exitCode();
            try (Running newReceiver = Shell.in(directory).start(Addresses.only("n2", scenario))) {
                newReceiver.port();
                sender.kill();
                sender.exitCode();
                try (Running newSender = Shell.in(directory).start(Addresses.only("n1", scenario))) {
                    newSender.prints("n1 hears from n2").stop().assertSays(ExitCode.OK);
                    newReceiver.prints("n2 is informed: it works").stop().assertSays(ExitCode.OK);
                }
            }
        }
    }

    @Test
    void isListedAndExplained() {
        assertAll(
                () -> assertTrue(out(ExitCode.OK, "--algorithms", "broadcast.jar", "explain", "broadcast")
                        .contains("interval between repetitions")),
                () -> assertTrue(out(ExitCode.OK, "--algorithms", "broadcast.jar", "explain", "broadcast-all-informed")
                        .contains("Does every node receive the news")),
                () -> assertTrue(out(ExitCode.OK, "--algorithms", "broadcast.jar", "list")
                        .contains("broadcast-all-informed")),
                () -> assertTrue(out(ExitCode.OK, "--algorithms", "broadcast.jar", "list", "metrics")
                        .contains("copies of the news")));
    }

    @Test
    void rejectsInvalidJars() throws IOException {
        Files.writeString(directory.resolve("text.jar"), "this is no jar");
        try (JarOutputStream empty = jar("empty.jar")) {
            add(empty, "readme.txt", new byte[0]);
        }
        try (JarOutputStream hollow = jar("hollow.jar")) {
            add(hollow, PROVIDER, "broadcast.Missing\n".getBytes(StandardCharsets.UTF_8));
        }
        try (JarOutputStream newer = jar("newer.jar");
                InputStream old =
                        Files.newInputStream(directory.resolve("broadcast/src/main/java/broadcast/Broadcast.class"))) {
            byte[] bytes = old.readAllBytes();
            bytes[7] = (byte) 200; // the version of the class file
            add(newer, "broadcast/Broadcast.class", bytes);
            add(newer, PROVIDER, "broadcast.Broadcast\n".getBytes(StandardCharsets.UTF_8));
        }

        assertAll(
                () -> assertEquals(
                        "dsim: the jar 'nowhere.jar' does not exist\n", refused("--algorithms", "nowhere.jar", "list")),
                () -> assertEquals(
                        "dsim: --algorithms needs a jar, as in --algorithms my.jar\n", refused("--algorithms")),
                () -> assertTrue(
                        refused("--algorithms", "text.jar", "list").contains("'text.jar' is not a readable jar")),
                () -> assertTrue(
                        refused("--algorithms", "empty.jar", "list").contains("empty.jar declares no algorithms")),
                () -> assertTrue(refused("--algorithms", "hollow.jar", "list")
                        .contains("broadcast.Missing not found (named in " + PROVIDER + " in "
                                + directory.resolve("hollow.jar"))),
                () -> assertTrue(refused("--algorithms", "newer.jar", "list").contains("more recent version")));
    }

    @Test
    void rejectsTwoJarsWithTheSameAlgorithm() {
        String complaint = refused("--algorithms", "broadcast.jar:copy.jar", "list");

        assertTrue(complaint.contains("broadcast.jar") && complaint.contains("copy.jar"), complaint);
    }
}
