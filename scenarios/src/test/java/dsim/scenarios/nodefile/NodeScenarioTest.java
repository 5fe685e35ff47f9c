package dsim.scenarios.nodefile;

import static dsim.scenarios.nodefile.Folder.IMPORTS;
import static dsim.scenarios.nodefile.Folder.MISCOUNTING_TOKEN;
import static dsim.scenarios.nodefile.Folder.TOKEN;
import static dsim.scenarios.nodefile.Folder.checks;
import static dsim.scenarios.nodefile.Folder.metric;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/// The scenario that a Java file stands for, and what the file adds to other scenarios.
class NodeScenarioTest {

    private static final String TICKER = IMPORTS + """
            record Tick() {}
            record Settings(@Param(value = "the number of ticks", byDefault = "3") int ticks) {}
            class Ticker extends Node<Tick> {
                int left;
                Ticker(Settings settings) { left = settings.ticks(); }
                public void onStart() { setTimer("tick", java.time.Duration.ofMinutes(1)); }
                public void onTimer(Object timer) {
                    send(right(), new Tick());
                    if (--left != 0) onStart();
                }
                public void onMessage(Address from, Tick tick) {}
            }
            """;

    private Folder folder;

    @BeforeEach
    void createFolder(@TempDir Path path) throws IOException {
        folder = new Folder(path).below("my work");
        folder.write("Token.java", TOKEN);
    }

    private static Duration length(JsonNode run) {
        return Duration.ofNanos(run.required("virtualNanos").asLong());
    }

    @Test
    void runsEightNodesUntilTheyAreQuiet() {
        JsonNode run = folder.json(0, "run", "Token.java");

        assertEquals(8, metric(run, "messages.sent"));
        assertTrue(length(run).compareTo(Duration.ofMillis(8 * 20)) <= 0, "eight hops of at most 20 ms");
        assertEquals(List.of("finally counts-all"), checks(run));
    }

    @Test
    void drawsDistinctIdsForAnyNumberOfNodes() {
        JsonNode run = folder.json(0, "run", "Token.java", "--nodes", "3000", "--topology", "ring");

        assertEquals(3000, metric(run, "ids"));
        assertNotEquals(
                metric(folder.json(0, "run", "Token.java", "--seed", "1"), "first-id"),
                metric(folder.json(0, "run", "Token.java", "--seed", "2"), "first-id"));
    }

    @Test
    void makesParametersOptions() throws IOException {
        folder.write("Ticker.java", TICKER);

        assertEquals(8 * 3, metric(folder.json(0, "run", "Ticker.java"), "messages.sent"));
        assertEquals(8 * 2, metric(folder.json(0, "run", "Ticker.java", "--ticks", "2"), "messages.sent"));
        folder.run("run", "Ticker.java", "--help").assertSays(0, "--ticks N the number of ticks (default: 3)");
        folder.run("explain", "Ticker.java").assertSays(0, "the number of ticks", "message Tick");
    }

    @Test
    void stopsNodesThatNeverBecomeQuietAndSaysSo() throws IOException {
        folder.write("Ticker.java", TICKER);
        String endless = "--ticks=-1";

        JsonNode run = folder.json(0, "run", "Ticker.java", endless);

        assertEquals(Duration.ofMinutes(5), length(run));
        assertTrue(run.toString().contains("not quiet after 5min"));
        assertFalse(folder.json(0, "run", "Ticker.java").toString().contains("not quiet"));
        assertEquals(
                Duration.ofMinutes(20),
                length(folder.json(0, "run", "Ticker.java", endless, "--set", "stop.at-most=20min")));
        assertEquals(Duration.ofMinutes(65), length(folder.json(0, "run", "Ticker.java", endless, "--crash", "n1@1h")));
    }

    @Test
    void aSweepSaysHowManyRunsNeverBecameQuiet() throws IOException {
        folder.write("Ticker.java", TICKER);

        folder.run("sweep", "Ticker.java", "--ticks", "2,9", "--seeds", "3", "--brief")
                .assertSays(0, "In 3 runs, the nodes were not quiet");
    }

    @Test
    void blamesAnExceptionOfTheParametersOnItsLine() throws IOException {
        folder.write("Ticker.java", TICKER.replace("int ticks) {}", "int ticks) { Settings { ticks = 6 / ticks; } }"));

        String complaint = folder.run("run", "Ticker.java", "--ticks", "0").complaints();

        assertTrue(complaint.contains("your code has thrown") && complaint.contains("Ticker.java:3"), complaint);
    }

