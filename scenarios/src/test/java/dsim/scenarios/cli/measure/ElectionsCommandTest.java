package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.reports.table.Separator;
import dsim.reports.table.TableRow;
import dsim.reports.table.TableRows;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class ElectionsCommandTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void open() {
        shell = Shell.in(directory);
    }

    private Shell.Said measure(String... more) {
        List<String> args = new ArrayList<>(List.of("measure", "elections"));
        args.addAll(List.of(more));
        return shell.run(args.toArray(String[]::new));
    }

    /** The textbooks' formulas, written down here once more. */
    @Test
    void matchesTheTextbooksForEachInitiator() {
        Shell.Said said = measure("--sizes", "2,3,10", "--initiators", "all", "--seeds", "1..2", "--json");

        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        JsonNode json = JSON.readTree(said.out());
        assertTrue(json.get("exact").asBoolean());
        int looked = 0;
        for (JsonNode election : json.get("elections")) {
            int n = election.get("n").asInt();
            String by = election.get("starter").asString();
            int i = by.matches("p[0-9]+") ? Integer.parseInt(by.substring(1)) : 1;
            double d = n - i;
            double expected = switch (election.get("algorithm").asString() + ": "
                    + election.get("situation").asString()) {
                case "Bully: highest node crashed" -> d * d + n - 1;
                case "Bully: all nodes alive" -> d * (d + 1) + n - 1;
                case "Bully: highest crashed, all others start" -> n * n - n;
                case "ring: highest node crashed" -> 2 * n - 1;
                case "ring: highest crashed, all others start" -> (n - 1) * (2 * n - 1);
                case "Chang–Roberts: rising ids" -> 3 * n - 1;
                case "Chang–Roberts: falling ids" -> n * (n + 1) / 2.0 + n;
                case "Chang–Roberts: one node starts" -> 2 * n + d;
                default -> election.get("theory").get("total").asDouble();
            };
            assertEquals(expected, election.get("measured").get("total").asDouble(), election.toString());
            for (JsonNode difference : election.get("difference")) {
                assertEquals(0, difference.asDouble(), election.toString());
            }
            looked++;
        }
        assertEquals((1 + 2 + 9) * 2 + (2 + 3 + 10) * 2 + 2 * 3 + 2 * 3 + 2 * 3, looked);
    }

    /** The sizes 4 and 5 overlap: Bully's election among 5 nodes is also the one with 4 live nodes. */
    @Test
    void simulatesTheWorstCaseAtEqualNumbersOfLiveNodes() {
        JsonNode rows = JSON.readTree(measure("--sizes", "4,5,65", "--seeds", "1", "--initiators", "2", "--json")
                        .out())
                .get("worstByLiveNodes");

        assertEquals(2 * 3 * 3, rows.size());
        for (JsonNode row : rows) {
            int m = row.get("live").asInt();
            boolean allStart = row.get("situation").asString().startsWith("All");
            int expected = switch (row.get("algorithm").asString()) {
                case "Bully" -> m * m + m;
                case "ring" -> (allStart ? m : 1) * (2 * m + 1);
                default -> allStart ? m * (m + 1) / 2 + m : 3 * m - 1;
            };
            assertEquals(expected, row.get("messages").asInt(), row.toString());
            int acks = row.get("algorithm").asString().equals("ring") ? (allStart ? m : 1) * 2 * m : 0;
            assertEquals(expected + acks, row.get("withAcks").asInt(), row.toString());
        }
    }

    /** The ring's count does not depend on the starter, and Bully's best and worst case need one election each. */
    @Test
    void addsOnlyTheExtremeCasesForManyLiveNodes() throws IOException {
        measure("--sizes", "33", "--seeds", "1", "--csv", "out.csv");

        List<TableRow> rows = ImmutableList.copyOf(
                TableRows.verbatim(Files.readString(directory.resolve("out.csv")), Separator.COMMA));
        int n = rows.get(0).cells().indexOf("n");
        int withAllStarting = 2;
        assertEquals(
                3 + withAllStarting,
                rows.stream().filter(row -> row.cell(n).equals("34")).count());
    }

    @Test
    void marksEachPrintedCountInTheCsvFile() throws IOException {
        measure("--sizes", "5,6,20", "--csv", "out.csv");

        List<TableRow> rows = ImmutableList.copyOf(
                TableRows.verbatim(Files.readString(directory.resolve("out.csv")), Separator.COMMA));
        List<String> names = rows.get(0).cells();
        assertEquals(
                List.of(List.of("6", "5", "30"), List.of("7", "6", "42"), List.of("21", "20", "420")),
                rows.stream()
                        .filter(row -> row.cell(0).equals("Bully")
                                && row.cell(names.indexOf("worst case of")).equals("One node starts"))
                        .map(row ->
                                Lists.transform(List.of("n", "live", "total"), name -> row.cell(names.indexOf(name))))
                        .toList());
    }

    @Test
    void leadsWithTheSameFiguresInEveryForm() throws IOException {
        String brief = measure("--sizes", "4", "--brief").out();
        String whole = measure("--sizes", "4", "--html", "page.html").out();
        String page = Files.readString(directory.resolve("page.html")).replaceAll("<[^>]*>", " ");

        for (String form : List.of(brief, whole, page)) {
            String first = form.lines()
                    .map(String::strip)
                    .filter(line -> line.startsWith("Bully"))
                    .findFirst()
                    .orElseThrow();
            assertTrue(first.endsWith(" 20"), first);
        }
        assertTrue(whole.contains("4m + 1"), whole);
        assertTrue(page.contains("4m + 1"), page);
        assertTrue(measure("--sizes", "4", "--json").out().contains("4m + 1"));
    }

    @Test
    @Tag("proof")
    void writesTheSameFilesForAnyNumberOfJobs() throws IOException {
        String one = measure("--sizes", "4,16,20,30", "--jobs", "1", "--html", "one.html")
                .out();
        String many = measure("--sizes", "4,16,20,30", "--jobs", "5", "--html", "many.html")
                .out();

        assertEquals(one, many);
        for (String ending : List.of(".html", ".csv", ".json")) {
            assertEquals(
                    Files.readString(directory.resolve("one" + ending)),
                    Files.readString(directory.resolve("many" + ending)),
                    ending);
        }
        assertTrue(one.contains(" simulated elections cost exactly what the formulas say"), one);
        assertTrue(
                one.lines()
                        .filter(line -> !line.startsWith("  next "))
                        .allMatch(line -> line.codePointCount(0, line.length()) <= 100),
                one);
    }

    @Test
    void printsTheSameTablesWithoutTheElectionsThatOnlyFilesContain() {
        String alone = measure("--sizes", "65", "--seeds", "1").out();
        String withFile =
                measure("--sizes", "65", "--seeds", "1", "--csv", "out.csv").out();

        assertEquals(withFile.substring(0, withFile.indexOf("PASS")), alone.substring(0, alone.indexOf("PASS")));
    }

    @Test
    void rejectsInvalidOptions() {
        assertRefused("dsim: --sizes 4,1: must be 2 to 4096, not 1.\n", "--sizes", "4,1");
        assertRefused("dsim: --initiators some: expected a whole number, found 'some'.\n", "--initiators", "some");
        assertRefused("dsim: --seeds: at most 10000\n", "--seeds", "1..10001");
        assertRefused("dsim: --seeds 3..1: the range is reversed. Did you mean 1..3?\n", "--seeds", "3..1");
    }

    private void assertRefused(String message, String... more) {
        Shell.Said said = measure(more);

        assertEquals(message, said.complaints());
        assertEquals(ExitCode.USAGE, said.exitCode());
    }
}
