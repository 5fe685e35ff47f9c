package dsim.spark;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The program that {@code mvn package} made has all that it needs in its jar. Tests of other modules run before that. */
class PackagedProgramIT {

    @Test
    void writesAReportThatRuns(@TempDir Path directory) throws IOException, InterruptedException {
        Path program = Path.of("../target/dsim").toAbsolutePath().normalize();

        Process process = new ProcessBuilder(
                        "sh", program.toString(), "run", "bully-leader-crash", "--html", "page.html", "--live")
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();

        String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), out);
        assertTrue(Files.size(directory.resolve("page.html")) < 3_000_000, "larger than 3 MB");
    }
}
