package dsim.scenarios.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dsim.algorithms.bully.Bully;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

class PageSimulatorTest {

    private static final Pattern FAULT = Pattern.compile("(\\{at.*?})");

    private static final String SCENARIO = """
            stop: {at: 30s}
            nodes: {p: {run: bully, count: 3}}
            faults:
              - {at: 1s, crash: p3}
              - {at: 2s, restart: last-crashed}
              - {at: 3s, crash: p1}
              - {at: 4s, restart: p1}
            """;

    @BeforeAll
    static void addAlgorithm() {
        PageSimulator.add(new Bully());
    }

    @Test
    void anAddedCrashLeavesTheRestartToItsNodeAndCanBeTakenBack() {
        String added = faults(PageSimulator.edit("test", SCENARIO, SCENARIO, "faults+", "{at: 1.5s, crash: p2}"));
        String changed = SCENARIO.replaceFirst("(?s)faults:.*", "faults: [" + added.replace("} {", "}, {") + "]");

        assertEquals(
                "{at: 1s, crash: p3} {at: 2s, restart: p3} {at: 3s, crash: p1} {at: 4s, restart: p1} {at: 1.5s, crash: p2}",
                added);
        assertEquals(
                faults(SCENARIO.substring(SCENARIO.indexOf("faults:"))),
                faults(PageSimulator.edit("test", changed, SCENARIO, "faults-", "4")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"finally: leader-agreed", "eventually: leader-agreed, within: 1ms, after: crash"})
    void theCommandAfterAClickRepeatsTheRun(String check, @TempDir Path directory) throws IOException {
        String yaml = "{seed: 1, stop: {done-between: 30s..60s}, nodes: {p: {run: bully, count: 3}}, expect: [{" + check
                + "}]}";
        Files.writeString(directory.resolve("test.yaml"), yaml);
        String page = PageSimulator.run("test", yaml, "faults=[{at: 5s, crash: p3}]", "test.yaml");
        ProcessBuilder dsim = new ProcessBuilder((field("command", page) + " --json").split(" "));
        dsim.command().set(0, Path.of("target/dsim").toAbsolutePath().toString());

        byte[] output =
                dsim.directory(directory.toFile()).start().getInputStream().readAllBytes();

        String report = new String(output, StandardCharsets.UTF_8);
        assertEquals(field("digest", page), field("digest", report));
        assertEquals(field("outcome", page), field("verdict", report));
    }

    @ParameterizedTest
    @CsvSource({"29s, ''", "30s, 1min", "31s, 61s", "soon, ''"})
    void aFaultAtTheEndGetsTheUsualLengthOfTheRunAgain(String at, String end) {
        String edited = PageSimulator.edit("test", SCENARIO, SCENARIO, "faults+", "{at: " + at + ", crash: p2}");

        assertEquals(end, edited.contains("stop.at") ? field("stop.at", edited) : "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{}", "{storm: true}"})
    void aFaultAtTheEndKeepsTheRandomFaults(String chaos) {
        String yaml =
                "{stop: {at: 30s}, nodes: {p: {run: bully, count: 3}}, expect: [{finally: leader-agreed}], chaos: "
                        + chaos + "}";

        String edited = PageSimulator.edit("test", yaml, yaml, "faults+", "{at: 30s, crash: p2}");

        assertEquals("15s", field("chaos.to", edited));
        assertEquals(chaos.contains("storm"), field("faults", edited).contains("added: true"));
    }

    private static final String UNPROBED = """
            stop: {when: quiescent}
            nodes: {p: {run: bully, count: 4, params: {initial-leader: highest, probe-every: never}}}
            expect: [{finally: leader-agreed}]
            """;

    /// The settings in the result of an edit, as the page passes them on.
    private static String settings(String edited) {
        return new ObjectMapper()
                .readTree(edited).get("settings").properties().stream()
                        .map(each -> each.getKey() + "=" + each.getValue().asString())
                        .collect(Collectors.joining("\n"));
    }

    private static JsonNode run(String yaml, String settings) {
        return new ObjectMapper()
                .readTree(PageSimulator.run("test", yaml, settings, "")
                        .lines()
                        .findFirst()
                        .orElseThrow());
    }

    @ParameterizedTest
    @CsvSource({"p4, {when: quiescent}, true", "p4, {at: 6s}, true", "p2, {when: quiescent}, false"})
    void onlyTheCrashOfALeaderThatNobodyProbesGetsAnElection(String node, String stop, boolean elects) {
        String yaml = UNPROBED.replace("{when: quiescent}", stop);

        String added = settings(PageSimulator.edit("test", yaml, yaml, "faults+", "{at: 5s, crash: " + node + "}"));
        JsonNode result = run(yaml, added);
        String removed = settings(PageSimulator.edit("test", result.get("text").asString(), yaml, "faults-", "0"));

        assertEquals(elects, added.contains("{at: 6s, do: elect, node: p1"), added);
        assertEquals("pass", result.get("outcome").asString());
        assertEquals(elects ? "faults=[]\nworkload=" : "faults=[]", removed);
    }

    @Test
    void otherNodesKeepTheRemovalsAndTheAddedFaultsThatFit() {
        String yaml = SCENARIO.replace("crash: p3", "crash: {last: p}").replace("count: 3", "count: 5");
        String before = "faults=[{at: 1s, crash: p5}, {at: 2s, restart: p5}, {at: 7s, crash: p4}, {at: 8s, crash: p2}]";

        String refitted = PageSimulator.refit("test", yaml, before, before + "\nnodes.p.count=3", "");

        assertEquals(
                "nodes.p.count=3\nfaults=[{at: 1s, crash: p3}, {at: 2s, restart: p3}, {at: 8s, crash: p2}]",
                settings(refitted));
        assertEquals(
                "{at: 7s, crash: p4}",
                new ObjectMapper().readTree(refitted).at("/dropped/0").asString());
    }

    @Test
    void commentsStayAtTheirLinesAndAHashInAStringIsNoComment() {
        String yaml = """
                # top
                seed: 1  # lucky
                stop: {at: 9s}
                nodes:
                  # the group
                  p: {run: bully, count: 3}
                expect:
                  - {finally: leader-agreed, says: "we are #1"}
                # end
                """;

        List<String> lines = run(yaml, "seed=7").get("text").asString().lines().toList();

        assertEquals(List.of("# top", "seed: 7  # lucky"), lines.subList(0, 2));
        assertEquals("# end", lines.getLast());
        assertEquals(5, lines.stream().filter(line -> line.contains("#")).count(), lines.toString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"nodes.p.count=0", "nodes.p.count=3,4", "network.loss=1%,2%"})
    void anErrorOffersNoCommand(String setting) {
        String error = run(SCENARIO, setting).get("error").asString();

        assertFalse(error.matches("(?s).*(dsim |--set|sweep).*"), error);
    }

    private static String field(String name, String json) {
        return Pattern.compile('"' + name + "\": ?\"(.*?)\"")
                .matcher(json)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1);
    }

    private static String faults(String text) {
        return FAULT.matcher(text).results().map(each -> each.group(1)).collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "0 | {at: 3s, crash: p1} {at: 4s, restart: p1}",
                "1 | {at: 1s, crash: p3} {at: 3s, crash: p1} {at: 4s, restart: p1}",
                "2 | {at: 1s, crash: p3} {at: 2s, restart: last-crashed}",
            })
    void removesAFaultWithTheRestartsThatNeedIt(String fault, String left) {
        String edited = PageSimulator.edit("test", SCENARIO, SCENARIO, "faults-", fault);

        assertEquals(left, faults(edited));
    }
}
