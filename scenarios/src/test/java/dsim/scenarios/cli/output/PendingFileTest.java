package dsim.scenarios.cli.output;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.io.ByteSource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PendingFileTest {

    @Test
    void keepsItsContentWhileAnotherReplacementOfTheFileWaits(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("result.csv");
        PendingFile first = PendingFile.of(file);
        PendingFile second = PendingFile.of(file);
        first.write(ByteSource.wrap("first".getBytes(UTF_8)));
        second.write(ByteSource.wrap("second".getBytes(UTF_8)));

        first.publish();

        assertEquals("first", Files.readString(file));
    }
}
