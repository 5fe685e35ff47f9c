package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// A word of one command works in the others. The oracle is the long spelling.
///
/// The help shows no aliases, so the lists in `public-interface` lack them. These tests keep them for later releases.
@Tag("proof")
class SameWordTest {

    @TempDir
    private Path directory;

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }

    private JsonNode json(String command) {
        Shell.Said said = dsim(command + " --json");
        assertTrue(said.out().startsWith("{"), command + ": " + said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private String digest(String command) {
        return json(command).get("digest").asString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            cristian-lab --tries 1;     cristian-lab --set nodes.phone.params.tries=1 --set nodes.laptop.params.tries=1
            --tries 1 cristian-lab;     cristian-lab --tries=1
            cristian-lab --for 100ms;   cristian-lab --until 100ms
            chord-paper-ring --nodes 4 --ids 3,17,40,60;  chord-paper-ring --nodes 4 --set nodes.n.params.ids=[3,17,40,60]
            chord-lab --until 5s --transport udp;         chord-lab --until 5s --set nodes.n.params.transport=datagram
            --lowers-degrees gossip-lab --until 5s;       gossip-lab --until 5s --set nodes.seed.params.lowers-degrees=true
            """)
    void givesTheSameRun(String words, String longWords) {
        JsonNode expected = json("run " + longWords);
        JsonNode actual = json("run " + words);

        assertEquals(expected.get("digest"), actual.get("digest"));
        assertEquals(expected.get("overrides"), actual.get("overrides"));
    }

    @Test
    void aSweepVariesAParameterInAllGroups() {
        String csv = dsim("sweep cristian-lab --tries 1,3 --seeds 1 --csv -").out();

        assertEquals(3, csv.lines().count(), csv);
        assertTrue(csv.contains(digest("run cristian-lab --tries 3 --seed 1")), csv);
        dsim("hunt cristian-lab --tries 7 --seeds 1..2").assertSays(ExitCode.OK);
    }

    @Test
    void aStudyTakesNodesAndWritesOnlyCsvToStandardOutput() throws IOException {
        dsim("measure elections --sizes 4 --csv data.csv");

        assertEquals(
                Files.readString(directory.resolve("data.csv")),
                dsim("measure elections --nodes 4 --csv -").out());
        assertFalse(Files.exists(directory.resolve("-")));
    }

    @Test
    void aLiveCommandTakesUntilAndOut() {
        dsim("serve gcd --port 0 --until 1ms --out gcd.rec").assertSays(ExitCode.OK);

        dsim("replay gcd.rec").assertSays(ExitCode.OK, "identical");
    }

    @Test
    void helpAndListsLeadOn() {
        assertEquals(dsim("live bitcoin --help"), dsim("help live bitcoin"));
        dsim("list election").assertSays(ExitCode.OK, "ring-process-five-starts", "bully-coordinator-collapses");
        dsim("run elections").assertSays(ExitCode.USAGE, "gcd-birthday-election", "bully-coordinator-collapses");
    }

    @Test
    void theLabsNameExistingExercisesAndMetrics() {
        Console console = Shell.in(directory).console();
        for (Lab lab : Labs.ALL) {
            assertTrue(console.algorithms().scenarios().names().containsAll(lab.exercises()), lab.title());
            dsim("explain " + lab.metric()).assertSays(ExitCode.OK, "is a metric");
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "run saved --duplicate 10% --jitter 50ms",
                "run saved --tries 2 --delay 1ms --seeds 1..2",
                "run saved --set loss=1% --set tries=2",
                "replay saved --loss 0% --tries 2",
                "replay saved --at 1s"
            })
    void aSuggestedCommandIsComplete(String guess) {
        dsim("run cristian-lab --out saved");

        String suggestion = dsim(guess)
                .err()
                .lines()
                .filter(line -> line.startsWith("  dsim "))
                .findFirst()
                .orElseThrow();

        Shell.Said said = dsim(suggestion.substring("  dsim ".length()));
        assertTrue(said.exitCode() <= ExitCode.FAILED, suggestion + "\n" + said.err());
    }

    @ParameterizedTest
    @ValueSource(strings = {"run cristian-lab", "measure elections", "serve gcd"})
    void namesAllUnknownOptionsAndSuggestsNoHalfOfACommand(String command) {
        Shell.Said said = dsim(command + " --duplicate 10% --xyzzy=3");

        said.assertSays(ExitCode.USAGE, "'--duplicate', '--xyzzy'");
        assertFalse(said.err().contains("\n  dsim ") || said.err().contains("10%"), said.err());
    }
}
