package dsim.scenarios.bench;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.time.Duration;
import java.util.function.LongConsumer;

/// The PHOLD benchmark (R. Fujimoto, 1990) over a network: latency 1 ms + exponential with mean 9 ms, 1 % loss. Each
/// node sends a new message every 250 ms to replace lost ones.
final class Phold {

    private static final int IN_FLIGHT = 4;
    private static final long MIN_NANOS = 1_000_000;
    private static final long MEAN_NANOS = 9_000_000;
    private static final double LOSS = 0.01;
    private static final long RESEND_NANOS = 250_000_000;
    private static final long STEPS = 200_000;

    /// Messages between the nodes.
    sealed interface Message {
        record Job(int hops, int origin) implements Message {}
    }

    private enum Wait {
        TO_RESEND
    }

    private Phold() {}

    static Workload.Execution start(Engine engine, int size) {
        SteppedExecution.Counter delivered = new SteppedExecution.Counter();
        return new SteppedExecution(
                delivered,
                engine == Engine.BASELINE ? baseline(size, delivered) : ours(engine, size, delivered),
                STEPS * (MIN_NANOS + MEAN_NANOS) / (IN_FLIGHT * (long) size),
                0);
    }

    private static LongConsumer ours(Engine engine, int size, SteppedExecution.Counter delivered) {
        Worlds.World world = Worlds.ofSize(size, MIN_NANOS, MEAN_NANOS, LOSS);
        return world.run(
                engine,
                Worlds.wire(Message.class),
                (Context<Message, Wait> context) -> new Job(context, world.addresses(), delivered));
    }

    private static final class Job implements Actor<Message, Wait> {
        private final Context<Message, Wait> context;
        private final Address[] all;
        private final int index;
        private final SteppedExecution.Counter delivered;
        private final Rng chance;

        private Job(Context<Message, Wait> context, Address[] all, SteppedExecution.Counter delivered) {
            this.context = context;
            this.all = all;
            this.index = context.self().index();
            this.delivered = delivered;
            this.chance = context.random("to");
        }

        @Override
        public void onStart() {
            for (int i = 0; i < IN_FLIGHT; i++) {
                send(0);
            }
            context.setTimer(Wait.TO_RESEND, Duration.ofNanos(chance.between(1, RESEND_NANOS)));
        }

        private void send(int hops) {
            context.send(all[chance.below(all.length)], new Message.Job(hops, index));
        }

        @Override
        public void onMessage(Address from, Message message) {
            delivered.count++;
            send(((Message.Job) message).hops() + 1);
        }

        @Override
        public void onTimer(Wait timer) {
            send(0);
            context.setTimer(timer, Duration.ofNanos(RESEND_NANOS));
        }
    }

    private static LongConsumer baseline(int size, SteppedExecution.Counter delivered) {
        MinimalSimulator world = new MinimalSimulator(MIN_NANOS, MEAN_NANOS, LOSS);
        Peer[] all = new Peer[size];
        StreamKey key = StreamKey.of(Seed.of(1), "node");
        for (int i = 0; i < size; i++) {
            all[i] = new Peer(world, all, i, new Rng(key.with(i)), delivered);
        }
        for (Peer peer : all) {
            peer.start();
        }
        return world::runUntil;
    }

    @SuppressWarnings("ArrayRecordComponent") // peers are never compared
    private record Peer(MinimalSimulator world, Peer[] all, int index, Rng chance, SteppedExecution.Counter delivered)
            implements MinimalSimulator.Node {

        private void start() {
            for (int i = 0; i < IN_FLIGHT; i++) {
                send(0);
            }
            world.setTimer(this, Wait.TO_RESEND, chance.between(1, RESEND_NANOS));
        }

        private void send(int hops) {
            world.send(this, all[chance.below(all.length)], new Message.Job(hops, index));
        }

        @Override
        public void onMessage(MinimalSimulator.Node from, Object message) {
            delivered.count++;
            send(((Message.Job) message).hops() + 1);
        }

        @Override
        public void onTimer(MinimalSimulator.Timer timer) {
            send(0);
            world.setTimer(this, timer.value, RESEND_NANOS);
        }
    }
}
