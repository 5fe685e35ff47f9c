package dsim.scenarios.catalogue;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipObservation.NeighboursAdded;
import dsim.algorithms.gossip.protocol.lab.Census.Answer.Listed;
import dsim.random.Seed;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.run.ScenarioRun;
import dsim.testkit.SeededTest;
import java.util.Map;
import java.util.TreeMap;

/** The seeds know how many links each peer has, as far as peers report them. */
class GossipCensusTest {

    private static final String SCENARIO = """
            stop: {at: 40s}
            network: {latency: 5ms..50ms}
            nodes:
              seed: {run: gossip-lab-seed, count: 3}
              peer:
                run: gossip-lab-peer
                count: 30
                start: {every: 200ms}
                params: {dialect: degrees, attach: preferential, messages: 0}
              census: {run: gossip-lab-census, start: {at: 30s}}
            """;

    @SeededTest(seeds = 20)
    void findsTheDegreesOfAllPeers(Seed seed) {
        Map<Address, Integer> links = new TreeMap<>();
        Map<Address, Integer> counted = new TreeMap<>();

        ScenarioRun.of(
                new ScenarioReader(AlgorithmRegistry.ofClassPath())
                        .read("census.yaml", SCENARIO)
                        .orThrow()
                        .withSeed(seed),
                event -> {
                    if (event.subject() instanceof NeighboursAdded added) {
                        links.merge(event.node(), added.neighbours().size(), Integer::sum);
                    } else if (event.subject() instanceof Listed list) {
                        list.peers().forEach(peer -> counted.merge(peer.address(), peer.degree(), Math::max));
                    }
                });

        assertEquals(links, counted);
    }
}
