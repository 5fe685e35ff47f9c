package dsim.sim;

import static dsim.sim.World.MS;
import static dsim.sim.World.starting;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dsim.actor.Context;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.sim.World.Say;
import dsim.sim.World.Wait;
import dsim.testkit.SeededTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Whether a run is quiescent does not depend on the delay of a cancelled timer.
class CancelledTimerTest {

    private static final Wait CANCELLED = new Wait.For("cancelled");
    private static final Wait KEPT = new Wait.For("kept");

    @ParameterizedTest
    @ValueSource(longs = {50, 101, 200, 268, 269, 900, 3_600_000})
    void isNotPending(long delayMillis) {
        World world = new World().node("a", starting(context -> setAndCancel(context, delayMillis)));

        assertTrue(world.build(1).runUntil(MS.multipliedBy(100)));
    }

    @ParameterizedTest
    @ValueSource(longs = {50, 101, 200, 250, 260, 900})
    void doesNotHideATimerThatIsStillSet(long delayMillis) {
        World world = new World().node("a", starting(context -> {
            setAndCancel(context, delayMillis);
            context.setTimer(KEPT, MS.multipliedBy(250));
        }));
        Simulation simulation = world.build(1);

        assertFalse(simulation.runUntil(MS.multipliedBy(100)));
        assertTrue(simulation.runUntil(MS.multipliedBy(250)));
        assertEquals(List.of("250 TIMER a kept"), world.story());
    }

    private static void setAndCancel(Context<Say, Wait> context, long delayMillis) {
        context.setTimer(CANCELLED, MS.multipliedBy(delayMillis));
        context.cancelTimer(CANCELLED);
    }

    /// The oracle is the same run without stops. That run is idle from its last event on.
    @SeededTest(seeds = 40)
    void leavesTheRunAsItIsWhereverItStops(Seed seed) {
        World whole = restless(seed);
        Simulation reference = whole.build(1);
        reference.runUntilQuiescent();
        World stopped = restless(seed);
        Simulation simulation = stopped.build(1);

        Duration last = reference.elapsed();
        for (Duration end = Duration.ZERO; end.compareTo(last) < 0; end = end.plusMillis(7)) {
            assertFalse(simulation.runUntil(end));
        }

        assertTrue(simulation.runUntil(last));
        assertEquals(whole.story(), stopped.story());
    }

    /// Nodes that set, move and cancel timers at random for a while.
    private static World restless(Seed seed) {
        World world = new World();
        for (int node = 0; node < 20; node++) {
            Rng rng = new Rng(StreamKey.of(seed, "node" + node));
            world.node("n" + node, context -> new World.Script() {
                private int stepsLeft = 30;

                @Override
                public void onStart() {
                    onTimer(KEPT);
                }

                @Override
                public void onTimer(Wait fired) {
                    for (int step = 0; step < 3 && stepsLeft > 0; step++, stepsLeft--) {
                        context.setTimer(anyTimer(), MS.multipliedBy(rng.below(400)));
                        context.cancelTimer(anyTimer());
                    }
                }

                private Wait anyTimer() {
                    return new Wait.For("t" + rng.below(4));
                }
            });
        }
        return world;
    }
}
