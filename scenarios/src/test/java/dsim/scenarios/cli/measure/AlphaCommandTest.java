package dsim.scenarios.cli.measure;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class AlphaCommandTest {

    private static final ObjectMapper JSON = new ObjectMapper();

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void open() {
        shell = Shell.in(directory);
    }

    private Shell.Said measure(String... more) {
        List<String> args = new ArrayList<>(List.of("measure", "alpha"));
        args.addAll(List.of(more));
        return shell.run(args.toArray(String[]::new));
    }

    private JsonNode json(String... more) {
        List<String> args = new ArrayList<>(List.of(more));
        args.add("--json");
        Shell.Said said = measure(args.toArray(String[]::new));
        assertEquals(ExitCode.OK, said.exitCode(), said.err());
        return JSON.readTree(said.out());
    }

    /** Degrees 1 to N − 1, with N/2 twice, N²/4 edges; by the protocol and, beyond 1000 peers, by the rule alone. */
    @Test
    void findsTheHalfGraphForTheDocumentedRule() {
        JsonNode json = json("--rules", "top-half", "--sizes", "4,21,100,1001", "--seeds", "1..2", "--bootstrap", "0");

        for (JsonNode overlay : json.get("overlays")) {
            int n = overlay.get("peers").asInt();
            assertEquals((long) n * n / 4, overlay.get("edges").asLong());
            assertTrue(overlay.get("halfGraph").asBoolean());
            assertEquals(n > 1000 ? "rule" : "protocol", overlay.get("builtBy").asString());
            assertTrue(overlay.get("verdict").asString().startsWith("not enough data"));
        }
        for (JsonNode overlay : json.get("degrees")) {
            int n = overlay.get("peers").asInt();
            assertEquals(n - 1, overlay.get("degrees").size());
            overlay.get("degrees")
                    .properties()
                    .forEach(degree -> assertEquals(
                            Integer.parseInt(degree.getKey()) == n / 2 ? 2 : 1,
                            degree.getValue().asInt()));
        }
        assertEquals(4, json.get("overlays").size());
    }

    @Test
    void doesNotCallTheUniformOverlayAPowerLaw() {
        JsonNode json = json("--rules", "uniform", "--sizes", "300,1200", "--seeds", "1..2", "--bootstrap", "50");

        for (JsonNode overlay : json.get("overlays")) {
            double alpha = overlay.get("alphaFromLeastDegree").asDouble();
            assertTrue(alpha > 2 && alpha < 3, overlay.toString());
            assertFalse(overlay.get("verdict").asString().startsWith("power law"), overlay.toString());
        }
    }

    /** Theory: 3 + a/m with m = 2 links. The interval is that of whole refits, so it is wider than α ± 1.96 stderr. */
    @Test
    void findsTheExponentOfPreferentialAttachment() {
        JsonNode json = json("--rules", "preferential", "--sizes", "3000", "--seeds", "1..5", "--bootstrap", "60");

        assertEquals(2, json.get("overlays").size());
        for (JsonNode overlay : json.get("overlays")) {
            double theory = overlay.get("rule").asString().endsWith("-1") ? 2.5 : 3;
            assertEquals(theory, overlay.get("alpha").asDouble(), 0.25, overlay.toString());
            assertTrue(overlay.get("alphaLow").asDouble() < overlay.get("alpha").asDouble(), overlay.toString());
            assertTrue(
                    overlay.get("alphaHigh").asDouble() > overlay.get("alpha").asDouble(), overlay.toString());
        }
    }

    @Test
    void printsTheClaimBesideTheResult() {
        String report = measure("--rules", "top-half", "--sizes", "4,100", "--bootstrap", "0")
                .out()
                .replace('\u00a0', ' ');

        assertTrue(report.contains("""
              rule      peers  discrete fit  usual  power law?
              top-half      4             –   8.40  no: evenly spread
              top-half    100             –   9.08  no: evenly spread
            """), report);
        assertTrue(report.contains("4.8 with 4 peers"), report);
        assertTrue(report.contains("8.40 with 4 peers and 9.08"), report);
    }

    @Test
    void showsTheExponentOfOneSmallSizeAsBesideOtherSizes() {
        String alone =
                measure("--rules", "top-half", "--sizes", "12", "--brief").out();
        String both =
                measure("--rules", "top-half", "--sizes", "12,20", "--brief").out();
        String firstExponent = "(?s).*\\n  top-half .*?(\\d+\\.\\d\\d).*";

        assertEquals(
                Double.parseDouble(both.replaceAll(firstExponent, "$1")),
                Double.parseDouble(alone.replaceAll(firstExponent, "$1")));
    }

    @Test
    void beginsWithTheVerdictOnTheClaimAndWithTheDegrees() throws IOException {
        String text = measure("--rules", "top-half", "--sizes", "40", "--bootstrap", "0", "--brief", "--html", "a.html")
                .out()
                .replaceAll("\\s+", " ");
        String page = Files.readString(directory.resolve("a.html"));

        assertTrue(text.substring(0, text.indexOf("evenly spread")).contains("does not hold"), text);
        assertEquals(text.indexOf("does not hold"), text.lastIndexOf("does not hold"));
        assertTrue(page.substring(0, page.indexOf("</svg>")).contains("claimed"));
        assertTrue(page.substring(0, page.indexOf("<details>")).contains("degree x"));
        assertTrue(page.substring(0, page.indexOf("<details>")).contains("<table>"));
    }

    @Test
    @Tag("proof")
    void writesTheSameFilesForAnyNumberOfJobs() throws IOException {
        String[] study = {"--sizes", "4,40", "--seeds", "1..2", "--bootstrap", "20", "--jobs"};
        String one = measure(join(study, "1", "--html", "one.html")).out();
        String many = measure(join(study, "4", "--html", "many.html")).out();

        assertEquals(one, many);
        for (String ending : List.of(".html", ".csv", ".json")) {
            assertEquals(
                    Files.readString(directory.resolve("one" + ending)),
                    Files.readString(directory.resolve("many" + ending)),
                    ending);
        }
        assertNotEquals(
                one,
                measure("--sizes", "4,40", "--seeds", "3..4", "--bootstrap", "20")
                        .out());
        assertTrue(
                one.lines()
                        .filter(line -> !line.startsWith("  next "))
                        .allMatch(line -> line.codePointCount(0, line.length()) <= 100),
                one);
    }

    private static String[] join(String[] some, String... others) {
        List<String> all = new ArrayList<>(List.of(some));
        all.addAll(List.of(others));
        return all.toArray(String[]::new);
    }

    /** Each of N peers adds m links, except for the first m peers, which find fewer others. */
    @ParameterizedTest
    @ValueSource(ints = {1, 5})
    void givesEachNewPeerTheRequestedLinks(int m) {
        JsonNode json = json(
                "--links",
                "" + m,
                "--rules",
                "uniform,preferential",
                "--sizes",
                "30,1100",
                "--seeds",
                "1",
                "--bootstrap",
                "0");

        assertEquals(m == 1 ? 4 : 6, json.get("overlays").size());
        for (JsonNode overlay : json.get("overlays")) {
            assertEquals(
                    m * overlay.get("peers").asInt() - m * (m + 1) / 2,
                    overlay.get("edges").asInt());
        }
    }

    @Test
    void tabulatesEachSizeInTheShortAnswer() {
        String[] study = {"--rules", "uniform", "--sizes", "30,50,70", "--seeds", "1..2", "--bootstrap", "0"};

        String row = measure(join(study, "--brief"))
                .out()
                .lines()
                .filter(line -> line.startsWith("  uniform"))
                .findFirst()
                .orElseThrow();

        assertArrayEquals(
                json(study)
                        .get("overlays")
                        .valueStream()
                        .mapToDouble(fit -> fit.get("alphaMedian").asDouble())
                        .toArray(),
                Pattern.compile("[0-9.]+")
                        .matcher(row)
                        .results()
                        .mapToDouble(number -> Double.parseDouble(number.group()))
                        .toArray(),
                0.005);
    }

    @Test
    void printsTheSameTextWithoutTheTestsThatOnlyFilesContain() {
        String[] study = {"--sizes", "4,40", "--seeds", "1..2", "--bootstrap", "20"};

        assertEquals(
                measure(join(study, "--csv", "out.csv")).out(), measure(study).out());
    }

    @Test
    @Tag("release")
    void settlesWithMoreSeeds() {
        String[] study = {"--sizes", "4,10,21,30,100,1001", "--bootstrap", "0", "--seeds"};
        JsonNode few = json(join(study, "1..30")).get("overlays");
        JsonNode many = json(join(study, "1..300")).get("overlays");

        for (int i = 0; i < few.size(); i++) {
            JsonNode row = few.get(i);
            boolean makesSense =
                    row.get("peers").asInt() >= 10 && row.get("rule").asString().matches("uniform|pref.*");
            assertEquals(makesSense, row.get("alphaMedian").isNumber(), row.toString());
            assertEquals(makesSense, many.get(i).get("alphaMedian").isNumber(), row.toString());
            if (makesSense) {
                assertEquals(
                        many.get(i).get("alphaMedian").asDouble(),
                        row.get("alphaMedian").asDouble(),
                        row.get("alphaSpread").asDouble(),
                        row.toString());
            }
        }
    }

    @Test
    void quotesTheMedianOfTheSingleOverlays() {
        String[] study = {"--rules", "uniform", "--sizes", "21", "--bootstrap", "0", "--seeds"};
        double[] bySeed = IntStream.rangeClosed(1, 5)
                .mapToDouble(seed -> json(join(study, seed + ".." + seed))
                        .at("/overlays/0/alpha")
                        .asDouble())
                .toArray();
        double[] single = Arrays.stream(bySeed).sorted().toArray();

        JsonNode all = json(join(study, "1..5")).at("/overlays/0");

        assertArrayEquals(
                bySeed,
                all.get("alphas").valueStream().mapToDouble(JsonNode::asDouble).toArray(),
                1e-9);
        assertEquals(single[0], all.get("alphaMedianLow").asDouble(), 1e-9);
        assertEquals(single[4], all.get("alphaMedianHigh").asDouble(), 1e-9);
        assertEquals(single[2], all.get("alphaMedian").asDouble(), 1e-9);
        assertEquals(
                Arrays.stream(single)
                        .map(alpha -> Math.abs(alpha - single[2]))
                        .sorted()
                        .toArray()[2],
                all.get("alphaSpread").asDouble(),
                1e-9);
    }

    @Test
    void keepsTheSpreadAboveOne() {
        for (JsonNode row : json(
                        "--rules", "preferential,uniform", "--sizes", "10,20", "--bootstrap", "0", "--seeds", "11..20")
                .get("overlays")) {
            assertTrue(
                    row.get("alphaMedian").asDouble() - row.get("alphaSpread").asDouble() > 1, row.toString());
        }
    }

    @Test
    void keepsTheNamesWholeBesideSixSizes() {
        String text = measure(
                        "--rules",
                        "top-half-exclusive,preferential",
                        "--sizes",
                        "10,12,14,21,1001,1002",
                        "--seeds",
                        "1..2",
                        "--bootstrap",
                        "0",
                        "--brief")
                .out()
                .replace('\u00a0', ' ');

        assertTrue(text.contains("  preferential, a = -1  ") && text.contains("  top-half-exclusive  "), text);
    }

    /** The degrees of 200 peers. With 100 samples they pass for a power law, and with 1,000 samples they do not. */
    @Test
    @Tag("proof")
    void testsAFileAsPowerlawDoes() throws IOException {
        Files.writeString(
                directory.resolve("degrees.csv"),
                "degree,count 2,94 3,48 4,20 5,10 6,5 7,2 8,3 10,2 11,3 12,2 13,2 14,1 15,1 16,2 17,1 18,2 21,1 24,1"
                        .replace(' ', '\n'));
        String[] powerlaw = {"measure", "powerlaw", "degrees.csv", "--json"};

        JsonNode usual = JSON.readTree(shell.run(powerlaw).out()).get("p");
        JsonNode few = JSON.readTree(
                        shell.run(join(powerlaw, "--bootstrap", "100")).out())
                .get("p");

        assertNotEquals(usual, few);
        assertEquals(usual, json("degrees.csv").at("/overlays/0/p"));
        assertEquals(few, json("degrees.csv", "--bootstrap", "100").at("/overlays/0/p"));
    }

    @Test
    void rejectsInvalidOptions() {
        assertRefused(
                "dsim: --rules unifrom: unknown value 'unifrom'. Did you mean 'uniform'?\n", "--rules", "unifrom");
        assertRefused("dsim: --sizes 2: must be 3 to 1000000, not 2.\n", "--sizes", "2");
        assertRefused(
                "dsim: attractiveness (-2.0) must be greater than -links (-2): a peer with that many links would have"
                        + " no weight\n",
                "--attractiveness",
                "-2");
        assertRefused("dsim: --bootstrap -1: must be 0 to 100000, not -1.\n", "--bootstrap", "-1");
    }

    private void assertRefused(String message, String... more) {
        Shell.Said said = measure(more);

        assertEquals(message, said.complaints());
        assertEquals(ExitCode.USAGE, said.exitCode());
    }
}
