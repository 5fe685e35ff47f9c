package dsim.testkit;

import static dsim.testkit.HostContract.Word.ROUND;
import static java.util.stream.Collectors.joining;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import com.google.common.util.concurrent.Uninterruptibles;
import dsim.actor.Actor;
import dsim.actor.ActorFactory;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Context;
import dsim.actor.DisconnectReason;
import dsim.actor.Observation;
import dsim.actor.Storage;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.fault.Fault;
import dsim.fault.Target;
import dsim.live.Input.Planned.Act;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.trace.TraceEvent;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The guarantees that actors have on every host. The simulator, its sockets and the live host each extend this test. */
public abstract class HostContract {

    /** The messages of the test actors. */
    public sealed interface Word {

        /** A number. */
        record Number(int value) implements Word {}

        /** A text. */
        record Text(String value) implements Word {}

        /** A message of an {@link ActorScript}: hop 0 is sent by a line, hop 1 answers it, and so on. */
        record Letter(int line, int hop, String padding) implements Word {}

        /** The smallest number. */
        Word ROUND = new Number(1);
    }

    /** The timers. */
    public record Wait(String what) {}

    /** The observations. */
    public sealed interface Told extends Observation {

        /** A line of the log of the node. */
        record Says(String what) implements Told {}

        /** The test is complete: the run can end. */
        record Enough() implements Told {}
    }

    /**
     * Something that the host does to a node. The message of a request is the position of its cue, as a {@link Word.Number}.
     *
     * @param isAtOnce whether it directly follows the previous cue; otherwise the nodes come to rest first
     */
    public record Cue(String node, Act act, boolean isAtOnce) {
        public Cue(String node, Act act) {
            this(node, act, false);
        }
    }

    /** A host with its nodes. */
    public interface Stage {

        /** Adds a node without an actor. */
        Address join(String name, Transport<Word> transport);

        /** An address at which no node listens, on a known host. */
        Address absent();

        /** Sets the actor of a node. */
        void play(String name, ActorFactory<Word, Wait> role);

        /** Crashes a node at a time by which it has received a message. A slow host waits for that message. */
        void crash(String name, Duration at);

        /** Applies a fault to the links from the beginning of the run. The fault names a node as {@code NAME:1}. */
        void disturb(Fault fault);

        void startLate(String name, Duration at);

        void store(String name, Storage<Word> storage);

        /** Carries out cues, and then ends the run when the nodes have come to rest. */
        void follow(List<Cue> cues);

        /** Adds a program that shuts down its sending side after a request. The result is all that it has received, after the run. */
        Supplier<ByteString> askAndHalfClose(Address server, ByteString request);

        /** Runs until {@link Told.Enough} is emitted, or for a time that no test needs. */
        void run(BiConsumer<String, TraceEvent> reported);
    }

    /** Creates a host without nodes. */
    protected abstract Stage stage();

    /** Whether events describe the traffic of sockets, as for programs. Then bytes count as delivered before they are decoded. */
    protected boolean tracesAtSockets() {
        return false;
    }

    /** One byte per number; 255 is malformed; frames do not contain the sender. */
    private record ByteWire(Kind kind) implements Transport<Word> {

        @Override
        public Codec<Word> codec(Address self) {
            return new Codec<>() {

                @Override
                public void encode(Word message, ByteSink out) {
                    out.putByte(((Word.Number) message).value());
                }

                @Override
                public Optional<Decoded<Word>> decode(ByteBuffer in) throws MalformedMessageException {
                    int value = in.get() & 0xFF;
                    if (value == 255) {
                        throw new MalformedMessageException("255 is nothing");
                    }
                    return Optional.of(new Decoded<>(Optional.empty(), new Word.Number(value)));
                }
            };
        }
    }

    /** The seed of every host. */
    protected static final Seed SEED = Seed.of(42);

    private static final Transport<Word> STREAM = RecordTransport.stream(Word.class);
    private static final Transport<Word> DATAGRAM = RecordTransport.datagram(Word.class);
    private static final Transport<Word> FOREIGN = new ByteWire(Transport.Kind.STREAM);
    private static final Transport<Word> FOREIGN_DATAGRAM = new ByteWire(Transport.Kind.DATAGRAM);

    /** An actor with empty handlers. */
    private abstract static class Script implements Actor<Word, Wait> {

        protected final Context<Word, Wait> context;

