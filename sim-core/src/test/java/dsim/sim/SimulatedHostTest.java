package dsim.sim;

import com.google.common.collect.ImmutableList;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.codec.Transport;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.testkit.HostContract;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;

/** The simulator fulfils the host contract. */
class SimulatedHostTest extends HostContract {

    @Override
    protected Stage stage() {
        return new VirtualStage();
    }

    private static final class VirtualStage implements Stage {

        private final Map<String, Transport<Word>> transports = new LinkedHashMap<>();
        private final Map<String, ActorFactory<Word, Wait>> roles = new LinkedHashMap<>();
        private FaultSchedule faults = FaultSchedule.none();

        @Override
        public Address join(String name, Transport<Word> transport) {
            transports.put(name, transport);
            return Address.of(name, 1);
        }

        @Override
        public Address absent() {
            return Address.of(transports.keySet().iterator().next(), 9);
        }

        @Override
        public void play(String name, ActorFactory<Word, Wait> role) {
            roles.put(name, role);
        }

        @Override
        public void crash(String name, Duration at) {
            Fault crash = new Fault.Crash(Target.of(Address.of(name, 1)));
            faults = new FaultSchedule(
                    ImmutableList.of(new FaultSchedule.Entry(at, Optional.empty(), crash, false, crash.toString())));
        }

        @Override
        public void disturb(Fault fault) {
            faults = new FaultSchedule(ImmutableList.of(
                    new FaultSchedule.Entry(Duration.ZERO, Optional.empty(), fault, false, fault.toString())));
        }

        /** Ends the run. */
        private static final class Ended extends RuntimeException {
            private static final long serialVersionUID = 1;
        }

        @Override
        public void run(BiConsumer<String, TraceEvent> reported) {
            Simulation.Builder plan = Simulation.with(SEED)
                    .network(key -> Network.builder(
                                    transports.size(),
                                    Link.of(Latency.uniform(Duration.ofMillis(1), Duration.ofMillis(3))))
                            .build(key))
                    .encoding(Encoding.ALWAYS)
                    .faults(faults)
                    .sink(event -> {
                        reported.accept(event.node().host(), event);
                        if (event.subject() instanceof Told.Enough) {
                            throw new Ended();
                        }
                    });
            roles.forEach(
                    (name, role) -> plan.node(Address.of(name, 1), role, Objects.requireNonNull(transports.get(name))));
            try {
                plan.build().runUntil(Duration.ofSeconds(10));
            } catch (ActorFailedException e) {
                if (!(e.getCause() instanceof Ended)) {
                    throw e;
                }
            }
        }
    }
}
