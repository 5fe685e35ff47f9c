package dsim.scenarios.request.editing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Lab;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Changing a saved run gives the digest and the answer of one command with the saved and the new options.
class SavedOptionsLawTest {

    private static final String PRICES = "0,USD,EUR,0.9\n0,EUR,GBP,0.9\n0,GBP,USD,1.3\n";

    @TempDir
    private Path directory;

    private Commands dsim() {
        return new Commands(directory);
    }

    private void assertSameRun(JsonNode expected, String command) {
        JsonNode actual = dsim().json(command);
        assertEquals(expected.required("digest"), actual.get("digest"), command);
        Commands.assertHasAnswerOf(expected, actual, command);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        # lab and kept options | replaced options | change | the change in one command, if it differs
        berkeley | --clock 0:50,1:10,1:00 | --clock kmc=1:20 | --clock 0:50,1:20,1:00
        berkeley | --clock 3:00,3:25 | --clock 1:00,1:01,1:02,1:03 |
        berkeley | '' | --clock 3:00,3:25 |
        cristian --clock server=9:07 --latency 20ms | --clock phone=9:00 | --clock phone=-7min |
        cristian --clock server=9:07 | --latency 20ms | --set network.latency=1s |
        cristian --clock server=9:07 | --set network.latency=1s | --latency 20ms |
        chord --bits 7 --starter 80 --key 42 --crash 32@60s | --ids 32,45,80 | --ids 20,32,45,80 |
        ring --starter 3 --seed 9 --until 3s | --nodes 4 | --ids 5,9,3 |
        bully --nodes 2 | --identity 9,1234567 --identity 4,4100200 | --identity 1,1234567 | --identity 1,1234567 --identity 4,4100200
        """)
    @Tag("proof")
    void aNewOptionReplacesTheSavedOptionWithItsSubject(String kept, String replaced, String change, String atOnce) {
        JsonNode whole = dsim().json("run " + kept + " " + (atOnce == null ? change : atOnce));
        dsim().json("run " + kept + " " + replaced + " --out saved");

        assertSameRun(whole, "run saved " + change);
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(method = @MethodSource("dsim.scenarios.testkit.LabScenarios#all"))
    void holdsForChainsOfDeclaredInputs(String scenario) throws IOException {
        Lab lab = Labs.withScenario(scenario).orElseThrow();
        Random random = new Random(scenario.hashCode() + Long.getLong("seed", 0));
        Files.writeString(directory.resolve("prices.csv"), PRICES);
        dsim().run("export " + scenario + " --format scenario --out own.yaml");
        for (String source : List.of(scenario, "own.yaml")) {
            List<Input> inputs = new ArrayList<>(lab.inputs());
            Collections.shuffle(inputs, random);
            assertChain(source, inputs);
        }
    }

    /// Adds one input after another. The law says nothing about an input that one command refuses.
    private void assertChain(String source, List<Input> inputs) {
        List<String> options = new ArrayList<>();
        String saved = source;
        for (int i = 0; i < inputs.size() && options.size() < 3; i++) {
            String option = inputs.get(i).usage();
            Shell.Said whole = dsim().run("run " + source + " " + String.join(" ", options) + " " + option + " --json");
            if (whole.exitCode() != ExitCode.USAGE) {
                assertSameRun(
                        JsonMapper.shared().readTree(whole.out()),
                        "run " + saved + " " + option + " --out " + source + i);
                saved = source + i;
                options.add(option);
            }
        }
        assertEquals(3, options.size(), source);
    }

    @Test
    void holdsAfterTheUsersFileHasGone() throws IOException {
        dsim().run("export cristian --format scenario --out own.yaml");
        JsonNode whole = dsim().json("run own.yaml --clock server=0:10 --latency 9ms --tries 1");
        dsim().json("run own.yaml --clock server=9:07 --latency 9ms --out first");
        Files.delete(directory.resolve("own.yaml"));
        dsim().json("run first --tries 1 --out second");

        assertSameRun(whole, "run second --clock server=0:10");
    }

    @Tag("proof")
    @Test
    void aSavedRunKeepsThePricesOfAFileThatHasChangedOrGone() throws IOException {
        Path prices = Files.writeString(directory.resolve("prices.csv"), PRICES);
        JsonNode whole = dsim().json("run arbitrage --script prices.csv --fee 1%");
        dsim().json("run arbitrage --script prices.csv --out saved");

        Files.writeString(prices, PRICES.replace("1.3", "1.1"));
        assertSameRun(whole, "run saved --fee 1%");
        Files.delete(prices);
        assertSameRun(whole, "run saved --fee 1%");
    }

    private void copyRecord(String release, String name) throws IOException {
        Files.copy(
                Path.of("src/test/resources/releases", release, "exercises", name + ".json"),
                Files.createDirectory(directory.resolve(release)).resolve("run.json"));
    }

    /// The records with "own" in their names come from a user's copy of the lab, and so have no known original.
    @Tag("proof")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        berkeley     | --clock kmc=1:20    | berkeley --clock 0:50,1:20,1:00
        cristian     | --clock phone=-7min | cristian --clock server=9:07,phone=-7min --latency 20ms
        own-cristian | --clock phone=-7min | cristian --clock server=9:07,phone=-7min --latency 20ms
        own-cristian | --clock server=0:10 | cristian --clock server=0:10,phone=9:00 --latency 20ms
        own-cristian | --latency 50ms      | cristian --clock server=9:07,phone=9:00 --latency 50ms
        chord        | --ids 16,20,32,45,80,96,112 | chord --bits 7 --ids 16,20,32,45,80,96,112 --starter 80 --key 42
        """)
    void theRecordsOfEarlierReleasesKeepWhatWasTyped(String record, String change, String atOnce) throws IOException {
        String expected = dsim().digest("run " + atOnce);
        for (String release : List.of("0.16.0", "0.17.0")) {
            copyRecord(release, record);

            assertEquals(expected, dsim().digest("run " + release + " " + change), release);
        }
    }

