package dsim.scenarios.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Replays files for which release 0.20.0 has misread a message or a table.
class CorrectedInputsIT {

    private static final Path FILES =
            Path.of("src/test/resources/releases/0.20.0/files").toAbsolutePath();

    @TempDir
    private Path directory = Path.of("");

    private static Shell.Said replay(String file) {
        return Shell.in(FILES).run("replay", file, "--run-programs", "--json");
    }

    private static JsonNode identicalReplay(String file) {
        Shell.Said said = replay(file);
        said.assertSays(ExitCode.OK, "identical: ");
        return JsonMapper.shared().readTree(said.out());
    }

    /// The record and its event log call the message `dinator`.
    @Test
    void countsAPaddedWordByItsType() {
        PythonLab.assumePython();

        assertEquals(
                1,
                identicalReplay("padded")
                        .at("/metrics/messages.by-type/coordinator")
                        .asInt());
    }

    /// In the record and its event log, the quotes have used up all types, so that the last message has none.
    @Test
    void countsAllQuotesAsOneType() {
        PythonLab.assumePython();

        JsonNode types = identicalReplay("quotes").at("/metrics/messages.by-type");

        assertEquals(65, types.path("Data").asInt());
        assertEquals(1, types.path("GOODBYE").asInt());
    }

    @Test
    @Tag("proof")
    void namesTheCorrectionIfARuleHasMissedAPaddedWord() {
        PythonLab.assumePython();

        replay("padded-rule").assertSays(ExitCode.DIVERGED, "revision 50");
    }

    @Test
    void replaysAStoredTableInItsOrder() {
        identicalReplay("unix-times");
        identicalReplay("../recordings/serve-pricefeed-unix-times.rec");
    }

    @Test
    void acceptsTheRecordOfAnUnsortedTableForItsScenario() {
        Shell.in(FILES)
                .run("replay", "unix-times", "--against", "unix-times.yaml")
                .assertSays(ExitCode.OK);
    }

    /// The three markets are quoted together only in the first second, and then gain 0.9 × 1.25 / 1.1.
    @ParameterizedTest
    @ValueSource(strings = {"rates.csv", "\"%s\""})
    @Tag("proof")
    void sortsTheTableOfANewRun(String script) throws IOException {
        String rows = """
            1705699200,EUR,USD,1.1
            1705699260,EUR,USD,1.1
            1705699200,GBP,USD,1.25
            1705699200,EUR,GBP,0.9
            """;
        Files.writeString(directory.resolve("rates.csv"), rows);
        Files.writeString(directory.resolve("rates.yaml"), """
            stop: {at: 70s}
            nodes:
              feed: {run: pricefeed, params: {script: %s}}
              detector: {run: arbitrage, params: {feed: feed}}
            measure: [arbitrage.opportunities]
            """.formatted(script.formatted(rows.replace("\n", "\\n"))));

        for (String command : new String[] {"run rates.yaml --json", "live arbitrage --offline rates.csv --json"}) {
            Shell.Said said = Shell.in(directory).run(command.split(" ", -1));

            JsonNode report = JsonMapper.shared().readTree(said.out());
            assertEquals(1, report.at("/metrics/arbitrage.opportunities/found").asInt(), said.out());
        }
    }
}
