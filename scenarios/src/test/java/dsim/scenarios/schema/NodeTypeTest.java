package dsim.scenarios.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.Algorithm;
import dsim.algorithm.GroupContext;
import dsim.algorithm.Param;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.yaml.Diagnostic;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeTypeTest {

    private record Config(
            @Param(value = "whom it sends to", byDefault = "p1")
            Address peer,

            @Param(value = "whom it sends to next", absent = "none")
            Optional<Address> next) {}

    private record Word(int value) {}

    private record Caller(GroupContext<Config> group, Context<Word, Integer> context) implements Actor<Word, Integer> {

        @Override
        public void onMessage(Address from, Word message) {}
    }

    private static final ScenarioReader VIRTUAL = new ScenarioReader(AlgorithmRegistry.of(ImmutableList.of(
            Algorithm.named("caller", Config.class, Word.class, Caller::new).build())));

    private static final Address P2_LIVE = Address.of("127.0.0.1", 40_002);

    private static final ScenarioReader LIVE = VIRTUAL.live(ImmutableMap.of(Group.address("p2"), P2_LIVE));

    private static ParseResult read(ScenarioReader reader, String peer) {
        return reader.read("calls.yaml", """
                stop: {at: 1s}
                nodes:
                  c: {run: caller, params: {peer: '%s'}}
                  p: {run: caller, count: 3}
                """.formatted(peer));
    }

    private static Address peer(ScenarioReader reader, String peer) {
        return ((Config) read(reader, peer).orThrow().groups().get(0).program().config()).peer();
    }

    @Test
    void acceptsNodesOfAllGroups() {
        assertEquals(Address.of("p2", 1), peer(VIRTUAL, "p2"));
        assertEquals(Address.of("c", 1), peer(VIRTUAL, "c"));
    }

    @Test
    void acceptsLiveAddresses() {
        assertEquals(P2_LIVE, peer(LIVE, "p2"));
        assertEquals(Address.of("p3", 1), peer(LIVE, "p3"));
        assertEquals(Address.of("cs2.seattleu.edu", 23_600), peer(LIVE, "cs2.seattleu.edu:23600"));
        assertEquals(Address.of("::1", 23_600), peer(LIVE, "[::1]:23600"));
    }

    @ParameterizedTest
    @CsvSource({"'', ''", "next: none, ''", "next: p2, p2"})
    void isOptional(String params, String host) {
        Scenario scenario = VIRTUAL.read(
                        "calls.yaml", "{stop: {at: 1s}, nodes: {p: {run: caller, count: 3, params: {" + params + "}}}}")
                .orThrow();

        Config config = (Config) scenario.groups().get(0).program().config();
        assertEquals(host, config.next().map(Address::host).orElse(""));
    }

    @Test
    void reportsTheParameterOfAnInvalidDefault() {
        String report = VIRTUAL.read("calls.yaml", "{stop: {at: 1s}, nodes: {c: {run: caller}}}")
                .problemReport();

        assertTrue(report.startsWith("calls.yaml"), report);
        assertTrue(report.contains("{peer:"), report);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            p9              | unknown node 'p9': group p has p1..p3.
            p               | 'p' has 3 nodes: name one of them, such as 'p1'.
            localhost:23600 | 'localhost:23600' is a real network address, which only live runs accept: name a node.
            """)
    void rejectsUnknownNodes(String peer, String says) {
        assertEquals(
                List.of(says),
                read(VIRTUAL, peer).problems().stream()
                        .map(Diagnostic::sentence)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            p9            | unknown node 'p9': group p has p1..p3.
            localhost:0   | port 0 cannot be reached: localhost:0.
            localhost:http| expected an address HOST:PORT, found 'localhost:http'.
            localhost:70000 | a port must be 0 to 65535, not 70000.
            """)
    void rejectsInvalidLiveAddresses(String peer, String says) {
        assertEquals(
                List.of(says),
                read(LIVE, peer).problems().stream().map(Diagnostic::sentence).toList());
    }
}
