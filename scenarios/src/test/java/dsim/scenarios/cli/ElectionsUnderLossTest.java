package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.MoreCollectors;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ElectionsUnderLossTest {

    @TempDir
    private Path directory;

    private Shell.Said measure(String options) {
        return Shell.in(directory).run(("measure elections " + options).split(" ", -1));
    }

    private JsonNode json(String options) {
        Shell.Said said = measure(options + " --json");
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return new ObjectMapper().readTree(said.out());
    }

    private static double value(JsonNode report, String algorithm, String field) {
        return report.get("underLoss")
                .valueStream()
                .filter(row -> row.get("algorithm").asString().equals(algorithm))
                .collect(MoreCollectors.onlyElement())
                .get(field)
                .asDouble();
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 7, 40})
    void costsWhatTheFormulasSayWithoutLoss(int m) {
        JsonNode report = json("--loss 0% --seeds 1..2 --sizes " + m);

        for (String probes : List.of("", "+probes")) {
            assertEquals(m * m + m, value(report, "Bully" + probes, "messages"));
            assertEquals(2 * m + 1, value(report, "ring" + probes, "electionMessages"));
            assertEquals(4 * m + 1, value(report, "ring" + probes, "messages"));
        }
        assertEquals(3 * m - 1, value(report, "Chang–Roberts", "messages"));
        assertEquals(3 * m - 2, value(report, "Chang–Roberts", "millis"), 1e-9);
        report.get("underLoss").forEach(row -> assertEquals(2, row.get("agreed").asInt(), row.toString()));
    }

    /** Among 3 nodes, Bully needs 2 announcements. Chang–Roberts needs the hops to the highest node, a lap of 3, and 2 announcements. */
    @ParameterizedTest
    @CsvSource({"highest, Bully, 2", "highest, Chang–Roberts, 5", "lowest, Chang–Roberts, 7"})
    void agreesOnlyIfEachNeededMessageArrives(String starter, String algorithm, int needed) {
        int runs = 800;
        double expected = Math.pow(0.8, needed);

        JsonNode report = json("--loss 20% --sizes 3 --seeds 1.." + runs + " --starter " + starter);

        assertEquals(
                expected, value(report, algorithm, "agreed") / runs, 3 * Math.sqrt(expected * (1 - expected) / runs));
    }

    @Test
    void doesNotRecommendACheapElectionThatMostlyFails() {
        JsonNode report = json("--loss 20% --sizes 5 --seeds 1..60");

        assertTrue(value(report, "Chang–Roberts", "messages") < value(report, "Bully+probes", "messages"));
        assertTrue(value(report, "Chang–Roberts", "agreementPercentHigh") < 50);
        assertTrue(
                value(report, "Bully+probes", "agreementPercentLow") > value(report, "Bully", "agreementPercentHigh"));
        String answer = report.get("answer").toString();
        assertTrue(answer.contains("+probes") && !answer.contains("Chang"), answer);
    }

    @Test
    void doesNotTakeAMeanWithoutAnIntervalForExact() {
        String options = "--loss 3% --sizes 6 --seeds 1..20";

        String answer = json(options).get("answer").toString();

        assertTrue(answer.contains("ring+probes or Bully"), answer);
        measure(options + " --brief").assertSays(ExitCode.OK, "31.9 (few runs)");
    }

    @Test
    void namesNoWinnerIfAllMessagesAreLost() {
        JsonNode report = json("--loss 100% --sizes 3 --seeds 1..10");

        for (JsonNode row : report.get("underLoss")) {
            assertEquals(0, row.get("agreed").asInt());
            assertTrue(row.get("millis").isNull());
        }
        assertFalse(report.get("answer").toString().contains("cheapest"));
    }

    @Test
    void printsEachRowOfTheCsvFileInTheShortAnswer() throws IOException {
        Shell.Said said = measure("--loss 0%,7%,10%,20% --sizes 4 --seeds 1..20 --brief --html page.html");

        List<String> rows = Files.readAllLines(directory.resolve("page.csv"));
        String text = said.out().replaceAll("[\\s\u00a0]+", " ").replace(".0 (", " (");
        assertEquals(1 + 4 * 5, rows.size());
        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split(",", -1);
            assertTrue(text.contains(cells[2] + " % " + cells[0] + " " + cells[5] + " ("), row + "\n" + said.out());
        }
        String page = Files.readString(directory.resolve("page.html"));
        assertEquals(3, page.substring(0, page.indexOf("<table")).split("<figure", -1).length);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--loss 101%",
                "--loss=-1%",
                "--loss 5",
                "--loss ,",
                "--loss 5% --sizes 300",
                "--loss 5% --initiators all",
                "--starter highest"
            })
    void refusesInvalidOptions(String options) {
        measure(options).assertSays(ExitCode.USAGE, "--loss");
    }
}
