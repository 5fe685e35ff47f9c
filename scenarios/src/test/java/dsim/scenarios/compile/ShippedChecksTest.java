package dsim.scenarios.compile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.document.Status;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.run.ScenarioRun;
import dsim.scenarios.testkit.SmallerInputs;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A shipped scenario still asks its question after a user has changed it.
class ShippedChecksTest {

    private static final AlgorithmRegistry REGISTRY = AlgorithmRegistry.ofClassPath();
    private static final int NODES_MAX = 100;

    private static ParseResult read(String name, String... set) {
        return new ScenarioReader(REGISTRY)
                .read(name + ".yaml", REGISTRY.scenarios(), Overrides.of(ImmutableList.copyOf(set)));
    }

    static Stream<String> shipped() {
        return REGISTRY.scenarios().names().stream();
    }

    @ParameterizedTest
    @MethodSource("shipped")
    void marksOnlyNumbersAndKeepsAnUnmarkedCheck(String name) {
        List<Tree> checks = read(name).draft().orElseThrow().list("expect");

        assertFalse(checks.stream().allMatch(RemovedChecks::isMarked));
        for (Tree check : Iterables.filter(checks, RemovedChecks::isMarked)) {
            assertTrue(
                    Stream.of("within", "metric")
                            .anyMatch(key -> ((Tree.Mapping) check).value(key).isPresent()),
                    FlowText.of(check));
        }
    }

    @ParameterizedTest
    @MethodSource("shipped")
    @Tag("proof")
    void doesNotPassIfAllMessagesAreLost(String name) {
        Stream<String> smaller = SmallerInputs.fewerNodes(read(name).orThrow(), NODES_MAX).stream();
        Scenario deaf = read(
                        name,
                        Stream.concat(smaller, Stream.of("network.loss=100%", "network.links="))
                                .toArray(String[]::new))
                .orThrow();

        assertNotEquals(Status.PASS, ScenarioRun.evaluate(deaf).outcome());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        bully-leader-crash          | nodes.p.params.probe-every=never
        bully-coordinator-collapses | network.loss=20% seed=1
        chord-partition             | network.loss=90%
        arbitrage-feed-restarts     | faults[1].restart=careful faults[0].crash=[feed,careful]
        torrent-seed-leaves         | nodes.peer.params.selection=random
        """)
    void failsIfAChangeDefeatsItsPurpose(String name, String changes) {
        assertEquals(
                Status.FAIL,
                ScenarioRun.evaluate(read(name, changes.split(" ", -1)).orThrow())
                        .outcome());
    }

    /// The length and the kinds of a storm follow the checks, so a new check can change them. The digests are from
    /// 0.8.0.
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        arbitrage-calm-feed     | 6536adfb9cb300dc06475a3a5d936b9e
        arbitrage-skewed-clocks | 3b77a8ca8c334e3cd8c4c9c7859d646e
        torrent-seed-leaves     | cdbbeaa52b7c7a0538ea594e54abd51f
        """)
    @Tag("proof")
    void drawsTheReleasedStorm(String name, String digest) {
        Scenario stormed = read(name, "seed=5", "chaos.storm=true").orThrow();

        assertEquals(digest, ScenarioRun.evaluate(stormed).digest());
    }

    /// The digest is from 0.8.0, when small rings did not report all their fingers.
    @Test
    void drawsTheReleasedStormOfChord() {
        Scenario stormed = read(
                        "chord-partition", "seed=5", "chaos.storm=true", "nodes.n.params.report-all-fingers=false")
                .orThrow();

        assertEquals(
                "5430429e494455de849d832f904a4678",
                ScenarioRun.evaluate(stormed).digest());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 5, 6, 10, 13})
    void theCoordinatorCollapsesInAGroupOfAnotherSize(int count) {
        String size = "nodes.p.count=" + count;

        RunResult result =
                ScenarioRun.evaluate(read("bully-coordinator-collapses", size).orThrow());

        assertEquals(Status.PASS, result.outcome());
        assertEquals(
                ScenarioRun.evaluate(read(
                                        "bully-coordinator-collapses",
                                        size,
                                        "faults[0].crash=p" + count,
                                        "workload[0].node=" + (count > 5 ? "p5" : "p1"))
                                .orThrow())
                        .digest(),
                result.digest());
    }
}
