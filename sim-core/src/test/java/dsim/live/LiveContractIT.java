package dsim.live;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.Comparators;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.DisconnectReason;
import dsim.actor.Storage;
import dsim.codec.Transport;
import dsim.fault.Fault;
import dsim.fault.FaultSchedule;
import dsim.fault.plan.Targets;
import dsim.live.Input.Planned.Act;
import dsim.live.control.EmulatedNetwork;
import dsim.live.control.Script;
import dsim.network.Latency;
import dsim.network.Link;
import dsim.network.Network;
import dsim.random.Seed;
import dsim.testkit.ActorScript;
import dsim.testkit.HostContract;
import dsim.testkit.ScriptLaws;
import dsim.testkit.SimulatedStage;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The live host and the replay of its steps fulfil the host contract. */
class LiveContractIT extends HostContract {

    @Override
    protected Stage stage() {
        return new SocketStage();
    }

    /** Races are legitimate, so the live run has to equal the simulated run of at least one seed. */
    @Tag("proof")
    @ParameterizedTest
    @MethodSource("seeds")
    void deliversTheSameMessagesAsTheSimulator(int seed) {
        ActorScript script = ActorScript.of(seed, /* hasRaces= */ false);
        ScriptLaws live = new ScriptLaws(script, /* tracesAtSockets= */ false);

        script.run(stage(), live);

        assertEquals(Set.of(), live.broken());
        assertEquals(
                IntStream.range(0, 2000)
                        .mapToObj(timing -> simulatedArrivals(script, timing))
                        .filter(live.arrivals()::equals)
                        .findFirst()
                        .orElseGet(() -> simulatedArrivals(script, 0)),
                live.arrivals(),
                script.toString());
    }

    static IntStream seeds() {
        return IntStream.range(0, 36);
    }

    private static Map<String, Boolean> simulatedArrivals(ActorScript script, int timing) {
        SimulatedStage stage = new SimulatedStage(Seed.of(timing), /* usesSockets= */ false);
        stage.setLink(Link.of(Latency.uniform(Duration.ofNanos(1000), Duration.ofMillis(timing % 2 == 0 ? 1 : 10))));
        ScriptLaws laws = new ScriptLaws(script, /* tracesAtSockets= */ false);
        script.run(stage, laws);
        return laws.arrivals();
    }

    private static final class SocketStage implements Stage {

        /** The host reads its sockets between any two looks, however busy the machine is. */
        private static final int QUIET_LOOKS = 8;

        private static final long LOOK_EVERY_NANOS = 1_000_000;

        private final Map<String, Duration> starts = new HashMap<>();
        private List<Cue> cues = List.of();
        private int quietLooks;

        private final AtomicReference<BiConsumer<String, TraceEvent>> reported =
                new AtomicReference<>((node, event) -> {});
        private final Map<Address, String> names = new HashMap<>();
        private final Map<String, ActorFactory<Word, Wait>> roles = new LinkedHashMap<>();
        private final Map<String, Transport<Word>> transports = new LinkedHashMap<>();
        private FaultSchedule faults = FaultSchedule.none();
        private final List<Step> steps = new ArrayList<>();
        private final LiveHost host = LiveHost.recorded(SEED, steps::add, this::tell);

        private void tell(TraceEvent event) {
            quietLooks = 0;
            reported.get().accept(names.getOrDefault(event.node(), event.node().toString()), event);
            if (event.subject() instanceof Told.Enough) {
                host.stop();
            }
        }

        @Override
        public Address join(String name, Transport<Word> transport) {
            try {
                Address address = host.listen(name, Address.of("127.0.0.1", 0), transport, Patience.DEADLINES);
                names.put(address, name);
                transports.put(name, transport);
                return address;
            } catch (EndpointException e) {
                throw new AssertionError(e);
            }
        }

