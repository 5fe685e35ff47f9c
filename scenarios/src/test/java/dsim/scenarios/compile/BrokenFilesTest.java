package dsim.scenarios.compile;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.yaml.DiagnosticFormatter;
import dsim.scenarios.yaml.ResourceLoader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The errors reported for broken files, as golden text beside each file. {@code -Drenew=true} updates the texts: read the difference. */
class BrokenFilesTest {

    private static final Path FOLDER = Path.of("src/test/resources/broken");

    static List<Path> files() throws IOException {
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(".yaml"))
                    .sorted()
                    .toList();
        }
    }

    private static ParseResult read(Path file) {
        return new ScenarioReader(Toys.REGISTRY)
                .read(file.getFileName().toString(), ResourceLoader.folder(FOLDER), Overrides.none());
    }

    @Test
    void coverManyErrors() throws IOException {
        assertTrue(files().size() >= 60, "only " + files().size());
    }

    @ParameterizedTest
    @MethodSource("files")
    void reportAllErrors(Path file) throws IOException {
        Path golden = Path.of(file.toString().replace(".yaml", ".txt"));

        ParseResult reading = read(file);

        String said = reading.problemReport() + DiagnosticFormatter.of(reading.warnings(), "warning");
        if (Boolean.getBoolean("renew")) {
            Files.writeString(golden, said);
        }
        assertFalse(reading.problems().isEmpty());
        assertTrue(reading.scenario().isEmpty());
        assertEquals(Files.readString(golden), said);
    }

    @ParameterizedTest
    @MethodSource("files")
    void limitTheWidthOfMessages(Path file) {
        ParseResult reading = read(file);

        assertAll(reading.problemReport()
                .lines()
                .map(line -> () -> assertTrue(line.codePointCount(0, line.length()) <= 100, line)));
    }

    @ParameterizedTest
    @MethodSource("files")
    void pointAtExistingText(Path file) {
        ParseResult reading = read(file);

        assertAll(reading.problems().stream().map(problem -> () -> Places.assertInside(problem.place())));
    }
}
