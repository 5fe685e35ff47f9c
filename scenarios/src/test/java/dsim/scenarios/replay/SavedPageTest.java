package dsim.scenarios.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Ticker;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.PythonLab;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.yaml.ResourceLoader;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// The page of a simulated run is a saved run. The oracle is the folder of the same run.
class SavedPageTest {

    private static final String RUN = "run ring --ids 5,9,3 --seed 7";
    private static final Pattern RECORD = Pattern.compile("<meta name=\"dsim-record\" content=\"([^\"]*)\">");

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    /// Saves a run as `folder` and as `page.html`, and returns its digest.
    private String save() {
        return dsim().digest(RUN + " --out folder --html page.html");
    }

    private String read(String file) throws IOException {
        return Files.readString(directory.resolve(file));
    }

    private void write(String file, String text) throws IOException {
        Files.writeString(directory.resolve(file), text);
    }

    private MatchResult recordIn(String page) throws IOException {
        return RECORD.matcher(read(page)).results().findFirst().orElseThrow();
    }

    /// Writes a copy of `page.html` with another record.
    private void writeWithRecord(String page, String record) throws IOException {
        String content = Base64.getEncoder().encodeToString(record.getBytes(StandardCharsets.UTF_8));
        write(page, read("page.html").replace(recordIn("page.html").group(1), content));
    }

