package dsim.scenarios.cli.newproject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.UsageException;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NewDirectoryTest {

    @TempDir
    Path directory;

    private NewDirectory lab() {
        return new NewDirectory(Shell.in(directory).console(), Path.of("lab"));
    }

    private static void fillsTheDisk(Path draft) throws IOException {
        Files.writeString(draft.resolve("a"), "new");
        throw new FileSystemException(draft.resolve("b").toString(), null, "No space left on device");
    }

    private List<String> files() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.skip(1)
                    .map(file -> file.getFileName().toString())
                    .sorted()
                    .toList();
        }
    }

    @Test
    void leavesNothingOnAFullDisk() throws IOException {
        UsageException refusal = assertThrows(UsageException.class, () -> lab().create(NewDirectoryTest::fillsTheDisk));

        assertEquals(
                "'lab' cannot be created: '" + Path.of("lab", "b") + "': No space left on device",
                refusal.getMessage());
        assertEquals(List.of(), files());
    }

    @Test
    void replacesFilesOnlyIfAllAreWritten() throws IOException {
        lab().create(draft -> {
            Files.writeString(draft.resolve("a"), "old");
            Files.writeString(draft.resolve("kept"), "old");
        });

        assertThrows(UsageException.class, () -> lab().update(NewDirectoryTest::fillsTheDisk));
        assertEquals("old", Files.readString(directory.resolve("lab/a")));

        lab().update(draft -> Files.writeString(draft.resolve("a"), "new"));
        assertEquals("new", Files.readString(directory.resolve("lab/a")));
        assertEquals(List.of("a", "kept", "lab"), files());
    }
}
