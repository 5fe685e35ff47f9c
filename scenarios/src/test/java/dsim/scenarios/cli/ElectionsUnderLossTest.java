package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.base.Splitter;
import com.google.common.collect.Maps;
import com.google.common.collect.MoreCollectors;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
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
    @ValueSource(ints = {2, 7, 40, 256})
    void costsWhatTheFormulasSayWithoutLoss(int m) {
        JsonNode report = json("--loss 0% --seeds 1..2 --sizes " + m);

        for (String probes : List.of("", "+probes")) {
            assertEquals(m * m + m, value(report, "Bully" + probes, "messages"));
            assertEquals(2 * m + 1, value(report, "ring" + probes, "electionMessages"));
            assertEquals(4 * m + 1, value(report, "ring" + probes, "messages"));
        }
        assertEquals(100 * (1 - (3 * m - 2) / 30_000.0), value(report, "Chang–Roberts", "timeAgreedPercent"), 1e-4);
        assertEquals(3 * m - 1, value(report, "Chang–Roberts", "messages"));
        assertEquals(3 * m - 2, value(report, "Chang–Roberts", "millis"), 1e-9);
        report.get("underLoss").forEach(row -> assertEquals(2, row.get("agreed").asInt(), row.toString()));
    }

    /// Among 3 nodes, Bully needs 2 announcements. Chang–Roberts needs the hops to the highest node, a lap of 3, and 2
    /// announcements.
    @Tag("proof")
    @ParameterizedTest
    @CsvSource({"highest, Bully, 2", "highest, Chang–Roberts, 5", "lowest, Chang–Roberts, 7"})
    void agreesOnlyIfEachNeededMessageArrives(String starter, String algorithm, int needed) {
        int runs = Sample.BEFORE_RELEASE.of(800);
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

    /// Bully without probes is the cheapest by far, and its interval includes 90 %, but too few of its runs have
    /// agreed.
    @Test
    void comparesOnlyElectionsThatHaveAgreedNineTimesInTen() {
        JsonNode report = json("--loss 10% --seeds 1..40");

        assertTrue(value(report, "Bully", "agreementPercent") < 90);
        assertTrue(value(report, "Bully", "agreementPercentHigh") > 90);
        String cheapest = report.at("/answer/2").asString();
        for (JsonNode row : report.get("underLoss")) {
            String name = row.get("algorithm").asString();
            assertFalse(row.get("agreementPercent").asDouble() < 90 && cheapest.contains(" " + name + " "), cheapest);
        }
        assertTrue(cheapest.contains("ring"), cheapest);
    }

    @Test
    void doesNotTakeAMeanWithoutAnIntervalForExact() {
        String options = "--loss 3% --sizes 6 --seeds 1..20";

        assertFalse(
                json(options).get("answer").toString().contains("cheapest"),
                "20 of 20 runs do not show a share of 90 %");
        measure(options + " --details").assertSays(ExitCode.OK, "31.9 (few runs)");
    }

    @ParameterizedTest
    @CsvSource({"35, false", "36, true"})
    void namesTheCheapestOnlyIfTheIntervalIsAboveNineInTen(int seeds, boolean isNamed) {
        // Without a failure, the interval begins at 0.025^(1/seeds).
        assertEquals(
                isNamed,
                json("--loss 0% --sizes 5 --seeds 1.." + seeds)
                        .get("answer")
                        .toString()
                        .contains("Chang–Roberts"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Bully         | nodes.p.params.probe-every=never
        Bully+probes  | nodes.p.run=bully
        ring          | nodes.p.run=ring;nodes.p.params.probe-every=never
        ring+probes   | nodes.p.run=ring
        Chang–Roberts | nodes.p={run: chang-roberts, count: 8, params: {elect-on-start: false}};faults=[];expect=[]
        """)
    @Tag("proof")
    void equalsASweepOfTheShippedScenario(String algorithm, String values) {
        List<String> sweep = new ArrayList<>(List.of("sweep", "election-under-loss", "--seeds", "1..12", "--json"));
        Splitter.on(';').split(values).forEach(value -> sweep.addAll(List.of("--set", value)));

        JsonNode study = json("--loss 5% --seeds 1..12");
        JsonNode swept = new ObjectMapper()
                .readTree(Shell.in(directory).run(sweep.toArray(String[]::new)).out());

        Map<String, JsonNode> metrics = Maps.uniqueIndex(
                swept.get("statistics"), row -> row.get("metric").asString());
        Map.of(
                        "agreementPercent",
                        "election.first.agreed",
                        "messages",
                        "election.first",
                        "millis",
                        "election.first.millis",
                        "timeAgreedPercent",
                        "election.agreement",
                        "totalMessages",
                        "messages.sent")
                .forEach((field, metric) -> assertEquals(
                        metrics.get(metric).get("mean").asDouble() * (field.endsWith("Percent") ? 100 : 1),
                        value(study, algorithm, field),
                        1e-6,
                        field));
        assertEquals(
                metrics.get("election.first.millis").get("median").asDouble(),
                value(study, algorithm, "medianMillis"),
                1e-6);
    }

    @ParameterizedTest
    @CsvSource({"3, 60", "12, 240"})
    @Tag("proof")
    void givesTheRingTimeForItsLap(int live, int millis) {
        JsonNode report = json("--loss 0%,100% --seeds 1 --sizes " + live);

        assertTrue(report.get("notes").toString().contains(" 20 ms (Bully), " + millis + " ms (ring)"));
        for (String timeout : List.of("ring " + millis, "bully 20")) {
            List<String> words = Splitter.on(' ').splitToList(timeout);
            String run = "run election-under-loss --loss 20% --nodes " + (live + 1) + " --set nodes.p.run="
                    + words.getFirst();
            assertEquals(digest(run + " --coordinator-within " + words.getLast() + "ms"), digest(run), timeout);
        }
    }

    private String digest(String command) {
        return report(command).required("digest").asString();
    }

    private JsonNode report(String command) {
        return new ObjectMapper()
                .readTree(Shell.in(directory)
                        .run((command + " --json").split(" ", -1))
                        .out());
    }

    /// A lap and its announcement cost 2m + 1 messages.
    @ParameterizedTest
    @ValueSource(ints = {15, 64})
    void letsALargeRingAgreeInTheShippedScenario(int m) {
        JsonNode run = report("run election-under-loss --loss 0% --set nodes.p.run=ring --nodes " + (m + 1));

        assertEquals("pass", run.required("verdict").asString());
        assertEquals(2 * m + 1, run.at("/metrics/election.messages/value").asInt());
    }

    @Test
    void leadsWithMessagesAgainstNodesIfThereAreSeveralSizes() throws IOException {
        String text = measure("--loss 0%,20% --sizes 2,3,4,5 --seeds 1..10 --brief --svg main.svg --html page.html")
                .out();

        assertTrue(text.lines().count() <= 40 && text.lines().allMatch(line -> line.length() <= 80), text);
        assertTrue(
                Pattern.compile("0 %\\s+Bully\\s+6.0\\s+12.0\\s+20.0\\s+30.0\\n", Pattern.UNICODE_CHARACTER_CLASS)
                        .matcher(text)
                        .find(),
                text);
        String figure = Files.readString(directory.resolve("main.svg")).replace('\u00a0', ' ');
        for (String label :
                List.of("number of live nodes", "ring, 0 % loss", "ring, 20 % loss", "not all runs agreed")) {
            assertTrue(figure.contains(label), label);
        }
        String page = Files.readString(directory.resolve("page.html"));
        assertEquals(2, page.substring(0, page.indexOf("More charts")).split("<figure", -1).length);
    }

    @Test
    void marksNoPointIfAllRunsAgree() {
        assertFalse(measure("--loss 0% --sizes 2,3 --seeds 1..2 --svg -").out().contains("not all runs agreed"));
    }

    @Test
    void quotesTheTimesOfTheShippedScenario() {
        String file = Shell.in(directory)
                .run("explain", "election-under-loss", "--details")
                .out();
        String notes = json("--loss 0% --sizes 2 --seeds 1").get("notes").toString();

        for (String key : List.of("stop: .at", "latency", "answer-within", "probe-every")) {
            Matcher time = Pattern.compile(key + ": (\\d+)(m?s)").matcher(file);
            assertTrue(time.find() && notes.contains(" " + time.group(1) + " " + time.group(2)), key);
        }
    }

    @ParameterizedTest
    @CsvSource({"0, bully", "1, ring", "2, chang-roberts"})
    @Tag("proof")
    void namesARunThatFailsOnlyBecauseOfTheLoss(int position, String algorithm) {
        String command = json("--loss 0%,20% --sizes 4 --seeds 1..10")
                .get("next")
                .get(position)
                .asString();
        assertTrue(command.contains("run=" + algorithm), command);
        List<String> words = Pattern.compile("'[^']*'|\\S+")
                .matcher(command)
                .results()
                .skip(1)
                .map(word -> word.group().replace("'", ""))
                .toList();

        assertEquals(1, Shell.in(directory).run(words.toArray(String[]::new)).exitCode());
        assertEquals(
                0,
                Shell.in(directory)
                        .run(words.stream()
                                .map(word -> word.replace("20%", "0%"))
                                .toArray(String[]::new))
                        .exitCode());
    }

    @Tag("proof")
    @Test
    void tellsAFirstAgreementFromALastingOne() {
        JsonNode report = json("--loss 20% --seeds 1..60");

        assertEquals(100, value(report, "Bully+probes", "agreementPercent"));
        // With a timeout of 2 s for the leader, the share would be about 30 %.
        assertEquals(60, value(report, "Bully+probes", "timeAgreedPercent"), 3);
        assertEquals(value(report, "Bully", "messages"), value(report, "Bully", "totalMessages"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"0%,5%,20% --sizes 2", "0.5%,5%,12.5% --sizes 12", "5%,20% --sizes 4", "0%,50%,100% --sizes 3"})
    @Tag("proof")
    void fitsOneScreen(String options) {
        String text = Shell.in(directory)
                .run(("measure elections --brief --seeds 1..10 --loss " + options).split(" ", -1))
                .out();

        assertTrue(text.lines().count() <= 24 && text.lines().allMatch(line -> line.length() <= 80), text);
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
        String text = said.out().replaceAll("[\\s\u00a0]+", " ").replace(".0 %", " %");
        assertEquals(1 + 4 * 5, rows.size());
        for (String row : rows.subList(1, rows.size())) {
            String[] cells = row.split(",", -1);
            assertTrue(text.contains(cells[2] + " % " + cells[0] + " " + cells[5] + " %"), row + "\n" + said.out());
        }
        String page = Files.readString(directory.resolve("page.html"));
        assertEquals(5, page.substring(0, page.indexOf("<table")).split("<figure", -1).length);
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