    @Test
    void aSavedFaultDoesNotHitAnotherIdentifier() {
        dsim().json("run chord --ids 32,45,80 --crash 45@9s --until 10s --out saved");

        dsim().run("run saved --ids 32,50,80").assertSays(ExitCode.USAGE, "one command");
    }

    @Test
    void aLeastDelayNeedsALatencyAsInOneCommand() {
        dsim().json("run cristian --clock server=9:07 --out saved");

        dsim().run("run saved --min-delay 5ms").assertSays(ExitCode.USAGE, "--latency");
    }

    @Test
    void oneCommandCannotGiveAClockTwice() {
        dsim().json("run berkeley --clock 3:00,3:25,2:50 --out saved");

        dsim().run("run saved --clock kmc=3:01 --clock kmc=3:02").assertSays(ExitCode.USAGE, "twice");
        dsim().run("run saved --clock 3:00,3:01 --clock kmc=3:02").assertSays(ExitCode.USAGE, "twice");
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        run saved --latency 5ms..9ms                            | true
        sweep saved --seeds 1..1 --latency 5ms,9ms              | true
        sweep saved --seeds 1..1 --vary network.latency=5ms,9ms | true
        sweep saved --seeds 1..1 --latency 5ms                  | false
        sweep saved --seeds 1..1 --clock kmc=3:31 --vary network.latency=5ms,9ms | true
        """)
    void aLatencyThatVariesShiftsTheSavedTimesOfDay(String command, boolean isShifted) {
        dsim().json("run berkeley --clock 3:00,3:25,2:50 --out saved");

        Shell.Said said = dsim().run(command);

        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        assertEquals(isShifted, said.err().contains("shifts"));
    }

    @Tag("proof")
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        --latency 5ms,40s
        --vary network.latency=5ms,40s
        --vary network.loss=0%,100%
        """)
    void aSweepOfSavedClocksOffersACommandThatRepeatsItsFailure(String varied) {
        dsim().json("run cristian --clock server=9:07 --until 50s --out saved");
        String sweep = "sweep saved --seeds 1..1 " + varied;
        String failure = dsim().json(sweep).at("/results/1/digest").asString();

        String report = dsim().run(sweep).out();
        String offered = report.substring(report.indexOf("run saved "))
                .lines()
                .findFirst()
                .orElseThrow();

        assertEquals(failure, dsim().digest(offered));
    }

    @Tag("proof")
    @Test
    void aSweepDoesNotVaryTheSavedStarters() {
        dsim().json("run ring --starter 2,5 --out saved");

        JsonNode sweep = dsim().json("sweep saved --nodes 6 --seeds 1..1");

        assertEquals(
                dsim().digest("run ring --starter 2,5 --nodes 6 --seed 1"),
                sweep.at("/results/0/digest").asString());
    }

    @Tag("proof")
    @Test
    void aPageRepeatsOnlyTheNewOptions() throws IOException {
        dsim().json("run ring --starter 3 --crash p5@500ms --out saved");

        dsim().json("run saved --ids 5,9,3 --html page.html");

        assertTrue(Files.readString(directory.resolve("page.html")).contains(" run saved --ids 5,9,3<"));
    }

    /// The clocks show 3:00, 4:00 and 2:30, and meet at 3:10.
    @Test
    void aTypedDurationIsAnOffset() {
        JsonNode round = dsim().json("run berkeley --clock 3:00,+1h,-30min").required("round");

        assertEquals(
                List.of(10L, -50L, 40L),
                round.valueStream()
                        .map(row -> Math.round(row.get("correction").asDouble() / 60))
                        .toList());
    }
}
