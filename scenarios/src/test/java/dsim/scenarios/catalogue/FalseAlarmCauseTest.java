package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The answer names the planted fault's message as the cause of a false alarm.
class FalseAlarmCauseTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            loss: {from: p1, to: p3, p: 100%}    | p1's Probe to p3 was lost
            loss: {from: p3, to: p1, p: 100%}    | p3's ProbeAnswer to p1 was lost
            slow: {from: p1, to: p3, by: 2s}     | p1's Probe to p3 came too late
            slow: {from: p3, to: p1, by: 2s}     | p3's ProbeAnswer to p1 came too late
            slow: {from: p3, to: p1, by: 1h}     | ""
            """)
    void nameTheMissedMessage(String fault, String cause) throws IOException {
        Files.writeString(directory.resolve("alarm.yaml"), """
                stop: {at: 12s}
                network: {latency: 10ms}
                nodes:
                  p: {run: bully, count: 3, params: {answer-within: 1.5s, probe-every: 1s}}
                faults:
                  - {at: 4.5s, for: 1s, FAULT}
                """.replace("FAULT", fault));

        Shell.Said said = Shell.in(directory).with("COLUMNS", "500").run("run", "alarm.yaml", "--brief");

        assertEquals(
                cause,
                Pattern.compile("p1 starts an election although the leader p3 is still running(?:, because )?([^.]*)")
                        .matcher(said.out())
                        .results()
                        .map(match -> match.group(1))
                        .findFirst()
                        .orElse(said.toString()));
    }
}
