package dsim.scenarios.cli.newproject;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.testkit.Figure;
import dsim.scenarios.testkit.NodeFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/// The files that `dsim new node` writes.
class NodeExamplesTest {

    /// Later messages often overtake earlier messages.
    private static final String REORDERING = " --latency 1ms..2s --set network.order=any";

    private NodeFiles files;

    @BeforeEach
    void enter(@TempDir Path directory) {
        files = new NodeFiles(directory);
    }

    private static String onRing(String file, List<Integer> ids) {
        return "run " + file + " --nodes " + ids.size() + " --set nodes.n.identity="
                + ids.toString().replace(" ", "") + REORDERING;
    }

    private static List<Integer> ascending(int nodes) {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    /// Chang and Roberts give 2n - 1 messages for the best order of the ids, and n (n + 1) / 2 for the worst.
    @Test
    void changRobertsHasItsBestAndWorstCase() {
        files.example("chang-roberts");

        assertEquals(2 * 12 - 1, files.sent(onRing("ChangRoberts.java", ascending(12))));
        assertEquals(
                12 * 13 / 2,
                files.sent(onRing("ChangRoberts.java", ascending(12).reversed())));
    }

    /// Their mean is n H(n), which is 8 * 761 / 280 for eight nodes.
    @Test
    void changRobertsHasItsAverageCaseWhichASweepDraws() throws IOException {
        files.example("chang-roberts");

        JsonNode sweep = files.json(0, "sweep ChangRoberts.java --nodes 4,8 --seeds 1..200 --svg cost.svg");

        JsonNode eight = sweep.required("points").required(1);
        assertEquals(
                8 * 761 / 280.0, eight.required("average-case").required("mean").asDouble(), 1e-9);
        assertEquals(
                8 * 761 / 280.0,
                eight.required("messages.sent").required("mean").asDouble(),
                0.8);
        Figure chart = Figure.read(files.directory().resolve("cost.svg"));
        assertTrue(chart.texts().contains("average case"), chart.prose());
        assertEquals(
                2, // in the legend and in the plot
                chart.all("path").stream()
                        .filter(path -> path.getAttribute("stroke-dasharray").equals("8 4"))
                        .count());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8, 37})
    void hirschbergSinclairSendsTheMessagesOfItsPhases(int nodes) {
        files.example("hirschberg-sinclair");
        List<Integer> ids = new ArrayList<>(ascending(nodes));
        Collections.shuffle(ids, new Random(nodes));

        JsonNode metrics = files.json(0, onRing("HirschbergSinclair.java", ids)).required("metrics");

        int bound = 8 * nodes * (1 + (int) Math.ceil(Math.log(nodes) / Math.log(2) - 1e-9)); // Lynch, section 3.4
        assertEquals(messagesOfPhases(ids), metrics.required("messages.sent").asInt());
        assertEquals(bound, metrics.required("upper-bound").asInt());
        assertTrue(metrics.required("messages.sent").asInt() <= bound);
    }

    /// Counts without a simulation: a probe ends at the first id that is not lower, or else returns after 2^k hops.
    private static int messagesOfPhases(List<Integer> ids) {
        int messages = 0;
        for (int node = 0; node < ids.size(); node++) {
            boolean isCandidate = true;
            for (int reach = 1; isCandidate; reach *= 2) {
                for (int way : List.of(1, -1)) {
                    int hops = 1;
                    while (hops <= reach && ids.get(Math.floorMod(node + way * hops, ids.size())) < ids.get(node)) {
                        hops++;
                    }
                    messages += hops <= reach ? hops : 2 * reach;
                    isCandidate &= hops > reach;
                }
            }
        }
        return messages;
    }

    @ParameterizedTest
    @CsvSource({"complete, 36", "ring, 9", "line, 8", "star, 8", "tree, 8", "grid, 12"})
    void echoSendsTwoMessagesForEachLink(String topology, int links) {
        files.example("echo");

        assertEquals(2L * links, files.sent("run Echo.java --nodes 9 --topology " + topology + REORDERING));
    }

    @Test
    void pushSumSendsOneMessageForEachNodeAndRoundAndConverges() {
        files.example("push-sum");

        JsonNode metrics = files.json(0, "run PushSum.java --nodes 20 --set nodes.n.params.rounds=60")
                .required("metrics");

        assertEquals(20 * 60, metrics.required("messages.sent").asInt());
        assertEquals(0, metrics.required("error").asDouble(), 1e-5);
    }

    @Test
    void aTinyMeasureIsNotShownAsZero() {
        files.example("push-sum");
        String settings = " PushSum.java --set nodes.n.params.rounds=80 --details";

        for (String command : List.of("run" + settings, "sweep" + settings)) {
            String report = files.dsim(command).out();

            assertTrue(report.contains("error"), report);
            assertFalse(report.matches("(?s).* 0\\.0+\\s.*"), report);
        }
    }

    /// Ricart and Agrawala need 2 (n - 1) messages for each entry, and each node enters three times.
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 7})
    void ricartAgrawalaSendsTwoMessagesToEachOtherNodeForAnEntry(int nodes) {
        files.example("ricart-agrawala");

        assertEquals(2L * (nodes - 1) * 3 * nodes, files.sent("run RicartAgrawala.java --nodes " + nodes + REORDERING));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        chang-roberts       | claim.id() == id()    | claim.id() >= id()
        hirschberg-sinclair | when id < id()        | when id < 0
        echo                | size += answer.size() | size += 1
        push-sum            | weight /= 2;          | weight /= 3;
        ricart-agrawala     | && id() < id          | && false
        """)
    @Tag("proof")
    void anExamplePassesUnderReorderingAndFailsWithAPlantedBug(String example, String right, String wrong)
            throws IOException {
        files.dsim("new node Mine --example " + example).assertSays(0);
        String sweep = "sweep Mine.java --nodes 1,2,3,9 --seeds 1..10" + REORDERING;
        assertEquals(40, files.json(0, sweep).required("passed").asInt());

        files.edit("Mine.java", right, wrong);

        assertTrue(files.json(1, sweep).required("failed").asInt() > 0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"MyElection", "my-election", "MyElection.java"})
    void aNewNodeRuns(String name) {
        files.dsim("new node " + name).assertSays(0, "run MyElection.java");

        assertEquals(
                1,
                files.json(0, "run MyElection.java --topology random")
                        .required("checks")
                        .size());
    }

    @Test
    void anExistingFileStays() throws IOException {
        files.write("Echo.java", "mine");

        files.dsim("new node --example echo").assertSays(2, "Echo.java");

        assertEquals("mine", Files.readString(files.directory().resolve("Echo.java")));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", " 2pc", " a/B", " Node", " Highest", " --example paxos", " Reply --example ricart-agrawala"})
    void aNameThatCannotWorkIsRefused(String arguments) {
        files.dsim("new node" + arguments).assertSays(2);

        assertEquals(0, files.directory().toFile().list().length);
    }
}
