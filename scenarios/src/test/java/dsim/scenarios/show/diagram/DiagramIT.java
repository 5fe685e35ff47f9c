package dsim.scenarios.show.diagram;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.testkit.Chromium;
import dsim.scenarios.testkit.Shell;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Opens reports in Chromium, where it is installed, and uses the player and the diagram as a reader does. */
class DiagramIT {

    @TempDir
    private Path directory;

    private Shell shell;

    @BeforeEach
    void setUp() {
        Chromium.assumeInstalled();
        shell = Shell.in(directory);
    }

    private JsonNode open(String page, String... actions) throws IOException, InterruptedException {
        return Chromium.open(directory, 1366, page, actions);
    }

    /** The oracle is the event log, and the explanation in the report: p3's last change is at 24.673 s. */
    @Tag("proof")
    @Test
    void showsTheFailureFirst() throws IOException, InterruptedException {
        Shell.Said said = shell.run(
                "run",
                "bully-leader-crash",
                "--seed",
                "4",
                "--set",
                "network.loss=30%",
                "--set",
                "expect=[{eventually: leader-agreed, within: 20s, after: crash}]",
                "--out",
                "run",
                "--log",
                "json",
                "--html",
                "run.html");
        assertEquals(ExitCode.FAILED, said.exitCode(), said.err());

        JsonNode seen = open(
                "run.html",
                "(press('!'), visible())",
                "(press('o'), visible())",
                "(press('0'), visible())",
                "(press('!'), press('k'), visible())",
                "(press('c'), press('h'), visible())");

        assertEquals("p3 reports “accepted leader”", seen.get(0).get("selected").asString());
        assertEquals(25e9, seen.get(1).get("centre").asDouble(), 1e6);
        List<String> log = Files.readAllLines(directory.resolve("run/events.jsonl"));
        long sent =
                log.stream().filter(line -> line.contains("\"kind\": \"send\"")).count();
        assertEquals(sent, messages(seen.get(2)).size());
        assertTrue(messages(seen.get(2)).contains("p7->p1 Coordinator#1"));
        assertEquals(
                "p3 receives p5->p3 Coordinator#3", seen.get(3).get("selected").asString());
        assertTrue(messages(seen.get(4)).stream().noneMatch(message -> message.contains("Coordinator")), "hidden");
    }

    @Tag("proof")
    @Test
    void thePageOfAHuntListsTheTrailAndGoesToARow() throws IOException, InterruptedException {
        shell.run("hunt", "raft-bug-stale-read", "--no-shrink", "--html", "hunt.html");
        JsonNode story = new ObjectMapper()
                .readTree(Files.readString(directory.resolve("hunt.json")))
                .get("story");

        JsonNode seen = open(
                "hunt.html",
                "document.querySelectorAll('.story button').length",
                "document.querySelector('.trail-table').offsetHeight",
                "(document.querySelector('.story button').click(), diagrams[0].player.drawn().nanos)");

        assertEquals(story.size(), seen.get(0).asInt());
        assertEquals(0, seen.get(1).asInt(), "the trail is shown once");
        assertEquals(story.get(0).get("at").asLong(), seen.get(2).asLong());
    }

    @Tag("proof")
    @Test
    void alignsTwoRunsAtTheirFirstDifference() throws IOException, InterruptedException {
        shell.run("diff", "bully-leader-crash", "--seed", "4", "--change", "network.loss=3%", "--html", "diff.html");

        JsonNode seen = open("diff.html", "diagrams[0].visible()", "diagrams[1].visible()");

        assertEquals(seen.get(0).get("centre"), seen.get(1).get("centre"));
        assertEquals("p3 receives p5->p3 Ok#1", seen.get(0).get("selected").asString());
        assertEquals("p5->p4 Ok#1 is lost: loss", seen.get(1).get("selected").asString());
    }

    /** The oracle is the event log: a message is on its way from its sending to its delivery. */
    @Test
    @Tag("proof")
    void playsWhatTheEventLogSays() throws IOException, InterruptedException {
        shell.run("run", "bully-leader-crash", "--out", "run", "--log", "json", "--html", "run.html");
        long nanos = 8_585_000_000L;
        Map<String, String> onTheirWay = new TreeMap<>();
        for (String line : Files.readAllLines(directory.resolve("run/events.jsonl"))) {
            JsonNode event = new ObjectMapper().readTree(line);
            if (event.get("at").asLong() > nanos) {
                break;
            } else if (event.get("kind").asString().equals("send")) {
                onTheirWay.put(
                        event.get("message").asString(),
                        event.get("node").asString() + "->" + event.get("peer").asString() + " "
                                + event.get("type").asString());
            } else if (event.get("kind").asString().matches("deliver|drop")) {
                onTheirWay.remove(event.get("message").asString());
            }
        }

        JsonNode seen = open("run.html", "diagrams[0].player.drawn()", "drawnAt(8.585)");

        assertFalse(seen.get(0).get("isPlaying").asBoolean(), "no autoplay with reduced motion");
        assertEquals("8.578 s: p6 leads", seen.get(1).get("caption").asString());
        assertEquals("[\"leader\"]", seen.get(1).at("/nodes/5/roles").toString());
        assertEquals("down", seen.get(1).at("/nodes/6/outage").asString());
        assertFalse(onTheirWay.isEmpty());
        assertEquals(
                new TreeSet<>(onTheirWay.values()),
                seen.get(1)
                        .get("messages")
                        .valueStream()
                        .filter(message -> !message.get("isLost").asBoolean())
                        .map(message -> message.get("identity").asString().replaceFirst("#.*", ""))
                        .collect(Collectors.toCollection(TreeSet::new)));
    }

    @Tag("proof")
    @Test
    void stepsFromOneEventThatMattersToTheNext() throws IOException, InterruptedException {
        shell.run("run", "bully-leader-crash", "--html", "run.html");

        JsonNode seen = open("run.html", "(drawnAt(4), press('.'), diagrams[0].player.drawn())");

        assertEquals(5e9, seen.get(0).get("nanos").asDouble(), 1);
        assertEquals(
                "5.000 s: p7 crashes; no node leads", seen.get(0).get("caption").asString());
    }

    @Tag("proof")
    @Test
    void setsThePartsOfAPartitionApart() throws IOException, InterruptedException {
        Files.writeString(directory.resolve("split.yaml"), """
            stop: {at: 20s}
            network: {latency: 5ms}
            nodes: {p: {run: bully, count: 4}}
            faults: [{at: 5s, partition: {blocks: [[p1, p3], [p2, p4]]}, for: 10s}]
            """);
        shell.run("run", "split.yaml", "--html", "split.html");

        JsonNode x = open("split.html", "drawnAt(12).nodes.map(node => node.point[0])")
                .get(0);

        assertTrue(
                Math.max(x.get(0).asDouble(), x.get(2).asDouble())
                        < Math.min(x.get(1).asDouble(), x.get(3).asDouble()),
                x.toString());
    }

    private static TreeSet<String> messages(JsonNode visible) {
        return visible.get("messages")
                .valueStream()
                .map(JsonNode::asString)
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
