package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Running;
import dsim.scenarios.testkit.Shell;
import dsim.testkit.Sample;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// A table of prices has one answer: simulated, replayed, offline and live, and with either search. JGraphT is the
/// oracle.
class PriceTablesIT {

    @TempDir
    private Path directory;

    static Stream<Arguments> small() {
        return IntStream.range(0, 16)
                .mapToObj(seed -> Arguments.of(List.of(3, 8, 20).get(seed % 3), seed));
    }

    /// The seed 1 quotes every pair, so 70 currencies reach the limit of 100 cycles. The seed 14 quotes only some
    /// pairs.
    static Stream<Arguments> large() {
        return Stream.concat(
                Sample.BEFORE_RELEASE.every(3, IntStream.range(16, 64).boxed()).stream()
                        .map(seed -> Arguments.of(List.of(4, 6, 12, 29, 45).get(seed % 5), seed)),
                Stream.of(Arguments.of(70, 1), Arguments.of(150, 14)));
    }

    @ParameterizedTest
    @MethodSource("small")
    @Tag("proof")
    void aSmallTableHasOneAnswer(int currencies, int seed) throws IOException {
        assertOneAnswer(currencies, seed);
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("large")
    void aTableOfAnySizeHasOneAnswer(int currencies, int seed) throws IOException {
        assertOneAnswer(currencies, seed);
    }

    static List<Integer> hard() {
        return Sample.BEFORE_RELEASE.every(5, IntStream.range(64, 96).boxed());
    }

    @Tag("proof")
    @ParameterizedTest
    @MethodSource("hard")
    void tinyPricesHideNoSmallGain(int seed) throws IOException {
        assertOneAnswer(List.of(5, 8, 12).get(seed % 3), seed);
    }

    @ParameterizedTest
    @CsvSource({"12, 6, bellman-ford", "20, 1, incremental", "20, 3, bellman-ford"})
    @Tag("proof")
    void aLiveFeedGivesThatAnswerToo(int currencies, int seed, String search) throws IOException {
        PriceTable table = new PriceTable(currencies, seed);
        Files.writeString(directory.resolve("prices.csv"), table.csv());
        long datagrams = (table.csv().lines().skip(1).count() + 49) / 50;

        try (Running feed = start("serve pricefeed --port 0 --set script=prices.csv");
                Running detector = start("live arbitrage 127.0.0.1:" + feed.port() + " --search " + search
                        + " --max-age 5min --silence-after 5min --record live.rec --json")) {
            // Without the anchor, a search that fails starts again at every character of the recording.
            detector.records(directory.resolve("live.rec"), "(?s)^(?>.*?QuotesReceived){" + datagrams + "}");

            assertAnswers(
                    table, List.of(JsonMapper.shared().readTree(detector.stop().out()), json("replay live.rec")));
        }
    }

    static IntStream kinds() {
        return IntStream.range(0, 16);
    }

    /// Each table needs several datagrams, and arrives while the prices of the previous table are in effect.
    @ParameterizedTest
    @MethodSource("kinds")
    @Tag("proof")
    void aSeriesOfTablesShowsOnlyTheOpportunitiesOfEachTable(int kind) throws IOException {
        int currencies = kind < 8 ? 12 : 24;
        PriceTable middle = new PriceTable(currencies, 16 + kind);
        int unplanted = kind & ~1;
        Files.writeString(
                directory.resolve("prices.csv"),
                new PriceTable(currencies, unplanted).rowsAt(0)
                        + middle.rowsAt(1)
                        + new PriceTable(currencies, 32 + unplanted).rowsAt(2));
        String lab = "run arbitrage-bellman-ford --set nodes.feed.params.script=prices.csv --seed " + kind;

        JsonNode overlapping = json(lab + " --set network.order=any --out saved");
        JsonNode apart = json(lab + " --set nodes.detector.params.max-age=500ms");

        assertShowOnlyAClearOpportunity(
                middle, List.of(overlapping, json("replay saved"), apart, json("live arbitrage --offline prices.csv")));
        assertTrue(overlapping.at("/search/transientCycles").asInt() > 0);
        assertEquals(0, apart.at("/search/transientCycles").asInt());
    }

    @ParameterizedTest
    @CsvSource({"arbitrage-four-step-loops", "arbitrage-feed-restarts"})
    void aFeedWithoutLargeTablesHasNoTransientCycles(String scenario) {
        assertEquals(
                0,
                json("run " + scenario + " --seed 11")
                        .at("/search/transientCycles")
                        .asInt());
    }

    /// A single new price makes a cycle with the prices of a large table, until the next price ends it.
    @Test
    void aCycleOfOldAndNewPricesCounts() throws IOException {
        Files.writeString(directory.resolve("prices.csv"), new PriceTable(24, 0).rowsAt(0) + """
        0,XAU,XAG,2
        0,XAG,XPT,2
        0.5,XAU,XPT,6
        1,XAU,XPT,4
        """);

        JsonNode report = json("run arbitrage-bellman-ford --set nodes.feed.params.script=prices.csv");

        assertEquals(150, report.at("/exchanges/2/bought").asDouble(), 1e-6);
    }

    private void assertOneAnswer(int currencies, int seed) throws IOException {
        PriceTable table = new PriceTable(currencies, seed);
        Files.writeString(directory.resolve("prices.csv"), table.csv());

        assertAnswers(
                table,
                Stream.of("bellman-ford", "incremental")
                        .flatMap(search -> Stream.of(
                                "run arbitrage-bellman-ford --set nodes.feed.params.script=prices.csv --seed " + seed
                                        + " --set nodes.detector.params.search=" + search + " --out " + search,
                                "replay " + search,
                                "live arbitrage --offline prices.csv --search " + search))
                        .map(this::json)
                        .toList());
    }

    private static void assertAnswers(PriceTable table, List<JsonNode> reports) {
        boolean mustFind = table.hasCycle(_ -> 1e-6);
        boolean mayFind = mustFind || table.hasCycle(_ -> 1e-13);
        for (JsonNode report : reports) {
            assertTrue(report.path("exchanges").isEmpty() ? !mustFind : mayFind, answer(report));
        }
        assertShowOnlyAClearOpportunity(table, reports);
    }

    private static void assertShowOnlyAClearOpportunity(PriceTable table, List<JsonNode> reports) {
        boolean isClear = table.hasClearOpportunity();
        for (JsonNode report : reports) {
            List<List<String>> shown = report.path("exchanges")
                    .valueStream()
                    .map(step ->
                            List.of(step.get("from").asString(), step.get("to").asString()))
                    .toList();
            assertTrue(!isClear || shown.contains(table.planted()), answer(report));
            assertEquals(
                    isClear,
                    !shown.isEmpty() && !report.at("/search/mayBeRounding").asBoolean(false),
                    answer(report));
        }
    }

    private static String answer(JsonNode report) {
        return report.get("title") + ": " + report.get("answer");
    }

    private Running start(String command) {
        return Shell.in(directory).start(command.split(" "));
    }

    private JsonNode json(String command) {
        Shell.Said said = Shell.in(directory).run((command + " --json").split(" "));
        said.assertSays(0);
        return JsonMapper.shared().readTree(said.out());
    }
}
