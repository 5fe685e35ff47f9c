package dsim.scenarios.live;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The law of `live cristian`: the reported offset is within the reported bound of the real offset. Both programs read
/// this machine's clock, so the real offset is the server's `--offset`.
class CristianOffsetLawIT {

    @TempDir
    private Path directory = Path.of("");

    @Test
    void holdsForASampleWhoseCsvFileAndReplayHaveTheSameNumbers() throws IOException {
        JsonNode clock = assertLaw("text", 120, "--tries 1 --every 10ms", 5);
        Shell.in(directory).run("replay", "run.rec", "--csv", "replay.csv").assertSays(ExitCode.OK);

        Map<String, Double> numbers = new HashMap<>();
        clock.properties().stream()
                .filter(field -> field.getValue().isNumber())
                .forEach(field ->
                        numbers.put("result." + field.getKey(), field.getValue().asDouble()));
        assertEquals(6, numbers.size());
        assertEquals(numbers, results("live.csv"));
        assertEquals(numbers, results("replay.csv"));
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource({
        "text, 3, --tries 8, 1",
        "text, -3, --tries 1, 1",
        "text, 18000, --tries 1, 1",
        "text, -18000, --tries 8, 1",
        "text, 3, --tries 1 --every 10ms, 20",
        "text, -120, --tries 3 --every 10ms, 20",
        "text, 18000, --tries 3 --every 10ms, 20",
        "text, -18000, --tries 1 --every 10ms, 20",
        "ntp, 3, --tries 1, 1",
        "ntp, -3, --tries 2, 1",
        "ntp, 18000, --tries 1, 1",
        "ntp, -18000, --tries 1, 1",
        "ntp, 3, --tries 1 --every 15s, 2",
        "ntp, -18000, --tries 1 --every 15s, 2"
    })
    void holds(String dialect, int offsetSeconds, String options, int rounds) {
        assertLaw(dialect, offsetSeconds, options, rounds);
    }

    /// The server's text looks the same whether its clock or its time zone is ahead.
    @ParameterizedTest
    @CsvSource({"text, 330min, 5", "text, -345min, 5", "text, 1h, 5", "text, 70min, 0", "text, 48h, 0", "epoch, 1h, 0"})
    void givesNoOffsetThatATimeZoneWouldExplain(String dialect, String offset, int exitCode) {
        Shell shell = Shell.in(directory);
        try (Running server =
                shell.start("serve", "clock", "--port", "0", "--dialect", dialect, "--offset=" + offset)) {
            String line =
                    "live cristian 127.0.0.1:" + server.port() + " --answer-within 5min --json --dialect " + dialect;

            Shell.Said said = shell.run(line.split(" "));

            assertEquals(exitCode, said.exitCode(), said.out());
            JsonNode clock = new ObjectMapper().readTree(said.out()).required("clock");
            assertEquals(exitCode == ExitCode.OK, clock.has("offset"), said.out());
            assertEquals(exitCode == ExitCode.OK, clock.has("totalCorrection"), said.out());
        }
    }

    @Test
    void theTableOfALiveRunShowsTheClientsBound() throws IOException {
        Files.writeString(directory.resolve("lab.yaml"), """
            stop: {at: 10min}
            nodes: {server: {run: time-server, params: {dialect: text}}, phone: {run: cristian, params: {dialect: text, answer-within: 5min}}}
            """);

        String report = Shell.in(directory)
                .with("COLUMNS", "200")
                .runUntil("corrects its clock", "live", "run", "lab.yaml")
                .out();

        Matcher narrated = Pattern.compile("± ([0-9.]+) s").matcher(report);
        Matcher shown =
                Pattern.compile("(?m)^ +phone +\\d\\d:.*± ([0-9.]+) (m?)s").matcher(report);
        assertTrue(narrated.find() && shown.find(), report);
        double unit = shown.group(2).isEmpty() ? 1 : 1e-3;
        assertEquals(
                Double.parseDouble(narrated.group(1)), Double.parseDouble(shown.group(1)) * unit, 2e-3 * unit, report);
    }

    private JsonNode assertLaw(String dialect, int offsetSeconds, String options, int rounds) {
        String serve = "serve clock --port 0 --zone UTC --dialect " + dialect + " --offset " + offsetSeconds + "s";
        try (Running server = Shell.in(directory).start(serve.split(" "))) {
            String line = "live cristian 127.0.0.1:" + server.port() + " --dialect " + dialect
                    + " --zone UTC --answer-within 5min --record run.rec --csv live.csv --json " + options;
            Shell.Said said = rounds == 1 ? Shell.in(directory).run(line.split(" ")) : runRounds(line, rounds);

            JsonNode clock = new ObjectMapper().readTree(said.out()).required("clock");
            assertEquals(
                    offsetSeconds,
                    clock.required("offset").asDouble(),
                    clock.required("bound").asDouble(),
                    said.out());
            return clock;
        }
    }

    private Shell.Said runRounds(String line, int rounds) {
        try (Running client = Shell.in(directory).start(line.split(" "))) {
            return client.records(directory.resolve("run.rec"), "(?s)\\A(?>.*?Corrected){" + rounds + "}")
                    .stop();
        }
    }

    private Map<String, Double> results(String file) throws IOException {
        Map<String, Double> results = new HashMap<>();
        Files.readAllLines(directory.resolve(file)).stream()
                .filter(row -> row.startsWith("result."))
                .map(row -> row.split(",", -1))
                .forEach(cells -> results.put(cells[0], Double.valueOf(cells[2])));
        return results;
    }
}
