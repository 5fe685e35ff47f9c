package dsim.scenarios.bench;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.time.Duration;
import java.util.function.LongConsumer;

/// The timers of failure detectors: a heartbeat every second cancels and restarts a timeout of three seconds. One
/// timeout in a hundred fires.
final class Timers {

    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final double LEFT_ALONE = 0.01;
    private static final long STEPS = 200_000;

    /// The time at which the number of queued timers, including cancelled ones, becomes constant.
    private static final Duration STEADY = TIMEOUT.plus(PERIOD);

    /// The nodes send no messages.
    sealed interface Message {
        record Nothing() implements Message {}
    }

    private enum Wait {
        PERIOD,
        TIMEOUT
    }

    private Timers() {}

    static Workload.Execution start(Engine engine, int size) {
        SteppedExecution.Counter periods = new SteppedExecution.Counter();
        return new SteppedExecution(
                periods,
                engine == Engine.BASELINE ? baseline(size, periods) : ours(engine, size, periods),
                STEPS * PERIOD.toNanos() / size,
                STEADY.toNanos());
    }

    private static LongConsumer ours(Engine engine, int size, SteppedExecution.Counter periods) {
        return Worlds.ofSize(size, 1, 1, 0)
                .run(
                        engine,
                        Worlds.wire(Message.class),
                        (Context<Message, Wait> context) -> new Watch(context, periods));
    }

    private static final class Watch implements Actor<Message, Wait> {
        private final Context<Message, Wait> context;
        private final SteppedExecution.Counter periods;
        private final Rng chance;

        private Watch(Context<Message, Wait> context, SteppedExecution.Counter periods) {
            this.context = context;
            this.periods = periods;
            this.chance = context.random("left alone");
        }

        @Override
        public void onStart() {
            context.setTimer(Wait.PERIOD, Duration.ofNanos(chance.between(1, PERIOD.toNanos())));
        }

        @Override
        public void onMessage(Address from, Message message) {}

        @Override
        public void onTimer(Wait timer) {
            if (timer == Wait.PERIOD) {
                periods.count++;
                context.setTimer(Wait.PERIOD, PERIOD);
                if (!chance.chance(LEFT_ALONE)) {
                    context.cancelTimer(Wait.TIMEOUT);
                    context.setTimer(Wait.TIMEOUT, TIMEOUT);
                }
            }
        }
    }

    private static LongConsumer baseline(int size, SteppedExecution.Counter periods) {
        MinimalSimulator world = new MinimalSimulator(1, 1, 0);
        StreamKey key = StreamKey.of(Seed.of(1), "node");
        for (int i = 0; i < size; i++) {
            new Peer(world, new Rng(key.with(i)), periods).start();
        }
        return world::runUntil;
    }

    private static final class Peer implements MinimalSimulator.Node {
        private final MinimalSimulator world;
        private final Rng chance;
        private final SteppedExecution.Counter periods;
        private MinimalSimulator.Timer timeout;

        private Peer(MinimalSimulator world, Rng chance, SteppedExecution.Counter periods) {
            this.world = world;
            this.chance = chance;
            this.periods = periods;
            this.timeout = world.setTimer(this, Wait.TIMEOUT, TIMEOUT.toNanos());
        }

        private void start() {
            world.setTimer(this, Wait.PERIOD, chance.between(1, PERIOD.toNanos()));
        }

        @Override
        public void onMessage(MinimalSimulator.Node from, Object message) {}

        @Override
        public void onTimer(MinimalSimulator.Timer timer) {
            if (timer.value == Wait.PERIOD) {
                periods.count++;
                world.setTimer(this, Wait.PERIOD, PERIOD.toNanos());
                if (!chance.chance(LEFT_ALONE)) {
                    timeout.cancel();
                    timeout = world.setTimer(this, Wait.TIMEOUT, TIMEOUT.toNanos());
                }
            }
        }
    }
}
