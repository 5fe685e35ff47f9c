package dsim.algorithms.clocks.history;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.algorithm.GroupContext;
import dsim.algorithms.clocks.protocol.Adjustment;
import dsim.algorithms.clocks.protocol.ClockObservation.Corrected;
import dsim.algorithms.clocks.protocol.ClockObservation.Estimated;
import dsim.algorithms.clocks.protocol.ClockOrigin;
import dsim.algorithms.clocks.protocol.CristianClient;
import dsim.algorithms.clocks.protocol.CristianConfig;
import dsim.algorithms.clocks.protocol.TimeServer;
import dsim.algorithms.clocks.wire.CristianMessage;
import dsim.algorithms.clocks.wire.TimeFormat;
import dsim.algorithms.clocks.wire.TimeFormat.Dialect;
import dsim.algorithms.clocks.wire.Zone;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.sim.NodeClock;
import dsim.sim.Simulation;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.LongSummaryStatistics;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.ToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The mean error of the answer with the shortest round trip of k. Two correct clocks, so each correction is an error. */
class CristianErrorTest {

    private static final Address SERVER = Address.of("server", 1);
    private static final Address CLIENT = Address.of("client", 1);
    private static final double MILLIS = 1e6;
    private static final int SAMPLES = 20_000;

    /** The mean of all corrections, and how many attempts each took. */
    private record Measured(double errorMillis, double attempts) {}

    private static double measured(Latency latency, int tries) {
        return measured(latency, tries, Optional.empty()).errorMillis();
    }

    private static Measured measured(Latency latency, int tries, Optional<Duration> accuracy) {
        TimeFormat format = new TimeFormat(Dialect.OWN, new Zone(ZoneOffset.UTC));
        GroupContext<TimeServer.Config> server = new GroupContext<>(
                "server",
                new TimeServer.Config(Duration.ZERO, Optional.empty(), format),
                ImmutableMap.of(),
                ImmutableMap.of());
        GroupContext<CristianConfig> client = new GroupContext<>(
                "client",
                new CristianConfig(
                        SERVER,
                        tries,
                        accuracy,
                        Duration.ofMillis(10),
                        0,
                        Duration.ofSeconds(10),
                        Optional.of(Duration.ofSeconds(1)),
                        Adjustment.NONE,
                        format,
                        CristianConfig.Bug.NONE,
                        true,
                        Optional.empty(),
                        true,
                        ClockOrigin.SCENARIO),
                ImmutableMap.of("client", ImmutableList.of(CLIENT)),
                ImmutableMap.of());
        LongSummaryStatistics errors = new LongSummaryStatistics();
        AtomicLong attempts = new AtomicLong();
        Simulation simulation = Simulation.with(Seed.of(1))
                .network(key -> Network.builder(2, Link.of(latency)).build(key))
                .node(
                        SERVER,
                        (Context<CristianMessage, TimeServer.Timer> context) -> new TimeServer(server, context),
                        format.transport(),
                        NodeClock.PERFECT,
                        Duration.ZERO)
                .node(
                        CLIENT,
                        (Context<CristianMessage, CristianClient.Timer> context) -> new CristianClient(client, context),
                        format.transport(),
                        NodeClock.PERFECT,
                        Duration.ZERO)
                .sink(event -> {
                    if (event.subject() instanceof Corrected corrected) {
                        errors.accept(corrected.by().abs().toNanos());
                    } else if (event.subject() instanceof Estimated) {
                        attempts.incrementAndGet();
                    }
                })
                .build();
        while (errors.getCount() < SAMPLES) {
            simulation.runUntil(simulation.elapsed().plusSeconds(100));
        }
        return new Measured(errors.getAverage() / MILLIS, (double) attempts.get() / errors.getCount());
    }

    /** The same, by a program of ten lines. */
    private static double expected(ToDoubleFunction<Random> delay, int tries) {
        Random random = new Random(7);
        double sum = 0;
        int samples = 400_000;
        for (int i = 0; i < samples; i++) {
            double shortest = Double.MAX_VALUE;
            double error = 0;
            for (int k = 0; k < tries; k++) {
                double there = delay.applyAsDouble(random);
                double back = delay.applyAsDouble(random);
                if (there + back < shortest) {
                    shortest = there + back;
                    error = Math.abs(there - back) / 2;
                }
            }
            sum += error;
        }
        return sum / samples;
    }

    @Test
    void isASixthOfTheRangeOfUniformDelaysAfterOneTry() {
        Latency latency = Latency.uniform(Duration.ofMillis(10), Duration.ofMillis(70));

        assertEquals(60.0 / 6, measured(latency, 1), 0.15);
    }

    @Tag("proof")
    @Test
    void matchesTheoryForUniformDelays() {
        Latency latency = Latency.uniform(Duration.ofMillis(10), Duration.ofMillis(70));

        assertEquals(60.0 / 6, measured(latency, 2), 0.15, "the better of two gains nothing");
        for (int tries : new int[] {4, 8, 16}) {
            assertEquals(
                    expected(random -> 60 * random.nextDouble(), tries),
                    measured(latency, tries),
                    0.15,
                    "k = " + tries);
        }
    }

    @Tag("proof")
    @Test
    void matchesTheoryForExponentialDelays() {
        Latency latency = Latency.exponential(Duration.ofMillis(10), Duration.ofMillis(30));

        assertEquals(20.0 / 2, measured(latency, 1), 0.25);
        assertEquals(20.0 * 5 / 16, measured(latency, 2), 0.2);
        for (int tries : new int[] {4, 8, 16}) {
            assertEquals(
                    expected(random -> -20 * Math.log(1 - random.nextDouble()), tries),
                    measured(latency, tries),
                    0.1,
                    "k = " + tries);
        }
    }

    /**
     * On average 1/P attempts, where P is the probability that half a round trip is at most the bound above the least delay. Both
     * delays together are then at most 2 · bound above theirs: (2 · bound / width)² / 2 for uniform delays, and 1 − (1 + x)e^(−x)
     * with x = 2 · bound / mean for exponential ones.
     */
    @Tag("proof")
    @Test
    void needsTheNumberOfAttemptsOfTheory() {
        Latency uniform = Latency.uniform(Duration.ofMillis(10), Duration.ofMillis(70));
        Latency exponential = Latency.exponential(Duration.ofMillis(10), Duration.ofMillis(30));

        for (int bound : new int[] {10, 15, 30}) {
            Optional<Duration> wanted = Optional.of(Duration.ofMillis(bound));
            double x = 2.0 * bound / 20;

            assertEquals(
                    2 / Math.pow(2.0 * bound / 60, 2),
                    measured(uniform, 10_000, wanted).attempts(),
                    0.4,
                    "uniform, " + bound + " ms");
            assertEquals(
                    1 / (1 - (1 + x) * Math.exp(-x)),
                    measured(exponential, 10_000, wanted).attempts(),
                    0.1,
                    "exponential, " + bound + " ms");
        }
    }
}
