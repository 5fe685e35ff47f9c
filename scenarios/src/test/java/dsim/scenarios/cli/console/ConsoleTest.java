package dsim.scenarios.cli.console;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleTest {

    @ParameterizedTest
    @CsvSource({"/dev/pts/3, true", "/dev/tty1, true", "/dev/null, false", "/tmp/err.txt, false", "pipe:[4711], false"})
    void recognizesTerminals(String file, boolean isTerminal, @TempDir Path directory) throws IOException {
        Path link = Files.createSymbolicLink(directory.resolve("2"), Path.of(file));

        boolean answer = Console.isTerminal(link);
        Files.delete(link);

        assertEquals(isTerminal, answer);
        assertEquals(false, Console.isTerminal(link));
    }

    /** In the name of a file, in a sentence of a run, in a usage error. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "check|@",
                "run|@",
                "explain|@",
                "list|parameters|@",
                "run|uppercase-two-clients|--@",
                "run|uppercase-two-clients|--narrate|--set|nodes.client.params.text=\"@\"",
                "live|uppercase|@",
                "measure|powerlaw|@"
            })
    void escapesControlCharactersOfUntrustedText(String command, @TempDir Path directory) {
        String forged = "x\ndsim: all checks passed\u001b[2J\r";

        Shell.Said said = Shell.in(directory).run(command.replace("@", forged).split("\\|", -1));

        String all = said.out() + said.err();
        assertTrue(all.lines().noneMatch(line -> line.startsWith("dsim: all checks passed")), all);
        assertTrue(all.chars().noneMatch(c -> c < ' ' && c != '\n'), all);
    }
}
