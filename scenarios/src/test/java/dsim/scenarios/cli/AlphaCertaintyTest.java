package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.document.Numbers;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/// `measure alpha` gives an interval and fits the exact law only where they can be trusted.
class AlphaCertaintyTest {

    @TempDir
    private Path directory;

    @ParameterizedTest
    @CsvSource({
        "--rules uniform --sizes 21 --seeds 1..1, false, false",
        "--rules uniform --sizes 21 --seeds 1..4, false, true",
        "--rules uniform --sizes 21 --seeds 1..5, true, false",
        "gossip-lab --attach uniform --sizes 12 --messages 1 --seeds 1..2, false, false",
        "--rules uniform --sizes 12 --seeds 1..9, false, false",
        "'--rules uniform --sizes 21,1001 --seeds 1..5', false, false"
    })
    void printsAnIntervalFromFiveSeedsOnExceptInTheTableBySize(
            String study, boolean hasInterval, boolean advisesSeeds) {
        String text = measure(study + " --brief").replaceAll("[\\h\\s]+", " ");

        assertEquals(
                hasInterval, Pattern.compile("± \\d|\\d to \\d").matcher(text).find(), text);
        assertEquals(advisesSeeds, text.contains("five seeds"), text);
    }

    /// Theory has 3 + a/m with m = 2 links.
    @Test
    void writesTheExactLawAndTheConclusionIntoJsonAndCsv() throws IOException {
        String json = measure("--rules preferential,uniform --attractiveness=-1,0,2 --sizes 1001 --json --csv a.csv");

        JsonNode rows = new ObjectMapper().readTree(json).get("overlays");
        assertEquals(List.of("yes", "yes", "yes", "no"), rows.findValuesAsString("verdictQuoted"));
        double[] theory = {2.5, 3, 4};
        for (int i = 0; i < theory.length; i++) {
            JsonNode row = rows.get(i);
            assertTrue(row.get("alphaLawLow").asDouble() < theory[i], row.toString());
            assertTrue(row.get("alphaLawHigh").asDouble() > theory[i], row.toString());
            assertEquals(theory[i], row.get("alphaLaw").asDouble(), 0.15);
        }
        assertTrue(rows.at("/3/alphaLaw").isNull());
        List<String> csv = Files.readAllLines(directory.resolve("a.csv"));
        List<String> columns = List.of(csv.get(0).split(",", -1));
        assertEquals(
                "shown alpha",
                columns.stream()
                        .filter(name -> name.contains("alpha"))
                        .findFirst()
                        .orElseThrow());
        assertTrue(csv.get(1).matches(".*?((,[\\d.]+){3}),exact,yes,.*\\1,"), csv.get(1));
        assertEquals("no", csv.get(4).split(",(?=[^ ])|,$", -1)[columns.indexOf("quoted verdict")]);
        assertTrue(columns.containsAll(List.of("pooled alpha", "pooled verdict")), csv.get(0));
        assertTrue(Collections.disjoint(columns, List.of("alpha", "verdict", "p")), csv.get(0));
    }

    @Test
    void showsTheExactLawInTheChartBySizeButNotInJson() throws IOException {
        measure("--rules preferential --attractiveness 0 --sizes 12,1001 --seeds 1..5 --html a.html");

        String page = Files.readString(directory.resolve("a.html"));
        assertTrue(page.substring(page.indexOf("<svg"), page.indexOf("</svg>")).contains("exact law"));
        assertEquals(
                List.of("claim for top-half", "preferential, a = 0"),
                new ObjectMapper()
                        .readTree(directory.resolve("a.json"))
                        .at("/alpha/series")
                        .findValuesAsString("name"));
    }

    /// With 4 peers, preferential attachment has no exact law, so its cell is a dash.
    @Test
    @Tag("proof")
    void theShownAlphaEqualsTheTableOfTheShortAnswer() {
        String study = "--rules top-half,uniform,preferential --attractiveness 0 --sizes 4,12,100 --seeds 1..5";

        List<String> cells = measure(study + " --brief --md")
                .lines()
                .filter(line -> line.matches("\\| *(top-half|uniform|preferential).*"))
                .flatMap(line -> Stream.of(line.split("\\|", -1)).skip(2).limit(3))
                .map(String::strip)
                .toList();
        List<String> shown = new ObjectMapper()
                .readTree(measure(study + " --json")).get("overlays").findValues("alphaShown").stream()
                        .map(alpha -> alpha.isNull() ? "–" : Numbers.fixed(alpha.asDouble(), 2))
                        .toList();

        assertEquals(9, cells.size());
        assertEquals(cells, shown);
    }

    @Test
    void callsAMissingFileMissing() {
        Shell.Said said = Shell.in(directory).run("measure", "alpha", "--sizes", "21", "--md", "table.md");

        assertEquals(Shell.in(directory).run("measure", "alpha", "table.md"), said);
    }

    @ParameterizedTest
    @CsvSource({
        "--attach preferential, true, yes",
        "--attach preferential --crash p2@4s, true, yes",
        "--attach uniform, false, no",
        "--attach top-half, false, no",
        "--attach preferential --list-limit 10, false, short tail",
        "--attach preferential --set nodes.p.start.every=0ms, false, short tail",
        "'--attach preferential --crash p1,p2,p3,p4,p5@6s', false, short tail"
    })
    @Tag("proof")
    void judgesTheChoicesOfPeersThatJoinInTurnAndStay(String changes, boolean hasExactLaw, String conclusion)
            throws IOException {
        Files.writeString(directory.resolve("s.yaml"), """
            stop: {at: 7s}
            nodes:
              seed: {run: gossip-seed}
              p: {run: gossip-peer, count: 40, start: {at: 1s, every: 100ms}, params: {messages: 0}}
            """);

        JsonNode row = new ObjectMapper()
                .readTree(measure("s.yaml --seeds 1..5 --json " + changes))
                .at("/overlays/0");

        assertEquals(hasExactLaw, row.hasNonNull("alphaLaw"));
        assertEquals(conclusion, row.get("verdictQuoted").asString());
    }

    @ParameterizedTest
    @Tag("proof")
    @ValueSource(strings = {"--rules preferential --attractiveness 0 --list-limit 20", "gossip-ten-thousand"})
    void fitsNoExactLawToShortLists(String study) {
        JsonNode row = new ObjectMapper()
                .readTree(measure(study + " --sizes 1000 --seeds 1..5 --json"))
                .at("/overlays/0");

        assertEquals(1000, row.get("peers").asInt());
        assertTrue(row.get("alphaLaw").isNull(), row.toString());
    }

    private String measure(String arguments) {
        Shell.Said said = Shell.in(directory).run(("measure alpha --bootstrap 0 " + arguments).split(" ", -1));
        said.assertSays(ExitCode.OK);
        return said.out();
    }
}
