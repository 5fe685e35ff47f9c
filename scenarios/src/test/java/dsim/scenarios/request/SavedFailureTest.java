package dsim.scenarios.request;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.ObjectMapper;

/// Looking into a saved run. In this seed, a lost probe causes a failure. The oracle is the event log.
class SavedFailureTest {

    private static final String FAILING = "run bully-leader-crash --seed 10152 --out saved --log json";

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    @Test
    void aHuntBeginsWithTheSeedOfTheRecord() {
        dsim().run(FAILING).assertSays(ExitCode.FAILED);

        dsim().run("hunt saved --no-shrink").assertSays(ExitCode.FAILED);
        assertTrue(Files.exists(directory.resolve("hunt-bully-leader-crash-10152.yaml")));
        dsim().run("hunt saved --seeds 1..2").assertSays(ExitCode.OK);
    }

    @Test
    void aStoryTellsEachLossOfItsNode() throws IOException {
        dsim().run(FAILING);
        long lost = Files.readAllLines(directory.resolve("saved/events.jsonl")).stream()
                .map(new ObjectMapper()::readTree)
                .filter(event -> event.path("reason").asString("").equals("loss"))
                .filter(event -> List.of(
                                event.get("node").asString(), event.get("peer").asString())
                        .contains("p6"))
                .count();

        String story = dsim().run("replay saved --node p6 --brief").out();

        assertTrue(lost > 2);
        assertEquals(lost, story.lines().filter(line -> line.contains("(loss)")).count());
        assertTrue(story.substring(story.indexOf("further routine")).lines().count() < 16, story);
    }

    @Test
    void theNextCommandsShowTheFailure() {
        dsim().run(FAILING);

        List<String> next = dsim().run("replay saved --brief")
                .out()
                .lines()
                .filter(line -> line.contains("dsim replay"))
                .map(line -> line.substring(line.indexOf("replay")))
                .toList();

        assertEquals(2, next.size());
        assertFalse(dsim().json(next.get(0)).required("failed").isEmpty());
        dsim().run(next.get(1)).assertSays(ExitCode.OK, "receives");
    }

    @Test
    void theDetailsOfAMomentListEveryNode() {
        dsim().run("run bully-leader-crash --nodes 16 --until 2s --out saved");

        assertEquals(
                16,
                dsim().run("replay saved --until 1s --details")
                        .out()
                        .lines()
                        .filter(line -> line.matches(" +p[0-9]+ +running.*"))
                        .count());
    }

    @Test
    void aDiffNamesBothRunsTheirSpansAndTheirSettings() {
        dsim().run("run bully-leader-crash --out calm");
        dsim().run("run calm --crash p1@44s --out rough");

        dsim().run("diff calm rough --brief")
                .assertSays(
                        ExitCode.DIVERGED, "(calm); B:", "(rough)", "45.000 s and 89.000 s", "faults[2]", "stop.at");
    }

    /// Release 0.12.0 waited in vain for the restarted seeds to remove a peer that they no longer listed.
    @Test
    void aRunThatHasWaitedForACorrectedCheckKeepsItsEvents() throws IOException {
        Path record =
                Files.copy(Path.of("src/test/resources/restarted-seeds-of-0.12.0.json"), directory.resolve("run.json"));

        dsim().run("replay run.json")
                .assertSays(
                        ExitCode.OK,
                        new ObjectMapper().readTree(record).get("digest").asString());
    }

    @Test
    void aSweepThatVariesTheEndOfACutRunOffersItsOwnRuns() {
        dsim().run("run bully-leader-crash --until 2s --out cut");
        String sweep = "sweep cut --seeds 10152..10152 --vary stop.at=45s";

        String again = dsim().run(sweep)
                .out()
                .lines()
                .filter(line -> line.contains("dsim run cut"))
                .map(line -> line.substring(line.indexOf("run cut")))
                .findFirst()
                .orElseThrow();

        assertEquals(
                45_000_000_000L, dsim().json(again).required("virtualNanos").asLong());
        assertFalse(dsim().json(sweep).path("overrides").has("stop.at"));
        assertEquals(
                "2s",
                dsim().json("sweep cut --seeds 1")
                        .requiredAt("/overrides/stop.at")
                        .asString());
    }
}
