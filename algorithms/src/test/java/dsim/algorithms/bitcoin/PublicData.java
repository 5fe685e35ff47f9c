package dsim.algorithms.bitcoin;

import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// Public test sets, from the folder that the property {@value #PROPERTY} names. Without it, a test that reads them is
/// skipped.
public final class PublicData {

    private static final String PROPERTY = "bitcoin.data";

    private PublicData() {}

    public static byte[] bytes(String file) {
        String folder = System.getProperty(PROPERTY, "");
        assumeFalse(folder.isEmpty(), "needs " + file + " in -D" + PROPERTY + "=FOLDER: see bitcoin/SOURCES.md");
        try {
            return Files.readAllBytes(Path.of(folder, file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// The lines of a file of test vectors.
    public static List<String> vectors(String file) {
        return new String(bytes("vectors/" + file), StandardCharsets.UTF_8)
                .lines()
                .toList();
    }
}
