package dsim.testkit;

import com.google.common.collect.ImmutableList;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Storage;
import dsim.codec.ByteSink;
import dsim.codec.Transport;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.Target;
import dsim.live.Input.Planned.Act;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.sim.Encoding;
import dsim.sim.NodeClock;
import dsim.sim.Simulation;
import dsim.sim.socket.Host;
import dsim.sim.socket.HostPlan;
import dsim.sim.socket.Machine;
import dsim.sim.socket.PayloadTransport;
import dsim.sim.socket.Program;
import dsim.sim.socket.SocketEvent;
import dsim.testkit.HostContract.Cue;
import dsim.testkit.HostContract.Stage;
import dsim.testkit.HostContract.Told;
import dsim.testkit.HostContract.Wait;
import dsim.testkit.HostContract.Word;
import dsim.trace.TraceEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// A simulation as a stage. Its actors use either the direct routers, or the simulated sockets on which they meet
/// programs.
public final class SimulatedStage implements Stage {

    /// The time between two cues.
    public static final Duration GAP = Duration.ofMillis(400);

    private static final int PORT = 7000;
    private static final Address CLIENT = Address.of("program", 1);

    private final boolean usesSockets;
    private final Simulation.Builder plan;
    private final Map<String, Transport<Word>> transports = new LinkedHashMap<>();
    private final Map<String, ActorFactory<Word, Wait>> roles = new LinkedHashMap<>();
    private final Map<String, Duration> starts = new LinkedHashMap<>();
    private final ImmutableList.Builder<FaultSchedule.Entry> faults = ImmutableList.builder();
    private Link link = Link.of(Latency.uniform(Duration.ofMillis(1), Duration.ofMillis(3)));
    private Optional<Function<Machine, Program>> client = Optional.empty();

    public SimulatedStage(Seed seed, boolean usesSockets) {
        this.usesSockets = usesSockets;
        this.plan = Simulation.with(seed).encoding(Encoding.ALWAYS);
    }

    /// The simulation, for further settings.
    public Simulation.Builder plan() {
        return plan;
    }

    public void setLink(Link everywhere) {
        link = everywhere;
    }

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
    public void startLate(String name, Duration at) {
        starts.put(name, at);
    }

    @Override
    public void store(String name, Storage<Word> storage) {
        plan.storage(Address.of(name, 1), storage);
    }

    @Override
    public void crash(String name, Duration at) {
        inject(at, Optional.empty(), new Fault.Crash(Target.of(Address.of(name, 1))));
    }

    @Override
    public void disturb(Fault fault) {
        inject(Duration.ZERO, Optional.empty(), fault);
    }

    public void inject(Duration at, Optional<Duration> lasting, Fault fault) {
        faults.add(new FaultSchedule.Entry(at, lasting, fault, false, fault.toString()));
    }

    @Override
    public void follow(List<Cue> cues) {
        List<Duration> times = new ArrayList<>();
        Duration at = Duration.ZERO;
        for (Cue cue : cues) {
            at = cue.isAtOnce() ? at.plusNanos(1) : at.plus(GAP);
            times.add(at);
        }
        for (int i = 0; i < cues.size(); i++) {
            Cue cue = cues.get(i);
            Address node = Address.of(cue.node(), 1);
            switch (cue.act()) {
                case REQUEST -> plan.action(times.get(i), node, new Word.Number(i));
                case CRASH -> crash(cue.node(), times.get(i));
                case RESTART, RESTART_WITHOUT_STATE ->
                    inject(
                            times.get(i),
                            Optional.empty(),
                            new Fault.Restart(Target.of(node), cue.act() == Act.RESTART));
                case PAUSE -> {
                    int end = i + cues.subList(i, cues.size()).indexOf(new Cue(cue.node(), Act.RESUME));
                    inject(
                            times.get(i),
                            Optional.of(times.get(end).minus(times.get(i))),
                            new Fault.Pause(Target.of(node)));
                }
                default -> {}
            }
        }
    }

    @Override
    public Supplier<ByteString> askAndHalfClose(Address server, ByteString request) {
        ByteSink answer = new ByteSink();
        client = Optional.of(machine -> new HalfClosingClient(machine.host(), server.host(), request, answer));
        return () -> ByteString.of(answer.toByteArray());
    }

    private record HalfClosingClient(Host host, String server, ByteString request, ByteSink answer) implements Program {

        private static final int SOCKET = 1;

        HalfClosingClient {
            host.bind(SOCKET, Transport.Kind.STREAM, Address.of("0.0.0.0", 0), Host.Reuse.IMPLICIT);
            host.connect(SOCKET, Address.of(host.resolve(server).orElseThrow(), PORT));
        }

        @Override
        public void onEvent(SocketEvent event) {
            if (event instanceof SocketEvent.Connected) {
                host.write(SOCKET, new Word.Text("request"), request);
                host.shutdown(SOCKET);
            } else if (event instanceof SocketEvent.Received received) {
                answer.putBytes(received.bytes().toByteArray());
            }
        }

        @Override
        public void onAction(Object action) {}

        @Override
        public void run() {}

        @Override
        public boolean hasUnread(int socket) {
            return false;
        }

        @Override
        public void onEndOfRun() {}

        @Override
        public void close() {}
    }

    @Override
    public void run(BiConsumer<String, TraceEvent> reported) {
        boolean hasProgram = usesSockets || client.isPresent();
        roles.forEach((name, role) -> {
            Address node = Address.of(name, 1);
            plan.node(
                            node,
                            role,
                            Objects.requireNonNull(transports.get(name)),
                            NodeClock.PERFECT,
                            starts.getOrDefault(name, Duration.ZERO))
                    .host(node, new HostPlan(ImmutableList.of(name), PORT, node, usesSockets));
        });
        if (hasProgram) { // even a program that never starts gives all nodes their sockets
            plan.node(
                            CLIENT,
                            _ -> (_, _) -> {},
                            new PayloadTransport(),
                            NodeClock.PERFECT,
                            client.isPresent() ? GAP : Duration.ofDays(1))
                    .program(CLIENT, machine -> client.orElseThrow().apply(machine))
                    .host(CLIENT, new HostPlan(ImmutableList.of(), 0, CLIENT, true));
        }
        AtomicBoolean isOver = new AtomicBoolean();
        plan.network(key -> Network.builder(roles.size() + (hasProgram ? 1 : 0), link)
                        .build(key))
                .faults(new FaultSchedule(faults.build()))
                .sink(event -> {
                    if (!isOver.get()) {
                        reported.accept(event.node().host(), event);
                        isOver.set(event.subject() instanceof Told.Enough);
                    }
                })
                .build()
                .runUntil(Duration.ofMinutes(2));
    }
}
