package dsim.sim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Address;
import dsim.fault.Fault;
import dsim.fault.Target;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.network.TcpModel;
import dsim.random.Seed;
import dsim.testkit.ActorScript;
import dsim.testkit.ScriptLaws;
import dsim.testkit.SimulatedStage;
import dsim.trace.TraceEvent;
import dsim.trace.TraceSink;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Random scripts obey the [ScriptLaws] on slow, lossy and cut networks, with and without simulated sockets.
class ScriptedActorsTest {

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void obeyTheLaws(boolean usesSockets) {
        assertLawful(0, 300, usesSockets);
    }

    @Tag("release")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void obeyTheLawsInThousandsOfRuns(boolean usesSockets) {
        assertLawful(300, 4000, usesSockets);
    }

    private static void assertLawful(int from, int to, boolean usesSockets) {
        Map<String, Integer> firstSeeds = new TreeMap<>();
        int arrivals = 0;
        for (int seed = from; seed < to; seed++) {
            boolean losesPackets = seed % 4 != 0;
            ScriptLaws laws = run(seed, usesSockets, losesPackets);
            arrivals += laws.arrivals().size();
            for (String law : laws.brokenInSimulator(losesPackets)) {
                firstSeeds.putIfAbsent(law, seed);
            }
        }
        assertEquals(Map.of(), firstSeeds);
        assertTrue(arrivals > 5 * (to - from), arrivals + " arrivals");
    }

    private static ScriptLaws run(int seed, boolean usesSockets, boolean losesPackets) {
        ActorScript script = ActorScript.of(seed, /* hasRaces= */ true);
        ScriptLaws laws = new ScriptLaws(script, usesSockets);
        SimulatedStage stage = new SimulatedStage(Seed.of(seed), usesSockets);
        disturb(stage, new SplittableRandom(~seed), losesPackets);
        stage.plan().sink(new TraceSink() {
            @Override
            public void on(TraceEvent event) {}

            @Override
            public void onLostWithConnection(TraceEvent drop) {
                laws.onDrop(drop);
            }
        });
        script.run(stage, laws);
        return laws;
    }

    private static void disturb(SimulatedStage stage, SplittableRandom random, boolean losesPackets) {
        stage.setLink(
                Link.of(Latency.uniform(Duration.ofNanos(1000), Duration.ofMillis(random.nextBoolean() ? 3 : 400)))
                        .withLoss(random.nextBoolean() || !losesPackets ? Loss.none() : Loss.independent(0.2)));
        stage.plan()
                .tcp(ActorScript.pick(random, List.of(TcpModel.values())))
                .encoding(ActorScript.pick(random, List.of(Encoding.values())))
                .tcpTimeout(Duration.ofSeconds(2));
        if (random.nextInt(3) == 0) {
            stage.startLate(ActorScript.pick(random, ActorScript.NODES), Duration.ofMillis(random.nextInt(4000)));
        }
        if (random.nextInt(3) == 0 && losesPackets) {
            stage.inject(
                    Duration.ofMillis(random.nextInt(4000)),
                    Optional.of(Duration.ofSeconds(5)),
                    new Fault.Cut(Target.of(Address.of("a", 1)), Target.of(Address.of("b", 1)), random.nextBoolean()));
        }
    }
}
