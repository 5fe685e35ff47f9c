package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import tools.jackson.databind.json.JsonMapper;

/// What the user types is neither replaced nor dropped in silence.
class TypedInputsTest {

    private static final Path RELEASES = Path.of("src/test/resources/releases").toAbsolutePath();

    @TempDir
    private Path directory;

    private Shell.Said dsim(String line) {
        return Shell.in(directory).run(line.split(" "));
    }

    private JsonNode json(String line) {
        Shell.Said said = dsim(line + " --json");
        assertNotEquals(2, said.exitCode(), said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    private String answer(String line) {
        return json(line).required("answer").toString();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ring --starter 2 --crash p2@500ms | 1
        ring --ids 3,32,5 --starter 32 --crash 32@500ms | 1
        bully-coordinator-collapses --starter 10 | 1
        chord --ids 16,32,45,80 --starter 80 --key 42 --crash 80@60s --until 110s | 1
        ring --crash p5@500ms | 0
        ring --starter 2 --crash p2@200ms+300ms | 0
        """)
    void onlyTheDefaultStarterIsReplaced(String arguments, int refusedRequests) {
        assertEquals(
                refusedRequests,
                json("run " + arguments).at("/metrics/requests.refused").asInt(-1));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chord --ids 10,234,100,50 --until 70s --crash 234@60s | chord --ids 10,234,100,50 --until 70s --crash n2@60s
        ring --ids 3,32,5 --partition 3,5@500ms | ring --ids 3,32,5 --partition p3,p5@500ms
        ring --crash 8@500ms | ring --crash p8@500ms
        """)
    void anIdentifierNamesItsNode(String byIdentifier, String byName) {
        assertEquals(
                json("run " + byName).required("digest"),
                json("run " + byIdentifier).required("digest"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run chord --ids 10,234,100,50 | --crash 2@60s
        run chord | --crash 2@60s
        run berkeley --clock 3:00,3:25,2:50 | --latency 10ms,20ms,30ms
        """)
    void aRefusalBeginsWithTheOptionToChange(String command, String option) {
        Shell.Said said = dsim(command + " " + option);

        assertEquals(2, said.exitCode());
        assertTrue(said.err().startsWith("dsim: " + option), said.err());
    }

    @ParameterizedTest
    @CsvSource({"'chord --ids 10,234,100 --until 20s', 234, n2", "'ring --ids 3,32,5', 32, p32", "ring, 2, p2"})
    void anIdentifierSelectsTheStoryOfItsNode(String lab, String identifier, String name) {
        dsim("run " + lab + " --out saved");
        Shell.Said byName = dsim("replay saved --brief --node " + name);

        assertEquals(0, byName.exitCode(), byName.err());
        assertEquals(byName, dsim("replay saved --brief --node " + identifier));
        assertEquals(2, dsim("replay saved --node 77").exitCode());
    }

    @Test
    void aNoteNamesOnlyTheClocksThatExist() {
        String note = dsim("run berkeley --clock 3:00,3:25,2:50 --every 10s").err();

        assertTrue(note.contains("mit"), note);
        assertFalse(note.contains("sols"), note);
    }

    @ParameterizedTest
    @CsvSource({
        "bully-coordinator-collapses, --starter, --value",
        "chord-paper-ring, --key, --value",
        "berkeley-three-clocks, --clock, --starter"
    })
    void theHelpOfAnExerciseListsTheInputsThatItAccepts(String exercise, String accepted, String other) {
        String help = dsim("run " + exercise + " --help --brief").out();

        assertTrue(help.contains(accepted), help);
        assertFalse(help.contains(other), help);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        sweep bully-coordinator-collapses --seeds 1..1 --until 500ms | crash p10
        sweep ring --seeds 1..1 --starter 2 --until 500ms | --starter 2
        sweep bitcoin --seeds 1..1 --su-id 4100005 --height 7 | --height 7 has no effect
        run gossip --until 20s | crash peer3
        run ring --crash p2@5s --until 3s | crash p2
        run bitcoin --su-id 4100005 --height 7 | --height 7 has no effect
        run ring --starter 2,5 --crash p2@500ms | p2 is down
        run ring --starter 2 --set nodes.p2.start=5s | p2 is down
        run ring --set workload[0].node=p2 --crash p2@500ms | p1 gets the request instead
        run bully-leader-crash --set workload=[{"at":"12s","do":"elect","node":"p1"}] --set workload[0].node=p7 | p7 is down
        run bully-coordinator-collapses --starter 10 | p10 is down
        live run ring --starter 2 --crash p2@200ms --for 1500ms | p2 is down
        """)
    @Tag("proof")
    void theAnswerNamesWhatHadNoEffect(String command, String named) {
        String answer = answer(command);

        assertTrue(answer.contains(named), answer);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"--starter 2 --crash p2@200ms+300ms", "--starter 2 --crash p2@3s", "--crash p5@500ms --until 2s"
            })
    void theAnswerIsSilentAboutInputsThatTookEffect(String options) {
        String answer = answer("run ring " + options);

        assertFalse(answer.contains("is down") || answer.contains("leaves out the"), answer);
    }

    @Test
    void theReplayOfALiveRunRepeatsWhatHadNoEffect() {
        String live = answer("live run ring --starter 2 --for 100ms --record run.rec");

        assertTrue(live.contains("--starter 2"), live);
        assertTrue(answer("replay run.rec").contains("--starter 2"));
    }

    @Test
    void aChangedOldRecordOffersTheCorrectedRun() throws IOException {
        Path saved = Files.createDirectory(directory.resolve("saved"));
        Files.copy(RELEASES.resolve("0.10.0/files/cristian-lab/run.json"), saved.resolve("run.json"));
        JsonNode old = json("run saved --latency 100ms");
        String offered = old.at("/next/0").asString();
        JsonNode corrected = json(offered.substring(offered.indexOf("run ")));

        // Equal delays in both directions leave no error, unless the handshake's 200 ms count as a part of the round
        // trip.
        assertEquals(100, old.at("/metrics/clock.error/value").asDouble(), 1);
        assertEquals(0, corrected.at("/metrics/clock.error/value").asDouble(-1), 1);
        assertTrue(old.required("answer").toString().contains("old behaviour"));
        assertFalse(corrected.required("answer").toString().contains("old behaviour"));
    }

    @Test
    void aLookupAtTheSuccessorSaysThatItsOnlyHopIsNotCounted() {
        assertTrue(answer("run chord --bits 5 --ids 1,4,9,20 --starter 1 --key 3")
                .contains("hops, not counting the last hop"));
    }

    @Test
    void aChangedCurrentRecordHasNoOldBehaviour() {
        json("run cristian --out saved");

        assertFalse(answer("run saved --latency 100ms").contains("old behaviour"));
    }
}