        Script(Context<Word, Wait> context) {
            this.context = context;
        }

        @Override
        public void onMessage(Address from, Word message) {}

        final void says(String what) {
            context.emit(new Told.Says(what));
        }

        final void after(int millis, String what) {
            context.setTimer(new Wait(what), Duration.ofMillis(millis));
        }

        final void enough() {
            context.emit(new Told.Enough());
        }
    }

    // ---- the log of each node

    private final Map<String, List<String>> stories = new LinkedHashMap<>();

    @SuppressWarnings("this-escape") // stage() reads no field of a subclass
    private final Stage stage = stage();

    private void run() {
        stage.run((node, event) -> {
            List<String> story = stories.computeIfAbsent(node, name -> new ArrayList<>());
            switch (event.kind()) {
                case DELIVER -> story.add(text(event.subject()));
                case TIMER -> story.add(((Wait) event.subject()).what() + "!");
                case DISCONNECT -> story.add(event.reason());
                case DROP -> story.add("drop " + event.reason());
                case OBSERVATION -> {
                    if (event.subject() instanceof Told.Says says) {
                        story.add(says.what());
                    }
                }
                default -> {}
            }
        });
    }

    private static String text(Object word) {
        return word instanceof Word.Number number ? String.valueOf(number.value()) : ((Word.Text) word).value();
    }

    private String story(String node) {
        return stories.getOrDefault(node, List.of()).stream().collect(joining(" "));
    }

    private static ActorFactory<Word, Wait> silent() {
        return context -> new Script(context) {};
    }

    /** Answers each number with the next one. */
    private static ActorFactory<Word, Wait> counting() {
        return context -> new Script(context) {

            @Override
            public void onMessage(Address from, Word message) {
                context.send(from, new Word.Number(((Word.Number) message).value() + 1));
            }
        };
    }

    /** Sends numbers to a peer at its start. */
    private static ActorFactory<Word, Wait> saying(Address to, int... numbers) {
        return context -> new Script(context) {

            @Override
            public void onStart() {
                for (int number : numbers) {
                    context.send(to, new Word.Number(number));
                }
            }
        };
    }

    /** Ends the test after a number of messages and disconnects. */
    private static ActorFactory<Word, Wait> hearing(int many) {
        return context -> new Script(context) {
            private int heard;

            @Override
            public void onMessage(Address from, Word message) {
                hear();
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                hear();
            }

            private void hear() {
                if (++heard == many) {
                    enough();
                }
            }
        };
    }

    // ---- timers

    @Test
    void firesTimersInOrder() {
        stage.join("a", DATAGRAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                after(60, "third");
                after(20, "first");
                after(40, "second");
                after(80, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                if (timer.what().equals("end")) {
                    enough();
                }
            }
        });

        run();

