package dsim.scenarios.bench;

import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import java.util.Arrays;
import java.util.function.LongConsumer;

/// Gossip by flooding on a random graph: each node links to four random nodes, so the mean degree is 8. Ten nodes start
/// a rumour each; a node forwards each new rumour to all neighbours. Latency is 1 ms + exponential with mean 9 ms,
/// without loss.
final class Flood implements Workload.Execution {

    private static final int LINKS_DRAWN = 4;
    private static final int RUMOURS = 10;
    private static final int NONE = -1;
    private static final long MIN_NANOS = 1_000_000;
    private static final long MEAN_NANOS = 9_000_000;
    private static final long LONG_ENOUGH = 10_000_000_000L;

    /// Messages between the nodes.
    sealed interface Message {
        record Rumour(int number) implements Message {}
    }

    private enum Wait {
        NOTHING
    }

    private final Engine engine;
    private final int size;
    private final int[][] neighbours;
    private final SteppedExecution.Counter delivered = new SteppedExecution.Counter();
    private Runnable flood = () -> {};

    Flood(Engine engine, int size) {
        this.engine = engine;
        this.size = size;
        this.neighbours = graph(size);
    }

    private static int[][] graph(int size) {
        Rng chance = new Rng(StreamKey.of(Seed.of(1), "graph"));
        int[] degree = new int[size];
        int[] ends = new int[2 * LINKS_DRAWN * size];
        for (int i = 0; i < ends.length; i += 2) {
            ends[i] = i / 2 % size;
            ends[i + 1] = chance.below(size);
            degree[ends[i]]++;
            degree[ends[i + 1]]++;
        }
        int[][] neighbours = new int[size][];
        for (int node = 0; node < size; node++) {
            neighbours[node] = new int[degree[node]];
        }
        for (int i = 0; i < ends.length; i += 2) {
            neighbours[ends[i]][--degree[ends[i]]] = ends[i + 1];
            neighbours[ends[i + 1]][--degree[ends[i + 1]]] = ends[i];
        }
        return neighbours;
    }

    @Override
    public void prepare() {
        flood = engine == Engine.BASELINE ? baseline() : ours();
    }

    @Override
    public long advance() {
        long before = delivered.count;
        flood.run();
        return delivered.count - before;
    }

    private Runnable ours() {
        Worlds.World world = Worlds.ofSize(size, MIN_NANOS, MEAN_NANOS, 0);
        LongConsumer run = world.run(engine, Worlds.wire(Message.class), (Context<Message, Wait> context) -> {
            int node = context.self().index();
            Address[] peers = Arrays.stream(neighbours[node])
                    .mapToObj(peer -> world.addresses()[peer])
                    .toArray(Address[]::new);
            return new Gossip(context, peers, node < RUMOURS ? node : NONE, delivered);
        });
        run.accept(0);
        return () -> run.accept(LONG_ENOUGH);
    }

    private static final class Gossip implements Actor<Message, Wait> {
        private final Context<Message, Wait> context;
        private final Address[] peers;
        private final int own;
        private final SteppedExecution.Counter delivered;
        private int heard;

        private Gossip(Context<Message, Wait> context, Address[] peers, int own, SteppedExecution.Counter delivered) {
            this.context = context;
            this.peers = peers;
            this.own = own;
            this.delivered = delivered;
        }

        @Override
        public void onStart() {
            if (own != NONE) {
                hear(new Message.Rumour(own));
            }
        }

        @Override
        public void onMessage(Address from, Message message) {
            delivered.count++;
            hear((Message.Rumour) message);
        }

        private void hear(Message.Rumour rumour) {
            int bit = 1 << rumour.number();
            if ((heard & bit) == 0) {
                heard |= bit;
                for (Address peer : peers) {
                    context.send(peer, rumour);
                }
            }
        }
    }

    private Runnable baseline() {
        MinimalSimulator world = new MinimalSimulator(MIN_NANOS, MEAN_NANOS, 0);
        Peer[] all = new Peer[size];
        for (int i = 0; i < size; i++) {
            all[i] = new Peer(world, all, neighbours[i], delivered);
        }
        for (int i = 0; i < RUMOURS; i++) {
            all[i].hear(new Message.Rumour(i));
        }
        return () -> world.runUntil(LONG_ENOUGH);
    }

    private static final class Peer implements MinimalSimulator.Node {
        private final MinimalSimulator world;
        private final Peer[] all;
        private final int[] peers;
        private final SteppedExecution.Counter delivered;
        private int heard;

        private Peer(MinimalSimulator world, Peer[] all, int[] peers, SteppedExecution.Counter delivered) {
            this.world = world;
            this.all = all;
            this.peers = peers;
            this.delivered = delivered;
        }

        @Override
        public void onMessage(MinimalSimulator.Node from, Object message) {
            delivered.count++;
            hear((Message.Rumour) message);
        }

        private void hear(Message.Rumour rumour) {
            int bit = 1 << rumour.number();
            if ((heard & bit) == 0) {
                heard |= bit;
                for (int peer : peers) {
                    world.send(this, all[peer], rumour);
                }
            }
        }

        @Override
        public void onTimer(MinimalSimulator.Timer timer) {}
    }
}