    private void assertLaw(String exercise, String name) {
        String page = name + ".html";
        String digest = dsim().digest("run " + exercise + " --out " + name + " --html " + page);

        assertEquals(digest, dsim().digest("replay " + page), exercise);
        assertEquals(
                dsim().digest("run " + name + " --seed 8 --loss 2%"),
                dsim().digest("run " + page + " --seed 8 --loss 2%"),
                exercise);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ring", "berkeley --clock 3:00,3:25,2:50", "ring --ids 5,9,3 --until 3s"})
    @Tag("proof")
    void givesTheRunsOfItsFolder(String exercise) {
        assertLaw(exercise, "saved");
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(method = @MethodSource("dsim.scenarios.testkit.LabScenarios#all"))
    void givesTheRunsOfItsFolderInEachLab(String scenario) throws IOException {
        Lab lab = Labs.withScenario(scenario).orElseThrow();
        write("prices.csv", "0,USD,EUR,0.9\n0,EUR,GBP,0.9\n0,GBP,USD,1.3\n");
        Input input = lab.inputs().getFirst();

        assertLaw(scenario, "plain");
        assertLaw(scenario + " " + input.usage(), "typed");
    }

    @Test
    void containsTheRunJsonInBase64() throws IOException {
        save();

        byte[] record = Base64.getDecoder().decode(recordIn("page.html").group(1));

        assertEquals(read("folder/run.json"), new String(record, StandardCharsets.UTF_8));
    }

    @Test
    void isWrittenAgainWithTheSameBytes() throws IOException {
        save();
        String first = read("page.html");
        dsim().run("run ring --html page.html").assertSays(ExitCode.OK);
        assertNotEquals(first, read("page.html"));

        Shell.in(directory)
                .with(Ticker.systemTicker())
                .run((RUN + " --html page.html").split(" ", -1))
                .assertSays(ExitCode.OK);

        assertEquals(first, read("page.html"));
    }

    @Test
    void showsItsReplayAboveTheCommandOfTheRun() throws IOException {
        Files.createDirectory(directory.resolve("pages"));

        dsim().json("run ring --seed 7 --html pages/ada.html");

        assertTrue(read("pages/ada.html").contains("dsim replay ada.html\ndsim run ring --seed 7<"));
        assertFalse(read("pages/ada.json").contains("ada.html"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"replay folder", "replay page.html", "replay page.html --until 1s"})
    void isAlsoWrittenByAReplay(String replay) throws IOException {
        save();

        dsim().run(replay + " --html again.html").assertSays(ExitCode.OK);

        assertEquals(recordIn("page.html").group(), recordIn("again.html").group());
    }

    @ParameterizedTest
    @ValueSource(strings = {"export % --format scenario", "export % --format mermaid"})
    void isExportedLikeItsFolder(String command) {
        save();

        Shell.Said said = dsim().run(command.replace("%", "page.html"));

        said.assertSays(ExitCode.OK);
        assertEquals(dsim().run(command.replace("%", "folder")).out(), said.out());
    }

    @Test
    void replaysAfterOtherProgramsHaveSavedIt() throws IOException {
        String digest = save();
        String page = read("page.html");
        write("windows", "\ufeff" + page.replace("\n", "\r\n"));
        write("browser.htm", page.replace("\n<html", "\n<!-- saved from url=(0014)about:internet -->\n<html"));
        write("formatted.html", page.replace("DOCTYPE", "doctype").replace("\" content=", "\"\n    content="));
        Files.writeString(directory.resolve("wide.html"), page, StandardCharsets.UTF_16);

        for (String file : List.of("windows", "browser.htm", "formatted.html", "wide.html")) {
            assertEquals(digest, dsim().digest("replay " + file), file);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"replay pipe", "run pipe", "replay pipe --against ring"})
    @Tag("proof")
    void isReadFromAPipe(String command) throws IOException {
        dsim().json("run ring --html page.html");
        write("page.html", read("page.html") + " ".repeat(ResourceLoader.MOST_BYTES)); // larger than any scenario
        write("events.jsonl", "{}\n");
        new ProcessBuilder("sh", "-c", "mkfifo pipe; echo; exec >/dev/null; cat page.html >pipe")
                .directory(directory.toFile())
                .start()
                .getInputStream()
                .readAllBytes();

        dsim().run(command).assertSays(ExitCode.OK);
    }

    @Test
    void ignoresAnEventLogBesideIt() throws IOException {
        dsim().json("run ring --out other --log json");
        String digest = dsim().digest(RUN + " --html other/page.html");
        write("other/events.jsonl", "{}\n");

        assertEquals(digest, dsim().digest("replay other/page.html"));
        dsim().run("replay other").assertSays(ExitCode.USAGE, "events.jsonl");
    }

    @Test
    void isVerifiedAgainstAnAssignment() {
        dsim().json("run ring --seed 1 --html ada.html");
        dsim().json("run ring --seed 2 --loss 1% --html bob.html");
        dsim().json("sweep ring --seeds 3..3 --html eve.html");

        JsonNode records =
                dsim().json("replay --against ring ada.html bob.html eve.html").required("records");

        assertEquals(List.of("true", "false", "false"), records.findValuesAsString("isAccepted"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run page.html --seed 8 --html page.html",
                "replay page.html --html ./page.html",
                "replay --against ring page.html --csv page.html",
                "export page.html --format scenario --out page.html"
            })
    void isNotReplacedByTheCommandThatReadsIt(String command) throws IOException {
        save();
        String before = read("page.html");

        dsim().run(command).assertSays(ExitCode.USAGE, "input");

        assertEquals(before, read("page.html"));
    }

    @Test
    void isRefusedWithAnEditedOrDamagedRecord() throws IOException {
        save();
        String page = read("page.html");
        int middle = recordIn("page.html").start(1) + 400;
        writeWithRecord("edited.html", read("folder/run.json").replace("\"pass\"", "\"fail\""));
        write("damaged.html", page.substring(0, middle) + "!" + page.substring(middle));
        write("cut.html", page.substring(0, middle));

        for (String command : List.of("replay", "run")) {
            dsim().run(command + " edited.html").assertSays(ExitCode.USAGE, "modified");
            dsim().run(command + " damaged.html").assertSays(ExitCode.USAGE, "modified");
            dsim().run(command + " cut.html").assertSays(ExitCode.USAGE, "cut.html");
        }
    }

    @Test
    void ofALaterReleaseAsksForAnUpgrade() throws IOException {
        save();

        writeWithRecord("later.html", read("folder/run.json").replaceFirst("\"format\": \\d+", "\"format\": 99"));

        dsim().run("replay later.html").assertSays(ExitCode.USAGE, "format 99", "upgrade");
    }

    @ParameterizedTest
    @ValueSource(strings = {"replay", "run", "sweep", "check", "export --format scenario", "measure alpha"})
    void isRefusedWithoutARecord(String command) throws IOException {
        write("other.html", "<!DOCTYPE html>\n<title>A report</title>\n");

        dsim().run(command + " other.html").assertSays(ExitCode.USAGE, "contains no record");
    }

    @ParameterizedTest
    @ValueSource(strings = {"run own.yaml", "run own.yaml --set nodes.p="})
    void containsNoRecordOfPrograms(String run) throws IOException {
        PythonLab.assumePython();
        write("node.py", "print('hello')\n");
        write("own.yaml", "stop: {at: 1s}\nnodes: {p: {python: node.py}, q: {run: bully, count: 2}}\n");

        dsim().json(run + " --out folder --html page.html");
        dsim().json("replay folder --run-programs --html again.html");

        for (String page : List.of("page.html", "again.html")) {
            assertFalse(read(page).contains("dsim-record"), page);
            assertFalse(read(page).contains("replay " + page), page);
            assertEquals(List.of("programs"), reasonsToRefuse(page));
        }
    }

    @Test
    void ofALiveRunIsRefusedForThatReasonAlone() {
        dsim().run("serve clock --listen 127.0.0.1:0 --for 1ms --record run.rec --html live.html")
                .assertSays(ExitCode.OK);
        dsim().run("replay run.rec --html again.html").assertSays(ExitCode.OK);

        assertEquals(List.of("--record"), reasonsToRefuse("live.html"));
        assertEquals(List.of("--record"), reasonsToRefuse("again.html"));
    }

    @Test
    void ofALiveScenarioIsRefusedForThatReasonAlone() throws IOException {
        write("quiet.yaml", "stop: {at: 1ms}\nnodes: {p: {run: bully, count: 2}}\n");
        dsim().run("live run quiet.yaml --html page.html");

        assertEquals(List.of("--record"), reasonsToRefuse("page.html"));
    }

    /// `--record` would be wrong advice, because `--offline` refuses it.
    @Test
    void ofAnOfflineRunIsRefusedForThatReasonAlone() throws IOException {
        write("quotes.csv", "pair,price\nEURUSD,1.1\nGBPUSD,1.25\nEURGBP,0.9\n");
        dsim().run("live arbitrage --offline quotes.csv --html page.html").assertSays(ExitCode.OK);

        assertEquals(List.of("--offline"), reasonsToRefuse("page.html"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"sweep ring --seeds 2", "hunt bully-leader-crash --seeds 2", "measure elections --sizes 4"})
    void ofManyRunsIsRefusedForThatReasonAlone(String command) {
        dsim().run(command + " --html page.html").assertSays(ExitCode.OK);

        assertEquals(List.of("single"), reasonsToRefuse("page.html"));
    }

    @Test
    void thatStatesNoKnownReasonIsRefusedWithoutAGuess() throws IOException {
        write("other.html", "<!DOCTYPE html>\n<title>A report</title>\n");
        write("later.html", "<!DOCTYPE html>\n<meta name=\"dsim-no-record\" content=\"FUTURE\">\n");

        assertEquals(List.of(), reasonsToRefuse("other.html"));
        assertEquals(List.of(), reasonsToRefuse("later.html"));
    }

    /// The key word of each reason that the refusal of a page names, and each release that it names.
    private List<String> reasonsToRefuse(String page) {
        Shell.Said said = dsim().run("replay " + page);
        said.assertSays(ExitCode.USAGE, "contains no record");
        return Pattern.compile("programs|--record|--offline|single|\\d+\\.\\d+\\.\\d+")
                .matcher(said.err())
                .results()
                .map(MatchResult::group)
                .distinct()
                .toList();
    }
}