    @Test
    void isChangedByTheAnnotation() throws IOException {
        folder.write(
                "Token.java",
                TOKEN.replace(
                        "class Token", "@Node.Scenario(\"{stop: {at: 3s}, nodes: {n: {count: 5}}}\") class Token"));

        JsonNode run = folder.json(0, "run", "Token.java");

        assertEquals(5, metric(run, "messages.sent"));
        assertEquals(Duration.ofSeconds(3), length(run));
        assertEquals(4, metric(folder.json(0, "run", "Token.java", "--nodes", "4"), "messages.sent"));
    }

    @Test
    void showsAnErrorOfTheAnnotationInTheJavaFile() throws IOException {
        Map<String, String> placeByAnnotation = Map.of(
                "\"network: {loss: lots}\"", " 3:33 ",
                "\"\"\"\n    seed: 2\n\n    network:\n      loss: lots\n    \"\"\"", " 7:13 ",
                "\"network:\\n  loss: lots\"", " 2:9 ",
                "\"ring\"", " 3:17 ");
        for (Map.Entry<String, String> each : placeByAnnotation.entrySet()) {
            folder.write(
                    "Token.java", TOKEN.replace("class Token", "@Node.Scenario(" + each.getKey() + ")\nclass Token"));

            String report = folder.expect(2, "check", "Token.java").out();

            assertTrue(report.startsWith("Token.java") && report.contains(each.getValue()), report);
        }
    }

    @Test
    void addsTheFilesChecksAndMetricsToEveryScenario() throws IOException {
        folder.write("Token.java", MISCOUNTING_TOKEN);
        String scenario = "stop: {at: 1s}\nnodes: {n: {run: Token.java, count: 3}}\n";
        folder.write("plain.yaml", scenario);
        folder.write("other.yaml", scenario + "expect: [{metric: messages.sent, max: 3}]");
        folder.write("named.yaml", scenario + "expect: [{eventually: counts-all, within: 500ms}]");

        assertEquals(List.of("finally counts-all"), checks(folder.json(1, "run", "plain.yaml")));
        assertEquals(
                "finally counts-all",
                checks(folder.json(1, "run", "other.yaml")).getLast());
        assertEquals(1, checks(folder.json(1, "run", "named.yaml")).size());
        assertEquals(3, metric(folder.json(1, "run", "plain.yaml"), "ids"));
    }

    @Test
    void addsTheAutomaticChecksUnlessThereIsAnExpect() throws IOException {
        String allLead = TOKEN.replace("seen = hop.count();", "seen = hop.count(); lead(); decide(1);");
        String scenario = "stop: {at: 1s}\nnodes: {n: {run: Token.java, count: 3}}\n";
        folder.write("Token.java", allLead);
        folder.write("plain.yaml", scenario);
        folder.write("other.yaml", scenario + "expect: []");
        List<String> all = List.of("finally one-leader", "finally consensus", "finally counts-all");

        assertEquals(all, checks(folder.json(1, "run", "Token.java", "--out", "saved")));
        assertEquals(all, checks(folder.json(1, "run", "saved", "--nodes", "4", "--run-programs")));
        assertEquals(all, checks(folder.json(1, "run", "plain.yaml")));
        assertEquals(List.of("finally counts-all"), checks(folder.json(0, "run", "other.yaml")));

        folder.write(
                "Token.java",
                allLead.replace("class Token", "@Node.Scenario(\"expect: [{finally: consensus}]\") class Token"));

        assertEquals(all.subList(1, 3), checks(folder.json(0, "run", "Token.java")));
    }

    @Test
    void fitsRandomFaultsIntoACalmRun() {
        long calmMillis = length(folder.json(0, "run", "Token.java")).toMillis() + 1;

        JsonNode stormy = folder.json(0, "run", "Token.java", "--seed", "7", "--set", "chaos.storm=true");

        assertEquals(
                calmMillis + "ms",
                stormy.required("overrides").required("chaos.to").asString());
        folder.expect(0, "hunt", "Token.java", "--faults", "slow,pause", "--seeds", "10");
        folder.expect(1, "hunt", "Token.java", "--storm", "--seeds", "10", "--no-shrink");
        folder.expect(1, "hunt", "Token.java", "--faults", "crash", "--seeds", "10", "--no-shrink");
    }
}