        assertEquals("first! second! third! end!", story("a"));
    }

    @Test
    void replacesEqualTimersAndCancelsTimers() {
        stage.join("a", DATAGRAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                after(10, "later");
                after(60, "later");
                after(90, "earlier");
                after(20, "earlier");
                after(30, "never");
                context.cancelTimer(new Wait("never"));
                context.cancelTimer(new Wait("unset"));
                after(100, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                if (timer.what().equals("end")) {
                    enough();
                }
            }
        });

        run();

        assertEquals("earlier! later! end!", story("a"));
    }

    @Test
    void callsOneHandlerAtATime() {
        Address self = stage.join("a", STREAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                says("(");
                context.send(self, ROUND);
                after(0, "timer");
                says(")");
            }

            @Override
            public void onMessage(Address from, Word message) {
                after(5, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                if (timer.what().equals("end")) {
                    enough();
                }
            }
        });

        run();

        assertTrue(List.of("( ) timer! 1 end!", "( ) 1 timer! end!").contains(story("a")), story("a"));
    }

    @Test
    void keepsTheUptimeConstantInAHandler() {
        stage.join("a", DATAGRAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                says(context.uptime().toString());
                after(30, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                Duration uptime = context.uptime();
                says(String.valueOf(uptime.compareTo(Duration.ofMillis(30)) >= 0));
                says(String.valueOf(
                        uptime.equals(context.uptime()) && context.now().equals(context.now())));
                enough();
            }
        });

        run();

        assertEquals("PT0S end! true true", story("a"));
    }

    /** Cristian's algorithm combines both clocks, so its bound holds only if they show the same moment. */
    @Test
    void readsBothClocksAtTheSameMomentEvenInASlowHandler() {
        Duration work = Duration.ofMillis(300);
        List<Instant> starts = new ArrayList<>();
        stage.join("a", DATAGRAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                starts.add(context.now().minus(context.uptime()));
                after(1, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                Uninterruptibles.sleepUninterruptibly(work);
                starts.add(context.now().minus(context.uptime()));
                enough();
            }
        });

        run();

        Duration error = Duration.between(starts.get(0), starts.get(1)).abs();
        assertTrue(error.compareTo(work.dividedBy(2)) < 0, error.toString());
    }

    @Test
    void derivesRandomNumbersFromSeedAndNodeName() {
        stage.join("a", DATAGRAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                says(Integer.toString(context.random("dice").below(1000)));
                says(Integer.toString(context.random("coin").below(1000)));
                says(Integer.toString(context.random("dice").below(1000)));
                enough();
            }
        });

        run();

        StreamKey node = StreamKey.of(SEED, "node").with(Address.of("a", 1).key());
        Rng dice = new Rng(node.with("dice"));
        Rng coin = new Rng(node.with("coin"));
        assertEquals(dice.below(1000) + " " + coin.below(1000) + " " + dice.below(1000), story("a"));
    }

    // ---- streams

    @Test
    void answersOnTheSameConnection() {
        for (Transport<Word> transport : List.of(STREAM, FOREIGN)) {
            Stage here = stage();
            here.join("a", transport);
            Address b = here.join("b", transport);
            here.play("a", context -> new Script(context) {

                @Override
                public void onStart() {
                    context.send(b, ROUND);
                }

                @Override
                public void onMessage(Address from, Word message) {
                    says(from.equals(b) ? "from b" : "from " + from);
                    enough();
                }
            });
            here.play("b", counting());
            List<String> story = new ArrayList<>();

            here.run((node, event) -> {
                if (event.kind() == TraceEvent.Kind.OBSERVATION && event.subject() instanceof Told.Says says) {
                    story.add(says.what());
                }
            });

            assertEquals(List.of("from b"), story, transport.toString());
        }
    }

    @Test
    void sendsToItselfLikeToOthers() {
        for (Transport<Word> transport : List.of(STREAM, FOREIGN, DATAGRAM, FOREIGN_DATAGRAM)) {
            Stage here = stage();
            Address self = here.join("a", transport);
            here.play("a", context -> new Script(context) {

                @Override
                public void onStart() {
                    context.send(self, ROUND);
                }

                @Override
                public void onMessage(Address from, Word message) {
                    if (((Word.Number) message).value() == 4) {
                        enough();
                    } else {
                        context.send(from, new Word.Number(((Word.Number) message).value() + 1));
                    }
                }
            });
            List<String> story = new ArrayList<>();

            here.run((node, event) -> {
                if (event.kind() == TraceEvent.Kind.DELIVER) {
                    story.add(text(event.subject()));
                }
            });

            assertEquals(List.of("1", "2", "3", "4"), story, transport.toString());
        }
    }

    @Test
    void keepsTheOrderOfAStream() {
        int[] numbers = IntStream.range(0, 2000).toArray();
        stage.join("a", STREAM);
        Address b = stage.join("b", STREAM);
        stage.play("a", saying(b, numbers));
        stage.play("b", hearing(numbers.length));

        run();

        assertEquals(IntStream.of(numbers).mapToObj(String::valueOf).collect(joining(" ")), story("b"));
    }

    @Test
    void reportsAnAbsentPeer() {
        stage.join("a", STREAM);
        Address absent = stage.absent();
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                context.send(absent, ROUND);
                context.send(absent, ROUND);
                says("sent");
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                says(peer.equals(absent) ? "absent" : peer.toString());
                after(20, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                enough();
            }
        });

        run();

        assertEquals("sent REFUSED absent end!", story("a"));
    }

    @Test
    void reportsAnUnknownHost() {
        stage.join("a", STREAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                context.send(Address.of("no..host", 1), ROUND);
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                enough();
            }
        });

        run();

        assertEquals("UNRESOLVED", story("a"));
    }

    @Test
    void reportsACrash() {
        stage.join("a", STREAM);
        Address b = stage.join("b", STREAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                context.send(b, ROUND);
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                if (why != DisconnectReason.REFUSED) {
                    context.send(b, ROUND);
                } else {
                    enough();
                }
            }
        });
        stage.play("b", silent());
        stage.crash("b", Duration.ofMillis(300));

        run();

        assertEquals(tracesAtSockets() ? "CLOSED REFUSED" : "RESET REFUSED", story("a"));
        assertEquals("1", story("b"));
    }

    @Test
    void deliversMessagesSentBeforeClosing() {
        int[] numbers = IntStream.range(0, 1000).toArray();
        stage.join("a", STREAM);
        Address b = stage.join("b", STREAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                for (int number : numbers) {
                    context.send(b, new Word.Number(number));
                }
                context.close(b);
                context.close(b);
            }
        });
        stage.play("b", hearing(numbers.length + 1));

        run();

        assertEquals(IntStream.of(numbers).mapToObj(String::valueOf).collect(joining(" ")) + " CLOSED", story("b"));
        assertEquals("", story("a"));
    }

    @Test
    void opensANewStreamAfterADisconnect() {
        Address a = stage.join("a", STREAM);
        Address b = stage.join("b", STREAM);
        Address relay = stage.join("relay", STREAM);
        stage.play("a", context -> new Script(context) {
            @Override
            public void onStart() {
                context.send(b, ROUND);
                context.close(b);
            }

            @Override
            public void onMessage(Address from, Word message) {
                context.send(b, new Word.Number(2));
            }
        });
        stage.play("b", context -> new Script(context) {
            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                context.send(relay, ROUND); // a message to a would open the new stream from this side
            }

            @Override
            public void onMessage(Address from, Word message) {
                if (!message.equals(ROUND)) {
                    enough();
                }
            }
        });
        stage.play("relay", context -> new Script(context) {
            @Override
            public void onMessage(Address from, Word message) {
                context.send(a, message);
            }
        });

        run();

        assertEquals("1 CLOSED 2", story("b"));
    }

    @Test
    void dropsMessagesAfterClosing() {
        stage.join("a", STREAM);
        Address b = stage.join("b", STREAM);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                context.send(b, ROUND);
                context.close(b);
            }
        });
        stage.play("b", context -> new Script(context) {

            @Override
            public void onMessage(Address from, Word message) {
                context.send(from, new Word.Number(2));
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                after(50, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                enough();
            }
        });

        run();

        assertEquals("", story("a").replace("drop closed", "").strip());
        assertTrue(story("b").startsWith("1 "), story("b"));
        assertTrue(story("b").endsWith(" end!"), story("b"));
    }

    @Test
    void reportsAMessageToAClosedPeer() {
        stage.join("a", FOREIGN);
        Address b = stage.join("b", FOREIGN);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                context.send(b, ROUND);
                after(20, "close");
            }

            @Override
            public void onTimer(Wait timer) {
                context.close(b);
            }
        });
        stage.play("b", context -> new Script(context) {
            private Optional<Address> caller = Optional.empty();

            @Override
            public void onMessage(Address from, Word message) {
                caller = Optional.of(from);
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                says(
                        why == DisconnectReason.CLOSED || caller.equals(Optional.of(peer))
                                ? "of the caller"
                                : "of " + peer);
                after(50, "answer");
            }

            @Override
            public void onTimer(Wait timer) {
                caller.ifPresent(each -> context.send(each, ROUND));
                enough();
            }
        });

        run();

        assertEquals("1 CLOSED of the caller answer!", story("b"));
    }

    @Test
    void supportsSimultaneousOpening() {
        Address a = stage.join("a", STREAM);
        Address b = stage.join("b", STREAM);
        Address judge = stage.join("judge", STREAM);
        ActorFactory<Word, Wait> polite = context -> new Script(context) {

            @Override
            public void onStart() {
                context.send(context.self().equals(a) ? b : a, ROUND);
            }

            @Override
            public void onMessage(Address from, Word message) {
                if (message.equals(ROUND)) {
                    context.send(from, new Word.Number(2));
                } else {
                    after(50, "end");
                }
            }

            @Override
            public void onTimer(Wait timer) {
                context.send(judge, ROUND);
            }
        };
        stage.play("judge", hearing(2));
        stage.play("a", polite);
        stage.play("b", polite);

        run();

        assertEquals("1 2", story("a").replace(" end!", ""));
        assertEquals("1 2", story("b").replace(" end!", ""));
    }

    @Test
    void supportsManyConnections() {
        int many = 300;
        Address b = stage.join("b", FOREIGN);
        for (int i = 0; i < many; i++) {
            stage.join("c" + i, FOREIGN);
            Word number = new Word.Number(i % 200);
            stage.play("c" + i, context -> new Script(context) {
                @Override
                public void onStart() {
                    context.send(b, number);
                }

                @Override
                public void onMessage(Address from, Word message) {
                    context.send(from, message); // confirms the answer
                }
            });
        }
        stage.play("b", context -> new Script(context) {
            private final List<Address> callers = new ArrayList<>();

            @Override
            public void onMessage(Address from, Word message) {
                if (!callers.contains(from)) {
                    context.send(from, message);
                }
                callers.add(from);
                if (callers.size() == 2 * many) {
                    after(20, "end");
                }
            }

            @Override
            public void onTimer(Wait timer) {
                says(Long.toString(callers.stream().distinct().count()));
                enough();
            }
        });

        run();

        assertTrue(story("b").endsWith(" end! " + many), story("b"));
        for (int i = 0; i < many; i++) {
            assertEquals(Integer.toString(i % 200), story("c" + i));
        }
    }

    @Test
    void firesATimerOnlyForAConnectionThatOpens() {
        stage.join("a", FOREIGN);
        Address b = stage.join("b", FOREIGN);
        Address absent = stage.absent();
        stage.play("a", context -> new Script(context) {
            @Override
            public void onStart() {
                context.connect(absent, new Wait("absent"));
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                context.connect(b, new Wait("replaced"));
                context.connect(b, new Wait("open"));
            }

            @Override
            public void onTimer(Wait timer) {
                context.send(b, ROUND);
            }

            @Override
            public void onMessage(Address from, Word message) {
                enough();
            }
        });
        stage.play("b", counting());

        run();

        assertEquals("REFUSED open! 2", story("a"));
    }

    @Test
    void givesEachConnectionItsOwnCodec() {
        stage.join("a", new StampedWire());
        Address b = stage.join("b", new StampedWire());
        stage.play("a", context -> new Script(context) {
            @Override
            public void onStart() {
                context.send(b, ROUND);
            }

            @Override
            public void onMessage(Address from, Word message) {
                context.close(b);
                if (message.equals(new Word.Number(6))) {
                    enough();
                } else {
                    context.send(b, message);
                }
            }
        });
        stage.play("b", context -> (from, message) -> {
            context.send(from, new Word.Number(((Word.Number) message).value() + 1));
            context.close(from);
        });

        run();

        assertEquals("2 3 4 5 6", story("a"));
    }

    @Test
    void answersAClientThatHasHalfClosed() {
        Supplier<ByteString> answer = stage.askAndHalfClose(stage.join("b", FOREIGN), ByteString.ofHex("01"));
        stage.play("b", context -> new Script(context) {
            private Optional<Address> client = Optional.empty();

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                if (client.isEmpty()) {
                    client = Optional.of(peer);
                    after(20, "answer");
                }
            }

            @Override
            public void onTimer(Wait timer) {
                context.send(client.orElseThrow(), new Word.Number(2));
                context.close(client.orElseThrow());
                enough();
            }
        });

        run();

        assertEquals(ByteString.ofHex("02"), answer.get());
    }

    // ---- starts, restarts and pauses

    /** Passes each request on to a peer. */
    private static ActorFactory<Word, Wait> forwarding(Address to) {
        return context -> (from, message) -> context.send(to, message);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void receivesNothingThatWasSentBeforeItsStart(boolean isStream) {
        Address a = stage.join("a", isStream ? FOREIGN : DATAGRAM);
        Address b = stage.join("b", isStream ? FOREIGN : DATAGRAM);
        stage.play("a", context -> new Script(context) {
            @Override
            public void onStart() {
                context.send(b, ROUND);
            }

            @Override
            public void onMessage(Address from, Word message) {
                context.send(b, message);
            }
        });
        stage.play("b", context -> new Script(context) {
            @Override
            public void onStart() {
                context.send(a, new Word.Number(2));
            }

            @Override
            public void onMessage(Address from, Word message) {
                enough();
            }
        });
        stage.startLate("b", Duration.ofMillis(50));

        run();

        assertEquals("2", story("b"));
        assertEquals(isStream, story("a").contains("REFUSED"), story("a"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void restartsWithNothingButItsPersistedState(boolean isStream) {
        stage.join("a", isStream ? STREAM : DATAGRAM);
        stage.play("a", forwarding(stage.join("b", isStream ? STREAM : DATAGRAM)));
        stage.play("b", context -> new Script(context) {
            @Override
            public void onStart() {
                says("has-" + context.restoredState().map(HostContract::text).orElse("none"));
            }

            @Override
            public void onMessage(Address from, Word message) {
                context.persist(message);
            }
        });
        Cue send = new Cue("a", Act.REQUEST);
        Cue crash = new Cue("b", Act.CRASH);
        stage.follow(List.of(
                send, crash, send, new Cue("b", Act.RESTART), send, crash, new Cue("b", Act.RESTART_WITHOUT_STATE)));

        run();

        assertEquals("has-none 0 has-0 4 has-none", story("b"));
    }

    @Test
    void getsNoAnswerThatItsStorageOwesToItsPredecessor() {
        CountDownLatch starts = new CountDownLatch(2);
        Thread simulator = Thread.currentThread();
        stage.join("a", new Transport<>() {
            @Override
            public Codec<Word> codec(Address self) {
                return FOREIGN.codec(self);
            }

            @Override
            public Optional<Class<Word>> recordedMessages() {
                return Optional.of(Word.class);
            }
        });
        stage.store("a", request -> {
            if (!Thread.currentThread().equals(simulator)) {
                Uninterruptibles.awaitUninterruptibly(starts);
            }
            return Optional.of(request);
        });
        stage.play("a", context -> new Script(context) {
            @Override
            public void onStart() {
                starts.countDown();
            }

            @Override
            public void onMessage(Address from, Word message) {
                if (from.equals(Storage.ADDRESS)) {
                    says("stored-" + text(message));
                    enough();
                } else {
                    context.send(Storage.ADDRESS, message);
                    after(600_000, "waiting");
                }
            }
        });
        stage.follow(List.of(
                new Cue("a", Act.REQUEST),
                new Cue("a", Act.CRASH, true),
                new Cue("a", Act.RESTART, true),
                new Cue("a", Act.REQUEST)));

        run();

        assertTrue(story("a").endsWith("stored-3"), story("a"));
    }

    @Test
    void handlesMessagesTimersAndDisconnectsOnlyAfterAPause() {
        stage.join("a", STREAM);
        Address b = stage.join("b", STREAM);
        stage.play("a", context -> (from, message) -> {
            context.send(b, message);
            context.close(b);
        });
        stage.play("b", context -> (from, message) -> {
            if (message.equals(new Word.Number(0))) {
                context.setTimer(new Wait("due"), Duration.ofMillis(1));
            }
        });
        stage.follow(List.of(
                new Cue("b", Act.REQUEST),
                new Cue("b", Act.PAUSE, true),
                new Cue("a", Act.REQUEST),
                new Cue("b", Act.RESUME)));
        List<TraceEvent.Kind> kinds = new ArrayList<>();

        stage.run((node, event) -> {
            if (node.equals("b")) {
                kinds.add(event.kind());
            }
        });

        assertEquals(
                "[PAUSE, RESUME, TIMER, DELIVER, DISCONNECT]",
                kinds.subList(kinds.indexOf(TraceEvent.Kind.PAUSE), kinds.size())
                        .toString());
    }

    // ---- malformed messages

    @Test
    void dropsOversizeMessages() {
        String large = "x".repeat(1 << 20);
        for (Transport<Word> transport :
                List.of(RecordTransport.stream(Word.class), RecordTransport.datagram(Word.class))) {
            Stage here = stage();
            here.join("a", transport);
            Address b = here.join("b", transport);
            here.play("a", context -> new Script(context) {

                @Override
                public void onStart() {
                    context.send(b, new Word.Text(large));
                    context.send(b, ROUND);
                }
            });
            here.play("b", hearing(1));
            List<String> story = new ArrayList<>();

            here.run((node, event) -> {
                switch (event.kind()) {
                    case DROP -> story.add(node + " drop " + event.reason());
                    case DELIVER -> story.add(node + " " + text(event.subject()));
                    default -> {}
                }
            });

            assertEquals(List.of("a drop oversize", "b 1"), story, transport.toString());
        }
    }

    @Test
    void endsAStreamWithMalformedBytes() {
        stage.join("a", FOREIGN);
        Address b = stage.join("b", FOREIGN);
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                for (int number : new int[] {1, 255, 2}) {
                    context.send(b, new Word.Number(number));
                }
            }

            @Override
            public void onDisconnect(Address peer, DisconnectReason why) {
                enough();
            }
        });
        stage.play("b", silent());

        run();

        assertEquals(tracesAtSockets() ? "1 255 MALFORMED" : "1 MALFORMED", story("b"));
        assertEquals("RESET", story("a").replaceAll(" ?drop (malformed|down|closed) ?", ""));
    }

    @Test
    void dropsMalformedDatagrams() {
        stage.join("a", FOREIGN_DATAGRAM);
        Address b = stage.join("b", FOREIGN_DATAGRAM);
        stage.play("a", saying(b, 1, 255, 2));
        stage.play("b", hearing(2));

        run();

        assertEquals("1 2", tracesAtSockets() ? story("b").replace("255 ", "") : story("b"));
        assertEquals(tracesAtSockets() ? "" : "drop malformed", story("a"));
    }

    // ---- datagrams

    @Test
    void exchangesDatagramsWithoutDisconnects() {
        stage.join("a", DATAGRAM);
        Address b = stage.join("b", DATAGRAM);
        Address absent = stage.absent();
        stage.play("a", context -> new Script(context) {

            @Override
            public void onStart() {
                context.send(absent, ROUND);
                context.send(b, ROUND);
                context.close(b);
            }

            @Override
            public void onMessage(Address from, Word message) {
                says(from.equals(b) ? "from b" : "from " + from);
                after(20, "end");
            }

            @Override
            public void onTimer(Wait timer) {
                enough();
            }
        });
        stage.play("b", counting());

        run();

        assertEquals("2 from b end!", story("a").replace("drop down ", "").replace("drop no-such-node ", ""));
        assertEquals("1", story("b"));
    }

    // ---- faults of links

    private static Target named(String name) {
        return Target.of(Address.of(name, 1));
    }

    /** Sends the numbers from 0 to each peer, after the faults of the first instant have begun. */
    private static ActorFactory<Word, Wait> countingTo(int end, Address... peers) {
        return context -> new Script(context) {
            @Override
            public void onStart() {
                after(1, "go");
            }

            @Override
            public void onTimer(Wait timer) {
                for (Address peer : peers) {
                    IntStream.range(0, end).forEach(number -> context.send(peer, new Word.Number(number)));
                }
            }
        };
    }

    @Test
    void aPartitionDropsOnlyTheDatagramsBetweenItsBlocks() {
        stage.join("a", DATAGRAM);
        stage.play("a", countingTo(1, stage.join("far", DATAGRAM), stage.join("near", DATAGRAM)));
        stage.play("far", silent());
        stage.play("near", hearing(1));
        stage.disturb(new Fault.Partition(
                ImmutableList.of(new Target.Union(ImmutableList.of(named("a"), named("near"))), named("far"))));

        run();

        assertEquals(List.of("go! drop cut", "", "0"), List.of(story("a"), story("far"), story("near")));
    }

    @Test
    void aLossyLinkEitherDropsOrDeliversEachDatagram() {
        List<Object> lost = new ArrayList<>();
        List<Object> arrived = new ArrayList<>();
        stage.join("a", DATAGRAM);
        stage.play("a", countingTo(100, stage.join("b", DATAGRAM)));
        stage.play("b", context -> new Script(context) {
            @Override
            public void onMessage(Address from, Word message) {
                arrived.add(message);
                if (arrived.size() % (100 - lost.size())
                        == 0) { // a live stage delivers all messages again in its replay
                    enough();
                }
            }
        });
        stage.disturb(new Fault.Lose(named("a"), named("b"), false, 0.3));

        stage.run((node, event) -> {
            if (event.kind() == TraceEvent.Kind.DROP) {
                lost.add(event.subject());
            }
        });

        assertEquals(
                30,
                lost.size(),
                3 * Math.sqrt(100 * 0.3 * 0.7)); // three standard deviations of the binomial distribution
        assertEquals(
                100,
                Sets.symmetricDifference(Set.copyOf(lost), Set.copyOf(arrived)).size());
    }
}
