package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The playground passes a pasted table as the value of an option.
class LongValuesTest {

    @TempDir
    private Path directory = Path.of("");

    @ParameterizedTest
    @CsvSource({"EUR, 0", "USDT, 2"})
    void leaveTheAnswerOrTheErrorOnTheFirstScreen(String currency, int exitCode) {
        String table = IntStream.range(0, 200)
                .mapToObj(row -> row + "ms," + currency + ",USD,1.1\\n")
                .collect(Collectors.joining("", "\"", "\""));

        Shell.Said said = Shell.in(directory).run("run", "arbitrage", "--script", table, "--brief");

        String screen = said.out() + said.err();
        assertEquals(exitCode, said.exitCode(), screen);
        assertTrue(screen.length() < 80 * 24, screen);
    }
}