        @Override
        public Address absent() {
            try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
                return Address.of("127.0.0.1", free.getLocalPort());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public void play(String name, ActorFactory<Word, Wait> role) {
            roles.put(name, role);
        }

        @Override
        public void crash(String name, Duration at) {
            ActorFactory<Word, Wait> role = Objects.requireNonNull(roles.get(name));
            roles.put(name, context -> new Mortal(role.create(context)) {
                @Override
                public void onMessage(Address from, Word message) {
                    super.onMessage(from, message);
                    context.setTimer(new Wait("crash"), Comparators.max(Duration.ZERO, at.minus(context.uptime())));
                }
            });
        }

        @Override
        public void disturb(Fault fault) {
            faults = new FaultSchedule(ImmutableList.of(
                    new FaultSchedule.Entry(Duration.ZERO, Optional.empty(), fault, false, fault.toString())));
            host.control().follow(script());
            host.control()
                    .afterStarts(() -> host.control()
                            .carryOut(
                                    transports.keySet().iterator().next(),
                                    new Input.Planned(Input.Planned.Act.FAULT, 0)));
        }

        @Override
        public void startLate(String name, Duration at) {
            starts.put(name, at);
        }

        @Override
        public void store(String name, Storage<Word> storage) {
            host.store(name, storage);
        }

        @Override
        public void follow(List<Cue> planned) {
            cues = planned;
            host.control().follow(script());
            lookLater(0);
        }

        private void lookLater(int next) {
            host.control().at(next == 0 ? 0 : host.control().nanos() + LOOK_EVERY_NANOS, () -> look(next));
        }

        private void look(int next) {
            quietLooks = host.control().isIdle() ? quietLooks + 1 : 0;
            if (quietLooks < QUIET_LOOKS) {
                lookLater(next);
            } else if (next == cues.size()) {
                host.stop();
            } else {
                carryOut(next);
            }
        }

        private void carryOut(int position) {
            Cue cue = cues.get(position);
            host.control().carryOut(cue.node(), new Input.Planned(cue.act(), cue.act() == Act.REQUEST ? position : 0));
            int next = position + 1;
            // The port of a crashed node is free only in the next turn of the host.
            if (next < cues.size() && cues.get(next).isAtOnce() && cue.act() != Act.CRASH) {
                carryOut(next);
            } else {
                lookLater(next);
            }
        }

        @Override
        public Supplier<ByteString> askAndHalfClose(Address server, ByteString request) {
            return CompletableFuture.supplyAsync(
                    () -> {
                        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
                            socket.getOutputStream().write(request.toByteArray());
                            socket.shutdownOutput();
                            return ByteString.of(socket.getInputStream().readAllBytes());
                        } catch (IOException e) {
                            throw new UncheckedIOException(e);
                        }
                    },
                    task -> new Thread(task).start())::join;
        }

        private Script script() {
            if (faults.entries().isEmpty()) {
                return new Script(
                        IntStream.range(0, cues.size())
                                .mapToObj(Word.Number::new)
                                .collect(ImmutableList.toImmutableList()),
                        ImmutableList.of("a cue"),
                        Optional.empty(),
                        false,
                        0);
            }
            EmulatedNetwork network = new EmulatedNetwork(
                    SEED,
                    Network.builder(names.size(), Link.of(Latency.constant(Duration.ofMillis(1)))),
                    ImmutableMap.copyOf(Maps.transformValues(names, name -> Address.of(name, 1))),
                    faults,
                    new Targets(SEED, role -> List.of()));
            return new Script(ImmutableList.of(), ImmutableList.of("the fault"), Optional.of(network), false, 0);
        }

        @Override
        public void run(BiConsumer<String, TraceEvent> listener) {
            reported.set((node, event) -> {
                boolean isOwn =
                        !(event.subject() instanceof Wait wait && wait.what().equals("crash"));
                if (isOwn) {
                    listener.accept(node, event);
                }
            });
            roles.forEach((name, role) -> host.assign(name, role, starts.getOrDefault(name, Duration.ZERO)));
            host.run(Patience.RUN);
            replay();
        }

        /** Replays the recorded steps without sockets, and compares their effects. */
        private void replay() {
            LiveReplay replay = new LiveReplay(SEED);
            replay.follow(script());
            names.forEach((address, name) -> {
                if (roles.containsKey(name)) {
                    replay.add(
                            name,
                            address,
                            Objects.requireNonNull(transports.get(name)),
                            Objects.requireNonNull(roles.get(name)));
                }
            });
            for (Step step : steps) {
                assertEquals(step, replay.replay(step, Optional.empty()));
            }
        }
    }

    /** An actor that throws an exception after some time. */
    private static class Mortal implements Actor<HostContract.Word, HostContract.Wait> {

        private final Actor<HostContract.Word, HostContract.Wait> actor;

        Mortal(Actor<HostContract.Word, HostContract.Wait> actor) {
            this.actor = actor;
        }

        @Override
        public void onStart() {
            actor.onStart();
        }

        @Override
        public void onMessage(Address from, HostContract.Word message) {
            actor.onMessage(from, message);
        }

        @Override
        public void onTimer(HostContract.Wait timer) {
            if (timer.what().equals("crash")) {
                throw new IllegalStateException("its time has come");
            }
            actor.onTimer(timer);
        }

        @Override
        public void onDisconnect(Address peer, DisconnectReason why) {
            actor.onDisconnect(peer, why);
        }
    }
}
