package dsim.scenarios.program;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A command line that was written for a shell gets a warning at its place.
class ShellSyntaxTest {

    @ParameterizedTest
    @CsvSource(quoteCharacter = '`', textBlock = """
        > log, true
        2>&1, true
        <input, true
        | tee log, true
        &, true
        '>' "a | b", false
        a->b {height:1|2..5}, false
        """)
    void isReportedUnlessItIsQuoted(String arguments, boolean isReported, @TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("p.py"), "");
        Files.writeString(directory.resolve("s.yaml"), "stop: {at: 1s}\nnodes:\n  p:\n    python: p.py " + arguments);

        Shell.Said said = Shell.in(directory).run("check", "s.yaml");

        assertEquals(0, said.exitCode());
        assertEquals(isReported, (said.out() + said.err()).contains("4:13"));
    }
}
