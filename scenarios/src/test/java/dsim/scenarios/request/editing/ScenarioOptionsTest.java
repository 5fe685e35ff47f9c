package dsim.scenarios.request.editing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.request.Grid;
import dsim.scenarios.request.RecordSource;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.request.RunSource;
import dsim.scenarios.testkit.Commands;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The values that options write into a scenario.
class ScenarioOptionsTest {

    private static final String CHORD = "{a: {run: chord, count: 2}, b: {run: chord, count: 2}}";
    private static final String GOSSIP = "{seed: {run: gossip-seed, count: 2}, p: {run: gossip-peer, count: 2}}";
    private static final String UPPERCASE = "{server: {run: uppercase-server}, client: {run: uppercase-client}}";

    private final Console console;

    ScenarioOptionsTest(@TempDir Path directory) {
        console = Shell.in(directory).console();
    }

    private ScenarioOptions optionsOf(String nodes) {
        String yaml = "{stop: {at: 1s}, nodes: " + nodes + "}";
        return new ScenarioOptions(
                console, Resolver.forReading(console).scenario("s.yaml", yaml).unchanged());
    }

    private Grid grid(String nodes, String option, String value, boolean isSweep) {
        return optionsOf(nodes).grid(List.of(new Edit.Given(option, value)), _ -> isSweep);
    }

    private Tree.Mapping changed(String nodes, String option, String value) {
        return grid(nodes, option, value, false).single(console).tree();
    }

    private static Tree parameter(Tree.Mapping scenario, String group, String name) {
        return scenario.mapping("nodes")
                .flatMap(nodes -> nodes.mapping(group))
                .flatMap(nodes -> nodes.mapping("params"))
                .flatMap(params -> params.value(name))
                .orElseThrow();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        tries     | 2      | 2
        transport | tcp    | stream
        transport | udp    | datagram
        transport | stream | stream
        ports     | 7,8    | [7, 8]
        ports     | 7      | [7]
        ports     | [7, 8] | [7, 8]
        """)
    void setsAParameterInEachGroupThatHasIt(String name, String typed, String written) {
        Tree.Mapping scenario = changed(CHORD, "--" + name, typed);

        assertEquals(written, FlowText.of(parameter(scenario, "a", name)));
        assertEquals(written, FlowText.of(parameter(scenario, "b", name)));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        transport | tcp
        text      | a, b: [c] #d
        text      | tcp
        """)
    void keepsAValueThatTheAlgorithmTakesAsItIs(String name, String typed) {
        Tree.Mapping scenario = changed(UPPERCASE, "--" + name, typed);

        assertEquals(typed, ((Tree.Leaf) parameter(scenario, "client", name)).text());
    }

    @Test
    void variesANumberButNoListAndNoString() {
        assertEquals(
                List.of("1", "3"),
                grid(CHORD, "--tries", "1,3,1", true).settings().getFirst().values());
        assertFalse(grid(CHORD, "--ports", "7,8", true).varies());
        assertFalse(grid(UPPERCASE, "--text", "a,b", true).varies());
    }

    @Test
    void leavesSeedsAndTimedJoinsToTheirOwnOptions() {
        assertTrue(optionsOf(CHORD).has("--join", "a1"));
        assertFalse(optionsOf(CHORD).has("--join", "b2@40s"));
        assertFalse(optionsOf(GOSSIP).has("--seeds", "3"));
        assertThat(optionsOf(GOSSIP).names())
                .contains("--links")
                .doesNotContain("--seeds")
                .doesNotHaveDuplicates();
    }

    @Test
    void offersNoParameterThatUsersDoNotSet() {
        assertFalse(optionsOf(CHORD).has("--report-all-fingers", "true"));
        assertThat(optionsOf(CHORD).names()).doesNotContain("--report-all-fingers");
        assertThrows(UsageException.class, () -> grid(CHORD, "--fanout", "2", false));
    }

    @ParameterizedTest
    @CsvSource({"1, p2", "2, p2 p5", "3, p2 p5 p6", "4, p2 p5 p6 p8", "5, p2 p5 p6 p8 p9"})
    void resizesAGroupThatOmitsNodesAtItsEnd(String size, String names) {
        Request request = grid("{p: {run: bully, count: 8, without: [p7, p1, p3, p4]}}", "--nodes", size, false)
                .single(console);

        assertEquals(
                List.of(names.split(" ", -1)),
                request.valid().orThrow().groups().getFirst().addresses().stream()
                        .map(Address::host)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        p                     | p
        p2,p1                 | [p2, p1]
        those-of-the-scenario | those-of-the-scenario
        """)
    void takesASingleAddressForAGroupAndSeveralForAList(String typed, String written) {
        Tree.Mapping scenario = changed("{p: {run: berkeley, count: 2}}", "--members", typed);

        assertEquals(written, FlowText.of(parameter(scenario, "p", "members")));
    }

    /// The exercises of textbooks have no delay, and only `--latency` says otherwise.
    @ParameterizedTest
    @CsvSource({"--loss, 1%, 0s", "--latency, 30ms, 30ms"})
    void assumesNoDelayForAListOfClocksUnlessTheUserGivesALatency(String option, String value, String latency) {
        Request lab = Resolver.forReading(console).scenario("berkeley-lab");
        List<Edit.Given> options = List.of(new Edit.Given(option, value), new Edit.Given("--clock", "3:00,3:25"));

        Request changed =
                new ScenarioOptions(console, lab).grid(options, _ -> false).single(console);

        assertEquals(Optional.of(latency), changed.tree().text("network", "latency"));
    }

    /// Reading the list again would remove the node that the saved scenario has in addition to the listed nodes.
    @Test
    void makesTheNodesOfASavedListAgainOnlyFromTheScenarioBeforeTheOptions() {
        Edit.Given list = new Edit.Given("--clock", "3:00,3:25");
        new Commands(console.directory())
                .run("run berkeley-lab --clock 3:00,3:25 --set nodes.added.run=berkeley-slave --until 1ms --out saved");
        Request request = new Resolver(console, Consent.NEEDLESS).run("saved");
        RecordSource record =
                ((RecordSource) request.source()).readWith(new RunSource.Options(List.of(list), List.of()));

        assertThat(groupsAfter(list, request.withSource(record))).containsExactly("master", "kmc", "added");
        assertThat(groupsAfter(list, request.withSource(record.beforeOptions().orElseThrow())))
                .containsExactly("master", "kmc");
    }

    private Set<String> groupsAfter(Edit.Given option, Request request) {
        return new ScenarioOptions(console, request)
                .grid(List.of(option), _ -> false)
                .request()
                .tree()
                .mappingsIn("nodes")
                .keySet();
    }
}
