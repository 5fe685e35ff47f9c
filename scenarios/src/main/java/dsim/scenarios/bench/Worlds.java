package dsim.scenarios.bench;

import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.codec.RecordTransport;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Loss;
import dsim.network.Network;
import dsim.network.Order;
import dsim.random.Seed;
import dsim.sim.Limits;
import dsim.sim.Simulation;
import dsim.trace.Digest;
import java.time.Duration;
import java.util.function.LongConsumer;

/// Creates the simulations of the workloads.
final class Worlds {

    /// The addresses of the nodes, and a simulation without actors.
    @SuppressWarnings("ArrayRecordComponent") // actors draw from it, as quickly as the baseline's do
    record World(Address[] addresses, Simulation.Builder plan) {

        /// Starts the same actor at each address, and returns what runs them until an instant.
        <M, T> LongConsumer run(Engine engine, RecordTransport<M> wire, ActorFactory<M, T> actor) {
            for (Address address : addresses) {
                plan.node(address, actor, wire);
            }
            if (engine == Engine.DSIM_DIGEST) {
                plan.sink(new Digest());
            }
            Simulation simulation = plan.build();
            return nanos -> simulation.runUntil(Duration.ofNanos(nanos));
        }
    }

    private Worlds() {}

    /// Nodes with exponential latency above a minimum, independent loss and reordering; effectively without limits.
    static World ofSize(int size, long minNanos, long meanNanos, double loss) {
        Address[] addresses = new Address[size];
        for (int i = 0; i < size; i++) {
            addresses[i] = Address.of("n" + i, 1).withIndex(i);
        }
        Link link = Link.of(Latency.exponential(Duration.ofNanos(minNanos), Duration.ofNanos(minNanos + meanNanos)))
                .withLoss(loss > 0 ? Loss.independent(loss) : Loss.none())
                .withOrder(Order.ANY);
        Simulation.Builder plan = Simulation.with(Seed.of(1))
                .network(key -> Network.builder(size, link).build(key))
                .limits(new Limits(Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE, 1 << 20));
        return new World(addresses, plan);
    }

    static <M> RecordTransport<M> wire(Class<M> messages) {
        return RecordTransport.datagram(messages);
    }
}
