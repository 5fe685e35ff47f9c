package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Which existing files an output replaces, copies or refuses. [FileOptionsIT] tries every option.
class UsersFilesTest {

    private static final String RUN = "run ring-process-five-starts ";

    @TempDir
    private Path directory;

    @Test
    void eachContentIsKeptOnce() throws IOException {
        for (String mine : List.of("first", "second", "first", "")) {
            Files.writeString(directory.resolve("mine.csv"), mine);

            dsim(RUN + "--csv mine.csv").assertSays(0, mine.isEmpty() ? "mine.csv" : "mine-old");

            assertTrue(read("mine.csv").startsWith("name,part,value,unit"));
        }

        assertEquals(List.of("mine-old1.csv", "mine-old2.csv"), copies());
        assertEquals(List.of("first", "second"), List.of(read("mine-old1.csv"), read("mine-old2.csv")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--csv", "--html", "shiviz", "perfetto", "pcapng", "mermaid", "graphml", "overlay", "animation"})
    void anEarlierOutputNeedsNoCopy(String kind) throws IOException {
        Files.writeString(
                directory.resolve("peers.yaml"),
                "stop: {at: 1s}\nnodes: {seed: {run: gossip-seed}, p: {run: gossip-peer, count: 3, start: {every: 100ms}}}");
        String command =
                kind.startsWith("--") ? "run peers.yaml " + kind : "export peers.yaml --format " + kind + " --out";
        dsim(command + " result").assertSays(0);
        String first = read("result");

        dsim(command + " result --set nodes.p.count=4").assertSays(0);

        assertNotEquals(first, read("result"));
        assertEquals(List.of(), copies());
    }

    @Test
    void aScenarioIsCopiedOnceItHasBeenEdited() throws IOException {
        String export = "export saved --format scenario --out mine.yaml";
        dsim(RUN + "--out saved").assertSays(0);
        dsim(export).assertSays(0);
        dsim(export).assertSays(0);
        String edited = read("mine.yaml") + "# my note\n";
        Files.writeString(directory.resolve("mine.yaml"), edited);

        dsim(export).assertSays(0);

        assertEquals(List.of("mine-old1.yaml"), copies());
        assertEquals(edited, read("mine-old1.yaml"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"rw-------", "rw-rw-r--"})
    void aReplacedFileAndItsCopyKeepTheirPermissions(String mode) throws IOException {
        Path file = Files.writeString(directory.resolve("mine.csv"), "mine");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));

        dsim(RUN + "--csv mine.csv").assertSays(0);

        for (Path each : List.of(file, directory.resolve("mine-old1.csv"))) {
            assertEquals(mode, PosixFilePermissions.toString(Files.getPosixFilePermissions(each)));
        }
    }

    @Test
    void aSymbolicLinkStaysAlsoIfItsFileIsMissing() throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("link.csv"), Path.of("real.csv"));

        dsim(RUN + "--csv link.csv").assertSays(0);
        dsim(RUN + "--csv real.csv --set nodes.p.count=9").assertSays(0);

        assertTrue(Files.isSymbolicLink(link));
        assertEquals(List.of(), copies());
    }

    @Test
    void anEditedEventLogIsCopiedOnce() throws IOException {
        String run = RUN + "--out . --log json";
        dsim(run).assertSays(0);
        String log = read("events.jsonl");
        Files.writeString(directory.resolve("events.jsonl"), log + "my note");

        dsim(run).assertSays(0);
        dsim(run).assertSays(0);

        assertEquals(List.of("events-old1.jsonl"), copies());
        assertEquals(List.of(log, log + "my note"), List.of(read("events.jsonl"), read("events-old1.jsonl")));
    }

    @Test
    void aRecordThatCannotBeSavedIsReported() throws IOException {
        Files.writeString(directory.resolve("dsim-runs"), "not a folder");

        Shell.Said said = dsim(RUN + "--brief");

        assertEquals(0, said.exitCode());
        assertTrue(said.err().contains("dsim-runs"), said.err());
    }

    @Tag("proof")
    @Test
    void noStoredRunOfAnyReleaseIsReplaced() throws IOException {
        List<Path> stored;
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources/releases"))) {
            stored = files.filter(
                            file -> file.toString().matches(".*\\bfiles\\b.*(run\\.json|\\.jsonl|\\.rec|journal)"))
                    .toList();
        }
        assertTrue(stored.size() > 60, stored.toString());

        for (Path file : stored) {
            Files.write(directory.resolve("stored"), Files.readAllBytes(file));

            assertEquals(2, dsim(RUN + "--csv stored").exitCode(), file.toString());
            assertEquals(-1, Files.mismatch(file, directory.resolve("stored")));
        }
    }

    @Test
    void theRecordOfTheSameCommandIsNotReplaced() throws IOException {
        Files.createDirectory(directory.resolve("saved"));

        dsim(RUN + "--out saved --csv saved/run.json").assertSays(2);

        dsim("replay saved").assertSays(0);
    }

    @Test
    void aReadOnlyFileIsNotReplaced() throws IOException {
        assertTrue(Files.writeString(directory.resolve("mine.csv"), "mine")
                .toFile()
                .setReadOnly());

        dsim(RUN + "--csv mine.csv").assertSays(2);

        assertEquals("mine", read("mine.csv"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run arbitrage-bellman-ford --set nodes.feed.params.script=",
                "serve pricefeed --port 0 --for 1ms --set script="
            })
    void anInputIsNotReplaced(String command) throws IOException {
        Files.writeString(directory.resolve("prices.csv"), "EUR,USD,1.1");

        dsim(command + "prices.csv --csv prices.csv").assertSays(2);

        assertEquals("EUR,USD,1.1", read("prices.csv"));
    }

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" "));
    }

    private String read(String name) throws IOException {
        return Files.readString(directory.resolve(name), StandardCharsets.ISO_8859_1);
    }

    private List<String> copies() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.contains("-old"))
                    .sorted()
                    .toList();
        }
    }
}
