package dsim.scenarios.cli.output;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.io.ByteSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OutputHashesTest {

    private static final int TEN_LINES = 650;

    @TempDir
    private Path directory;

    @Test
    void onlyTheOldestOutputsAreForgotten() throws IOException {
        for (int i = 0; i < 25; i++) {
            byte[] content = {(byte) i};
            hashes().add(Files.write(directory.resolve("file" + i), content), ByteSource.wrap(content));
        }

        for (int i = 0; i < 25; i++) {
            assertEquals(i >= 10, hashes().contain(directory.resolve("file" + i)), "file" + i);
        }
    }

    @Test
    void aUsersCopyOfAnOutputIsNoOutput() throws IOException {
        byte[] content = {1};
        hashes().add(directory.resolve("results"), ByteSource.wrap(content));

        assertFalse(hashes().contain(Files.write(directory.resolve("baseline"), content)));
    }

    @Test
    void withoutACacheOnlyTheSameCommandRemembers() throws IOException {
        Files.writeString(directory.resolve("cache"), "not a folder");
        byte[] content = {1};
        Path file = Files.write(directory.resolve("results"), content);
        OutputHashes command = hashes();

        command.add(file, ByteSource.wrap(content));

        assertTrue(command.contain(file));
        assertFalse(hashes().contain(file));
    }

    private OutputHashes hashes() {
        return new OutputHashes(directory.resolve("cache"), TEN_LINES);
    }
}
