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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// What the receiver of a record gets. The oracle is the command `run` of the sender.
class SharedRecordTest {

    private static final String FAILING = "run ring-process-five-starts --set network.loss=60% --seed 3";

    @TempDir
    private Path directory;

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }

    private JsonNode json(String command) {
        return new ObjectMapper().readTree(dsim(command + " --json").out());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--brief", "--details", "--brief --narrate"})
    void showsWhatTheRunHasShown(String form) {
        Shell.Said run = dsim("run bully-leader-crash --out saved " + form);

        List<String> replay = story(dsim("replay saved " + form));

        assertTrue(replay.getFirst().startsWith("identical: "), replay.getFirst());
        assertEquals(story(run), replay.subList(1, replay.size()));
    }

    private static List<String> story(Shell.Said said) {
        return said.out()
                .lines()
                .filter(line -> !line.matches(" {2}(PASS|FAIL|next|record|run time| +dsim replay) .*"))
                .toList();
    }

    @Test
    void showsTheFailureOfAChangedRunAndSucceeds() {
        Shell.Said run = dsim(FAILING + " --out saved --brief");

        Shell.Said replay = dsim("replay saved --brief");

        run.assertSays(ExitCode.FAILED, "network.loss=60%");
        replay.assertSays(ExitCode.OK, "FAIL the recorded run");
        assertEquals(story(run), story(replay).stream().skip(1).toList());
        assertEquals(json(FAILING).get("setAside"), json("replay saved").get("setAside"));
    }

    @Test
    void keepsTheQuestionOfAChangedRunOnlyInJson() throws IOException {
        String question =
                json(FAILING + " --out saved").get("question").asString().substring(0, 25);

        for (String command : List.of(FAILING, "replay saved")) {
            String text = dsim(command + " --html page.html").out();
            for (String form : List.of(text, Files.readString(directory.resolve("page.html")))) {
                assertFalse(form.contains(question), command);
                assertTrue(form.contains("network.loss=60%"), command);
            }
        }
        dsim("run ring-process-five-starts --seed 3 --brief").assertSays(ExitCode.OK, question);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "bully-leader-crash --set nodes.p.count=4",
                "bully-leader-crash --until 9s",
                "bully-bug-no-repeat"
            })
    void exportsAScenarioThatGivesTheSameRunsForAnySeed(String scenario) {
        JsonNode recorded = json("run " + scenario + " --seed 5 --out saved");

        dsim("export saved --format scenario --out mine.yaml").assertSays(ExitCode.OK);

        assertEquals(recorded.get("digest"), json("run mine.yaml").get("digest"));
        assertEquals(
                json("run " + scenario + " --seed 6").get("digest"),
                json("run mine.yaml --seed 6").get("digest"));
    }

    @Test
    void namesTheEndOfARunThatStoppedAmongRandomFaults() {
        JsonNode recorded = json("run bully-bug-no-repeat --until 9s --out saved");

        dsim("export saved --format scenario --out mine.yaml").assertSays(ExitCode.OK, "--until 9s");

        assertEquals(recorded.get("digest"), json("run mine.yaml --until 9s").get("digest"));
    }

    @Test
    void keepsTheQuestionOfARecordThatDoesNotListItsChanges() throws IOException {
        Files.copy(
                Path.of("src/test/resources/releases/0.8.0/files/storm-beside-plan/run.json"),
                directory.resolve("old.json"));
        String question = "The leader of seven nodes crashes";

        dsim("replay old.json --details --html page.html").assertSays(ExitCode.OK, question);
        assertTrue(Files.readString(directory.resolve("page.html")).contains(question));
        dsim("export old.json --format scenario").assertSays(ExitCode.OK, question);
    }

    @Test
    void showsTheChangesOfAScenarioWithoutAQuestion() throws IOException {
        Files.writeString(directory.resolve("ring.yaml"), "stop: {at: 1s}\nnodes: {p: {run: ring, count: 3}}\n");

        dsim("run ring.yaml --set nodes.p.run=bully --out saved --brief").assertSays(ExitCode.OK, "nodes.p.run=bully");
        dsim("replay saved --brief").assertSays(ExitCode.OK, "nodes.p.run=bully");
    }

    @Test
    void refusesToExportAModifiedRecord() throws IOException {
        dsim(FAILING + " --out saved");
        Path record = directory.resolve("saved/run.json");
        Files.writeString(record, Files.readString(record).replace("60%", "61%"));

        dsim("export saved --format scenario").assertSays(ExitCode.USAGE, "modified");
    }

    @Test
    void narratesARecordingAsTheLiveCommandHas() {
        List<String> live =
                events(dsim("live run bully-leader-crash --as-planned=false --for 300ms --record live.rec --brief"));

        assertFalse(live.isEmpty());
        assertEquals(live, events(dsim("replay live.rec --brief --narrate")));
    }

    private static List<String> events(Shell.Said said) {
        return said.out()
                .lines()
                .filter(line -> line.matches(" +[0-9.]+ s {2}\\S.*"))
                .toList();
    }
}
