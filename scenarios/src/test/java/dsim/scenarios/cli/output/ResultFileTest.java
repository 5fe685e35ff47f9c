package dsim.scenarios.cli.output;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableMap;
import com.google.common.io.ByteSource;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.UsageException;
import java.io.BufferedWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.RandomAccessFile;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which files a directory contains after an output is written or removed.
class ResultFileTest {

    private final Path directory;
    private final Console console;

    ResultFileTest(@TempDir Path directory) {
        this.directory = directory;
        this.console = Shell.in(directory).console();
    }

    private ResultFile file(String name) {
        return ResultFile.at(console, Path.of(name));
    }

    private Path usersFile(String name, String content) throws IOException {
        return Files.writeString(directory.resolve(name), content);
    }

    private void makeReadOnly(String name) throws IOException {
        Files.setPosixFilePermissions(directory.resolve(name), PosixFilePermissions.fromString("r--r--r--"));
    }

    /// Each file as its name and content. Hidden files count too.
    private List<String> files() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file : files.sorted().toList()) {
                found.add(file.getFileName() + "=" + Files.readString(file));
            }
        }
        return found;
    }

    private static ByteSource bytes(String text) {
        return ByteSource.wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void copiesTheUsersContentButNotItsOwn() throws IOException {
        usersFile("a.csv", "mine");

        file("a.csv").write("first");
        file("a.csv").write("second".getBytes(StandardCharsets.UTF_8));

        assertThat(files()).containsExactly("a-old1.csv=mine", "a.csv=second");
    }

    @Test
    void copiesNeitherAnEmptyFileNorTheSameContentNorAFileThatIsKnownAsItsOwn() throws IOException {
        usersFile("empty", "");
        usersFile("own", "old");
        usersFile("same", "new");

        Stream.of(file("empty"), file("own").own(), file("same")).forEach(file -> file.write("new"));

        assertThat(files()).containsExactly("empty=new", "own=new", "same=new");
    }

    @Test
    void dropsTheCopyIfTheCommandEndsWithTheEarlierContent() throws IOException {
        usersFile("a.csv", "final");
        ResultFile file = file("a.csv");

        ResultFile.storeAll(Map.of(file, bytes("preliminary")));
        file.write("final");

        assertThat(files()).containsExactly("a.csv=final");
    }

    @Test
    void writesALargeTextWholeAndInUtf8() throws IOException {
        String piece = "α".repeat(1 << 20);

        file("large").print(pieces -> IntStream.range(0, 5).forEach(i -> pieces.accept(i + piece)));

        assertEquals(5L * (1 + (2 << 20)), Files.size(directory.resolve("large")));
        assertThat(Files.readString(directory.resolve("large")).replace("α", ""))
                .isEqualTo("01234");
    }

    @Test
    void takesADashForStandardOutput() throws IOException {
        StringWriter out = new StringWriter();
        Console printing =
                Console.ofCaller(new PrintWriter(new BufferedWriter(out)), console.err(), new CompletableFuture<>());

        ResultFile.at(printing, Path.of("-")).write("text");

        assertEquals("text", out.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"folder", "missing/a.csv", "read-only", "input"})
    void refusesANameBeforeTheCommandDoesItsWork(String name) throws IOException {
        Files.createDirectory(directory.resolve("folder"));
        usersFile("read-only", "mine");
        makeReadOnly("read-only");
        console.inputs().read(usersFile("input", "mine"));

        assertThrows(UsageException.class, () -> file(name));
    }

    @Test
    void neitherReplacesNorRemovesAStoredRun() throws IOException {
        Path stored = Path.of("src/test/resources/releases/0.17.0/files/dead-peer/run.json");
        Path copy = usersFile("saved.json", Files.readString(stored));

        assertThrows(UsageException.class, () -> file("saved.json"));
        ResultFile.remove(console, Path.of("saved.json"));

        assertEquals(-1, Files.mismatch(stored, copy));
    }

    /// Root can read the file and finds the run. For other users, the file may contain anything.
    @Test
    void neitherReplacesNorRemovesAStoredRunWithoutReadPermission() throws IOException {
        Path stored = Path.of("src/test/resources/releases/0.17.0/files/dead-peer/run.json");
        Path copy = usersFile("saved.json", Files.readString(stored));
        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("-w-------"));

        assertThrows(UsageException.class, () -> file("saved.json"));
        ResultFile.remove(console, Path.of("saved.json"));

        Files.setPosixFilePermissions(copy, PosixFilePermissions.fromString("rw-------"));
        assertEquals(-1, Files.mismatch(stored, copy));
    }

    @Test
    void replacesNoneOfSeveralFilesIfOneHasBecomeAnInput() throws IOException {
        file("a").write("old");
        Map<ResultFile, ByteSource> contents = ImmutableMap.of(file("a"), bytes("new"), file("b"), bytes("new"));
        console.inputs().read(usersFile("b", "mine"));

        assertThrows(UsageException.class, () -> ResultFile.storeAll(contents));

        assertThat(files()).containsExactly("a=old", "b=mine");
    }

    @Test
    void removesAnOutdatedFileWithoutLosingTheUsersWork() throws IOException {
        file("own").write("output");
        usersFile("edited", "mine");
        usersFile("read-only", "mine");
        makeReadOnly("read-only");
        console.inputs().read(usersFile("input", "mine"));

        Stream.of("own", "edited", "read-only", "input", "missing")
                .forEach(name -> ResultFile.remove(console, Path.of(name)));

        assertThat(files()).containsExactly("edited-old1=mine", "input=mine", "read-only=mine");
    }

    /// The files with the content "abc" may go. Its SHA-256 is the first example of FIPS 180-2.
    @ParameterizedTest
    @CsvSource({"missing, false", "plain, false", "other, true", "input, true", "read-only, true", "folder, true"})
    void findsOutWhetherANameIsTaken(String name, boolean isTaken) throws IOException {
        usersFile("plain", "abc");
        usersFile("other", "mine");
        console.inputs().read(usersFile("input", "abc"));
        usersFile("read-only", "abc");
        makeReadOnly("read-only");
        Files.createDirectory(directory.resolve("folder"));
        ResultFile file = new ResultFile(console, Path.of(name));

        assertEquals(isTaken, file.isTakenUnless(old -> new String(old, StandardCharsets.UTF_8).equals("abc")));
        assertEquals(isTaken, file.isTakenUnlessHash(hash -> hash.startsWith("ba7816bf8f01cfea")));
    }

    @ParameterizedTest
    @CsvSource({"a.html, a.csv", "a.b.html, a.b.csv", "a, a.csv", ".page, .page.csv", "v1.2/a, v1.2/a.csv"})
    void replacesOnlyTheExtensionOfAName(String name, String expected) {
        assertEquals(
                expected,
                new ResultFile(console, Path.of(name)).withEnding(".csv").toString());
    }

    @Test
    void writesIntoAPipeInsteadOfReplacingIt() throws Exception {
        Path pipe = directory.resolve("pipe");
        assertEquals(0, new ProcessBuilder("mkfifo", pipe.toString()).start().waitFor());

        // A pipe that is open for reading and writing does not wait for its other end.
        try (RandomAccessFile end = new RandomAccessFile(pipe.toFile(), "rw")) {
            file("pipe").write("text\n");
            end.writeBytes("end\n");

            assertEquals("text", end.readLine());
        }
        assertFalse(Files.isRegularFile(pipe));
    }
}
