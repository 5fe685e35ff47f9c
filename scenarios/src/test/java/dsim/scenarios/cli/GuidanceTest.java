package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.Spellings;
import dsim.scenarios.testkit.Shell;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// The hints and remarks that guide a user who experiments with faults and saved runs.
class GuidanceTest {

    @TempDir
    private Path directory;

    private Shell.Said dsim(String command) {
        return Shell.in(directory).run(command.split(" ", -1));
    }

    private JsonNode json(String command) {
        return new ObjectMapper().readTree(dsim(command + " --json").out());
    }

    private String answer(String command) {
        return json(command).get("answer").toString();
    }

    @ParameterizedTest
    @CsvSource({
        "replay saved --node p3 --from 2s, --until TIME",
        "replay saved --follow p3, --node",
        "run bully-leader-crash --partition p1@5s --heal 20s, +DURATION",
        "run bully-leader-crash --from 3s --bogus, --bogus",
        "run ring --latency 300, 300ms?",
        "run ring --set network.latency=300, 300ms?",
        "run ring --until 300, 300s?",
        "measure chord, sweep chord-lab",
        "compare a b, dsim diff a b"
    })
    void aGuessedWordLeadsToTheRealWord(String command, String hint) {
        dsim(command).assertSays(2, hint);
    }

    @ParameterizedTest
    @CsvSource({
        "run arbitrage --amount 1000, false",
        "measure elections --case best, false",
        "run ring --mode fast, false",
        "run ring --key mango, false",
        "run ring --latnecy 1s, true",
        "run ring -seed 1, true",
        "run ring --anser-witin 1s, true"
    })
    void onlyATypingErrorIsCorrected(String command, boolean isTypingError) {
        Shell.Said said = dsim(command);

        assertEquals(2, said.exitCode());
        assertEquals(isTypingError, said.complaints().contains("Did you mean"), said.err());
    }

    @Test
    void aParameterOfSeveralAlgorithmsIsSetInAllGroups() {
        JsonNode expected = json("run bully --set nodes.gcd.params.dialect=f25 --set nodes.student.params.dialect=f25");

        JsonNode actual = json("run bully --dialect f25");

        assertEquals(expected.required("digest"), actual.get("digest"));
        assertEquals(expected.required("overrides"), actual.get("overrides"));
        dsim("run bully --dialect f25").assertSays(0, "groups gcd, student");
    }

    @ParameterizedTest
    @CsvSource({
        "live gcd localhost 23600, live gcd localhost:23600",
        "live gcd --dialect f24 ::1 23600, live gcd --dialect f24 [::1]:23600",
        "live bully localhost 23600 --nodes 2, live bully localhost:23600 --nodes 2",
        "live arbitrage localhost 50403, live arbitrage localhost:50403",
        "live bitcoin 127.0.0.1 8333, live bitcoin 127.0.0.1:8333",
        "live cristian localhost 8011, live cristian localhost:8011",
        "live berkeley localhost 8080, live berkeley localhost:8080",
        "live uppercase localhost 12000 42, live uppercase localhost:12000 42",
        "live chord-put localhost 7001 apple 5, live chord-put localhost:7001 apple 5",
        "live chord-get localhost:7001 5, live chord-get localhost:7001 5",
        "live chord-get 7001 5, live chord-get 7001 5",
        "live run ring 5, live run ring 5"
    })
    void aHostAndAPortAreOneAddress(String given, String meant) {
        Console console = Shell.in(directory).console();
        ImmutableList<String> words = ImmutableList.copyOf(given.split(" ", -1));

        assertEquals(meant, String.join(" ", Spellings.prepare(console, Main.commandLine(console, words), words)));
    }

    @Test
    void aRunThatNeverBecomesQuiescentIsOfferedAnEnd() {
        String next =
                json("run ring-process-five-starts --crash leader@1min --probe-every 1s --set stop.max-events=20000")
                        .at("/next/0")
                        .asString();

        assertTrue(next.contains("stop.max-events=20000 ") && next.endsWith("stop.at=120s"), next);
        dsim(next.replace("dsim ", "")).assertSays(0);
    }

    @Test
    void aComparisonShowsDifferentLengths() {
        dsim("run bully-leader-crash --out saved");

        String longer = answer("run saved --crash p1@30s+5s");
        assertTrue(longer.contains("80.000") && longer.contains("45.000"), longer);
        assertFalse(answer("run saved --loss 0%").contains("45.000"));
    }

    @ParameterizedTest
    @CsvSource({"29s, false", "30s, true", "32s, true", "35s, false"})
    void aMomentShowsTheActivePartition(String time, boolean isActive) {
        dsim("run bully-leader-crash --partition p1,p2@30s+5s --out saved");

        assertEquals(isActive, answer("replay saved --until " + time).contains("p1 and p2 | p3"));
    }

    @ParameterizedTest
    @CsvSource({"95s, false", "110s, true"})
    void warnsOfAFaultAfterTheLastRequest(String time, boolean isTooLate) {
        assertEquals(
                isTooLate,
                dsim("run chord-lab --until 111s --crash n6@" + time).err().contains("before 101s"));
    }
}
