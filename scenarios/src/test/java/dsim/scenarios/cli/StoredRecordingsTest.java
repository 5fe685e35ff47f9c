package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Since 0.8.0, each release has stored a recording of every `live` and `serve` command.
class StoredRecordingsTest {

    private static final Path RELEASES = Path.of("src/test/resources/releases").toAbsolutePath();

    @TempDir
    private Path directory = Path.of("");

    static List<Path> recordings() throws IOException {
        try (Stream<Path> files = Files.walk(RELEASES)) {
            return files.map(RELEASES::relativize)
                    .filter(file -> file.getNameCount() == 3 && file.getName(1).endsWith("recordings"))
                    .sorted()
                    .toList();
        }
    }

    static Stream<Path> recent() throws IOException {
        return recordings().stream().filter(StoredReleases::isRecent);
    }

    static Stream<Path> older() throws IOException {
        return recordings().stream().filter(recording -> !StoredReleases.isRecent(recording));
    }

    @ParameterizedTest
    @MethodSource("recent")
    void ofRecentReleasesReplayAsIdentical(Path recording) {
        assertIdenticalReplay(recording);
    }

    @Tag("release")
    @ParameterizedTest
    @MethodSource("older")
    void ofOlderReleasesReplayAsIdentical(Path recording) {
        assertIdenticalReplay(recording);
    }

    private void assertIdenticalReplay(Path recording) {
        Shell.in(directory)
                .run("replay", RELEASES.resolve(recording).toString(), "--html", "page.html")
                .assertSays(ExitCode.OK, "identical: ");
    }

    @ParameterizedTest
    @ValueSource(strings = {"live", "serve"})
    void coverEveryCommand(String parent) throws IOException {
        List<String> stored =
                recordings().stream().map(file -> file.getFileName().toString()).toList();
        List<String> needed = Pattern.compile("(?m)^  ([a-z][a-z-]+)  ")
                .matcher(Shell.in(directory).run(parent, "--help").out())
                .results()
                .map(command -> parent + "-" + command.group(1) + ".rec")
                .toList();

        assertFalse(needed.isEmpty());
        assertEquals(
                List.of(),
                needed.stream().filter(name -> !stored.contains(name)).toList());
    }

    @Test
    void showTheValueOfAChordKeyOnce() {
        String recording = "0.17.0/recordings/live-chord-get.rec";
        String value = report(recording).at("/value/value").asString();

        String text = Shell.in(directory)
                .run("replay", RELEASES.resolve(recording).toString(), "--brief")
                .out();

        assertEquals(
                1,
                Pattern.compile("\\b" + value + "\\b").matcher(text).results().count(),
                text);
        assertEquals(value, report(recording).at("/chordRequests/0/result").asString());
    }

    @Test
    void keepTheNextBlockInJson() {
        String json = Shell.in(directory)
                .run(
                        "replay",
                        RELEASES.resolve("0.9.0/recordings/live-bitcoin.rec").toString(),
                        "--json")
                .out();

        assertEquals(
                64,
                JsonMapper.shared()
                        .readTree(json)
                        .at("/next-block/hash")
                        .asString()
                        .length());
    }

    /// The user has given the clocks 15:00, 14:50 and 15:25, whose average is 15:05. The delays of the real sockets add
    /// a fraction of a second.
    @Test
    void keepTheClocksThatTheUserHasGiven() {
        JsonNode round = report("0.17.0/recordings/live-run-clock.rec").path("round");

        assertEquals(3, round.size());
        assertEquals(5 * 60, correction(round, "master"), 1);
        assertEquals(15 * 60, correction(round, "kmc"), 1);
        assertEquals(-20 * 60, correction(round, "mit"), 1);
    }

    /// The server was 40 s ahead. The first round has corrected the client, so the later rounds find no offset.
    @Test
    void keepTheOffsetOfTheFirstRound() {
        JsonNode report = report("0.19.0/recordings/live-cristian-every.rec");

        assertEquals(40, report.findValue("offset").asDouble(), 0.1);
    }

    /// Both runs were ended before the request that starts their election.
    @ParameterizedTest
    @CsvSource({"live-run-too-short.rec, too short", "live-run-idle-starter.rec, --starter 2"})
    void keepTheReasonWhyAShortRunHasFailed(String name, String reason) {
        JsonNode report = report("0.17.0/recordings/" + name);

        assertEquals("fail", report.path("verdict").asString());
        assertTrue(
                report.path("answer").toString().contains(reason),
                report.path("answer").toString());
    }

    /// The user has asked for transaction 1 of a block that contains only its coinbase.
    @Test
    void keepABlockThatLacksTheChosenTransaction() {
        JsonNode report = report("0.17.0/recordings/live-bitcoin-missing-transaction.rec");

        assertEquals("vacuous", report.path("verdict").asString());
        assertEquals(3, report.path("height").asInt());
        assertEquals(1, report.path("transactions").size());
        assertTrue(report.path("tampering").isEmpty());
    }

    private JsonNode report(String recording) {
        Shell.Said said =
                Shell.in(directory).run("replay", RELEASES.resolve(recording).toString(), "--json");
        said.assertSays(ExitCode.OK, "identical: ");
        return JsonMapper.shared().readTree(said.out());
    }

    private static double correction(JsonNode round, String clock) {
        return round.valueStream()
                .filter(row -> row.path("clock").asString().equals(clock))
                .findFirst()
                .orElseThrow()
                .required("correction")
                .asDouble();
    }

    /// In these recordings, four keys with the same identifier have overwritten each other.
    @ParameterizedTest
    @ValueSource(strings = {"0.8.0", "0.9.0"})
    void replayEvenIfChordHadLostValues(String release) {
        Shell.in(directory)
                .run(
                        "replay",
                        RELEASES.resolve(release + "/files/chord-colliding-keys.rec")
                                .toString())
                .assertSays(ExitCode.OK, "identical: ");
    }
}
