package dsim.scenarios;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Programs written against d5c1349 compile, and print what they printed with the jar of that release. */
class DeprecatedApiTest {

    private static final Path PROGRAMS = Path.of("src/test/resources/deprecated");

    @ParameterizedTest
    @ValueSource(strings = {"Hosts", "Builders"})
    void printsTheSame(String program, @TempDir Path directory) throws Exception {
        Path source = Files.copy(PROGRAMS.resolve(program + ".java.txt"), directory.resolve(program + ".java"));
        ByteArrayOutputStream errors = new ByteArrayOutputStream();
        int exitCode = ToolProvider.getSystemJavaCompiler()
                .run(null, null, errors, "-proc:none", "-cp", System.getProperty("java.class.path"), source.toString());
        assertEquals(0, exitCode, errors.toString(UTF_8));
        ByteArrayOutputStream printed = new ByteArrayOutputStream();

        try (URLClassLoader loader = new URLClassLoader(
                new URL[] {directory.toUri().toURL()}, getClass().getClassLoader())) {
            loader.loadClass(program)
                    .getMethod("print", PrintStream.class)
                    .invoke(null, new PrintStream(printed, true, UTF_8));
        }

        assertEquals(
                Files.readAllLines(PROGRAMS.resolve(program + ".out")),
                printed.toString(UTF_8).lines().toList());
    }
}
