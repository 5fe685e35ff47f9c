package dsim.scenarios.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.testkit.Shell;
import dsim.scenarios.testkit.Shell.Said;
import dsim.scenarios.yaml.Tree;
import dsim.testkit.SampleOf;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class ShortOptionsTest {

    private static final String BULLY = "bully-leader-crash";

    @TempDir
    private Path directory;

    /// Spaces inside a value follow a comma or a colon.
    private Said dsim(String line) {
        return Shell.in(directory).run(line.split("(?<![,:]) "));
    }

    private JsonNode json(String line) {
        Said said = dsim(line + " --json");
        assertNotEquals(2, said.exitCode(), said.err());
        return JsonMapper.shared().readTree(said.out());
    }

    private String digest(String arguments) {
        return json("run " + arguments).findValue("digest").asString();
    }

    private List<String> suggestions(String line) {
        Said said = dsim(line);
        assertEquals(2, said.exitCode());
        return said.err()
                .replaceAll(" \\\\\n +", " ")
                .lines()
                .filter(each -> each.startsWith("  dsim "))
                .map(each -> each.substring("  dsim ".length()).replace("'", ""))
                .toList();
    }

    @Tag("proof")
    @ParameterizedTest
    @SampleOf(
            csv = @CsvSource({
                "uppercase-datagram-lost, 3, lucky, server",
                "gcd-greetings, 3, m, m1",
                "gcd-birthday-election, 3, student, leader",
                "arbitrage-bellman-ford, 3, detector, feed",
                "chord-lab, 3, n, n1",
                "bitcoin-lab --set nodes.client.params.height=5, 3, client, peer",
                "gossip-lab, 3, peer, seed1",
                "cristian-lab, 3, laptop, server",
                "berkeley-lab, 3, sols, mit",
                "ring-process-five-starts, 3, p, p2",
                "torrent-server-against-peers, peer=3, peer, seed"
            }))
    void eachOptionGivesTheDigestOfItsLongForm(String lab, String nodes, String group, String victim) {
        String run = lab + " --until 9s ";
        int own = json("run " + lab + " --set stop.max-events=1").path("faults").size();

        assertEquals(digest(run + "--set nodes." + group + ".count=3"), digest(run + "--nodes " + nodes));
        assertEquals(digest(run + "--set network.loss=10%"), digest(run + "--loss 10%"));
        assertEquals(digest(run + "--set network.latency=300ms"), digest(run + "--latency 300ms"));
        assertEquals(
                digest(run + "--set faults[" + own + "]={at: 2s, for: 3s, crash: " + victim + "}"),
                digest(run + "--crash " + victim + "@2s+3s"));
        assertEquals(
                digest(run + "--set faults[" + own + "]={at: 2s, partition: {blocks: [" + victim + ", all]}}"),
                digest(run + "--partition " + victim + "@2s"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --partition p1,p2@30s+5s --crash p3@30s | --set faults[2]={at: 30s, for: 5s, partition: [[p1, p2], all]} --set faults[3]={at: 30s, crash: p3} --set stop.at=80s
                    --crash p1@2s --set faults=[] --crash p2@3s | --set faults=[{at: 2s, crash: p1}, {at: 3s, crash: p2}] --set stop.at=48s
                    --crash p1@50s+5s | --set faults[2]={at: 50s, for: 5s, crash: p1} --set stop.at=100s
                    --nodes 2 --set nodes.p.identity=[7, 3] | --set nodes.p.count=2 --set nodes.p.identity=[7, 3]
                    --loss 5% --set network.loss=5% | --set network.loss=5%
                    --loss 5% --set network=wan | --set network={preset: wan, loss: 5%}
                    --set nodes.p.start=2s --set nodes.p.start.every=1ms | --set nodes.p.start={at: 2s, every: 1ms}
                    --nodes 2 --set nodes.p2.start=3s | --nodes 2 --set nodes.p.start={every: 3s}
                    """)
    void twoWaysToAskGiveTheSameRun(String guess, String longForm) {
        assertEquals(digest(BULLY + " " + longForm), digest(BULLY + " " + guess));
    }

    @Test
    void theRecordOfAChangedRunReplays() {
        String digest = digest(BULLY + " --partition p1@30s+1s --set nodes.p2.start=3s --out saved");

        dsim("replay saved").assertSays(0, digest);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    run | --loss 5% --set network.loss=6% | network.loss=6%
                    run | --loss 5% --set network.loss= | network.loss=
                    run | --loss 5% --set network={loss: 6%} | --loss 5%
                    run | --nodes 5 --nodes p=6 | nodes.p.count
                    run | --nodes q=6 | --nodes q=6
                    run | --nodes 0 | --nodes 0
                    run | --set nodes.p8.start=1s | p8
                    run | --set faults[3]={at: 1s, crash: p1} | [2]
                    run | --crash p1@50s --set stop.at=40s | --crash p1@50s
                    hunt | --crash p8@1s | --crash p8@1s
                    sweep | --loss 1%,2% --vary network.loss=3%,4% | --vary
                    sweep | --loss 1%,200% | --loss 1%,200%
                    live run | --nodes 3 --set nodes.p.count=4 | --nodes 3
                    """)
    void aRefusalQuotesItsCause(String command, String options, String cause) {
        Said said = dsim(command + " " + BULLY + " " + options);

        assertEquals(2, said.exitCode());
        assertTrue(said.err().contains(cause), said.err());
    }

    @ParameterizedTest
    @CsvSource({
        "run bully-leader-crash --partition p1@30+2, 1",
        "run gcd-birthday-election --crash leader, 1",
        "run gcd-birthday-election --crash 5s, 1",
        "run bully-leader-crash --pause p3@30s+1s, 1",
        "run bully-leader-crash --crash p3@30s --restart p3@31s, 1",
    })
    void eachSuggestedCommandPasses(String guess, int choices) {
        List<String> commands = suggestions(guess);

        assertEquals(choices, commands.size());
        commands.forEach(command -> assertEquals(0, dsim(command).exitCode(), command));
    }

    @Test
    void equallyLargeGroupsAreOfferedTogetherAndOneByOne() {
        String run = "run torrent-server-against-peers ";

        assertEquals(
                List.of(run + "--nodes client=5 --nodes peer=5", run + "--nodes client=5", run + "--nodes peer=5"),
                suggestions(run + "--nodes=5"));
    }

    @Test
    void aListInASweepIsAVariation() {
        String sweep = "sweep " + BULLY + " --seeds 1..2 --fresh --crash p1@30s ";

        assertEquals(
                json(sweep + "--vary network.loss=0%,2% --vary nodes.p.count=3,4")
                        .required("answer"),
                json(sweep + "--loss 0%,2% --nodes 3,4").required("answer"));
    }

    @Test
    void aFailedRunOfASweepIsRepeatedWithTheShortOptions() {
        JsonNode sweep = json("sweep " + BULLY + " --seeds 1 --nodes 3 --loss 0%,100%");

        assertEquals(
                "dsim run " + BULLY + " --nodes 3 --seed 1 --loss 100%",
                sweep.findValue("replay").asString());
    }

    @Test
    void aHuntNamesTheGroup() {
        assertTrue(json("hunt " + BULLY + " --seeds 1 --nodes 3")
                .get("answer")
                .toString()
                .contains("nodes.p.count=3"));
    }

    @Test
    void aLiveRunCarriesOutAnAddedCrash() {
        JsonNode run =
                json("live run " + BULLY + " --nodes 2 --set faults=[] --set expect=[] --crash p1@100ms --for 300ms");

        assertEquals(1, run.at("/faults/0/affected").asInt(), run.toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    --set faults=[{at: 1s, crash: p1}] | --set faults[2]={at: 1s, crash: p1} | {at: 5s, crash: leader}
                    --crash p1@40s --until 35s | --crash p1@40s --until 41s | p1@40s
                    """)
    void warnsIfThePlanIsNotWhatItSeems(String surprising, String plain, String subject) {
        assertTrue(json("run " + BULLY + " " + surprising)
                .path("warnings")
                .toString()
                .contains(subject));
        assertFalse(
                json("run " + BULLY + " " + plain).path("warnings").toString().contains(subject));
    }

    /// Each of these entries has an `else`, which is meant for a node that a smaller count removes.
    @ParameterizedTest
    @CsvSource({"chord-lab, workload[0].node", "chord-join-and-query, workload[2].node", "gossip-lab, faults[0].crash"})
    void noOtherNodeStandsInForATypedNode(String scenario, String path) {
        Said said = dsim("run " + scenario + " --set " + path + "=80");

        assertEquals(2, said.exitCode());
        assertTrue(said.err().contains("'80'"), said.err());
        dsim("run " + scenario + " --set " + path + "=gone").assertSays(2, "'gone'");
    }

    @ParameterizedTest
    @CsvSource({"1, p2", "2, p5", "3, p6", "6, p9"})
    void aGroupThatOmitsNodesGetsTheTypedSize(int size, String leader) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 5s}\nnodes: {p: {run: bully, count: 7, without: [p1, p3, p4]}}");

        JsonNode election = json("run s.yaml --nodes " + size).get("elections").get(0);

        assertEquals(size, election.get("starters").asInt());
        assertEquals(leader, election.get("leader").asString());
    }

    @ParameterizedTest
    @ValueSource(strings = {"--nodes 3,6", "--vary nodes.p.count=5,8"})
    void aSweepShowsTheNodesThatRan(String sizes) throws IOException {
        Files.writeString(
                directory.resolve("s.yaml"),
                "stop: {at: 5s}\nnodes: {p: {run: bully, count: 6, without: [p2, p3]}}\nmeasure: [election.messages]");

        JsonNode sweep = json("sweep s.yaml --seeds 1 " + sizes);

        assertEquals(
                List.of("3", "6"),
                sweep.get("statistics").findValuesAsString("nodes.p.count").stream()
                        .distinct()
                        .toList());
        assertTrue(
                sweep.get("answer").toString().contains("with 6 nodes"),
                sweep.get("answer").toString());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    network.loss | 5% | --loss 5%
                    nodes.p.count | 1 | --nodes 1
                    nodes.q.count | 9 | --nodes q=9
                    faults | [{at: 1s, crash: q}, {at: 2s, crash: p1}] | --crash p1@2s
                    faults | [{at: 1s, crash: q}, {at: 2s, for: 1s, partition: {blocks: [[p1, q], all]}}] | --partition p1,q@2s+1s
                    faults | [{at: 1s, crash: q}, {at: 2s, restart: q}] | --set faults=[{at: 1s, crash: q}, {at: 2s, restart: q}]
                    faults | [{at: 2s, crash: p1}] | --set faults=[{at: 2s, crash: p1}]
                    """)
    void thePlaygroundShortensOnlyWhatMeansTheSame(String path, String value, String arguments) {
        Tree scenario = ScenarioDraft.value("{nodes: {p: {count: 3}, q: {}}, faults: [{at: 1s, crash: q}]}");

        assertEquals(arguments, String.join(" ", ShortOption.arguments((Tree.Mapping) scenario, path, value)));
    }

    @ParameterizedTest
    @CsvSource({
        "run ring-process-five-starts --crash p3@0s, run ring-process-five-starts --crash p3@1us",
        "run uppercase-datagram-lost --crash server@0s+2s, run uppercase-datagram-lost --crash server@1us+2s",
        "run gcd-birthday-election --crash student2@0s, run gcd-birthday-election --crash student2@200.001ms",
        "live run cristian-lab --latency 100ms, run cristian-lab --latency 100ms",
        "live run cristian-lab --loss 1%, run cristian-lab --loss 1%",
        "run cristian-lab --bandwidth 56kbit, run cristian-lab --set network.bandwidth=56kbit/s"
    })
    void anOptionThatCannotWorkLeadsToARunThatPasses(String guess, String meant) {
        assertEquals(List.of(meant), suggestions(guess));
        dsim(meant).assertSays(0);
    }

    @ParameterizedTest
    @CsvSource({
        "gcd-birthday-election --set nodes.student2.identity.days=1, 2, nodes.student.identity=[",
        "torrent-server-against-peers --set nodes.peer.up=0, 2, 10kbit/s",
        "arbitrage-bellman-ford --set nodes.detector.params.margin=0.5%, 2, tolerance",
        "cristian-lab --latency 11s, 1, answer-within",
        "cristian-lab --latency 6s, 1, answer-within"
    })
    void aQuestionWithoutAnAnswerNamesWhatToChange(String question, int exitCode, String setting) {
        Said said = dsim("run " + question + " --brief");

        said.assertSays(exitCode);
        assertTrue((said.out() + said.err()).contains(setting), said.out() + said.err());
    }
}
