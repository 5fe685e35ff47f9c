package dsim.testkit;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.Context;
import dsim.actor.Observation;
import dsim.codec.RecordTransport;
import dsim.codec.Transport;
import dsim.live.Input.Planned.Act;
import dsim.testkit.HostContract.Cue;
import dsim.testkit.HostContract.Stage;
import dsim.testkit.HostContract.Wait;
import dsim.testkit.HostContract.Word;
import dsim.testkit.HostContract.Word.Letter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;

/// A random sequence of calls and faults for three actors, which runs on any [Stage]. [ScriptLaws] judges the run.
public record ActorScript(Transport<Word> transport, ImmutableList<Line> lines) {

    public static final ImmutableList<String> NODES = ImmutableList.of("a", "b", "c");

    private static final String ABSENT = "absent";
    private static final int LENGTH = 24;
    private static final ImmutableList<Transport<Word>> TRANSPORTS = ImmutableList.of(
            new StampedWire(), RecordTransport.stream(Word.class), RecordTransport.datagram(Word.class));

    /// What an actor does on request.
    public enum Call {
        TELL,
        /// Sends a message of many segments.
        TELL_MUCH,
        /// Sends from a timer.
        TELL_LATER,
        /// Sends as soon as a new connection is open.
        CONNECT,
        /// The peer answers.
        ASK,
        /// The peer answers and closes.
        ASK_ONCE,
        /// Both sides close after the answer, and the actor asks again at once.
        POLL,
        /// Sends to the address from which the peer last sent.
        REPLY,
        CLOSE,
        /// Closes the connection on which the peer last sent.
        HANG_UP
    }

    /// A cue of the host. If it is a request, its actor makes the call.
    public record Line(Cue cue, Call call, String peer) {}

    /// An actor has sent a letter to the node with this name.
    public record Sent(Address to, String node, Letter letter) implements Observation {}

    /// An actor has received a letter.
    public record Got(Address from, Letter letter) implements Observation {}

    /// An actor has closed its connection to a peer.
    public record Left(Address peer) implements Observation {}

    /// Draws a script.
    ///
    /// @param hasRaces whether different nodes may act at the same time
    public static ActorScript of(int seed, boolean hasRaces) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Line> lines = new ArrayList<>();
        Map<String, Act> recoveries = new TreeMap<>();
        String previous = "";
        while (lines.size() < LENGTH) {
            String node = pick(random, List.of("a", "a", "b", "b", "c"));
            Act recovery = recoveries.remove(node);
            Cue cue;
            if (recovery != null) {
                cue = new Cue(node, recovery);
            } else if (random.nextInt(6) == 0) {
                cue = new Cue(node, pick(random, List.of(Act.CRASH, Act.PAUSE)));
                recoveries.put(node, cue.act() == Act.CRASH ? Act.RESTART : Act.RESUME);
            } else {
                cue = new Cue(node, Act.REQUEST, (hasRaces || node.equals(previous)) && random.nextBoolean());
            }
            previous = cue.act() == Act.REQUEST ? node : "";
            lines.add(new Line(
                    cue,
                    pick(random, List.of(Call.values())),
                    pick(random, List.of("a", "a", "a", "b", "b", "b", "c", ABSENT))));
        }
        recoveries.forEach((node, act) -> lines.add(new Line(new Cue(node, act), Call.TELL, node)));
        return new ActorScript(TRANSPORTS.get(seed % TRANSPORTS.size()), ImmutableList.copyOf(lines));
    }

    public static <E> E pick(SplittableRandom random, List<E> all) {
        return all.get(random.nextInt(all.size()));
    }

    public boolean isStream() {
        return transport.kind() == Transport.Kind.STREAM;
    }

    public void run(Stage stage, ScriptLaws laws) {
        Map<String, Address> addresses = new TreeMap<>();
        NODES.forEach(node -> addresses.put(node, stage.join(node, transport)));
        addresses.put(ABSENT, stage.absent());
        NODES.forEach(node -> stage.play(node, context -> new Player(lines, addresses, context, new TreeMap<>())));
        stage.follow(Lists.transform(lines, Line::cue));
        stage.run(laws::on);
    }

    private record Player(
            ImmutableList<Line> lines,
            Map<String, Address> addresses,
            Context<Word, Wait> context,
            Map<String, Address> callers)
            implements Actor<Word, Wait> {

        @Override
        public void onMessage(Address from, Word message) {
            if (message instanceof Letter letter) {
                receive(from, letter);
            } else {
                carryOut(((Word.Number) message).value());
            }
        }

        private void carryOut(int number) {
            Line line = lines.get(number);
            Address peer = peerOf(number);
            Optional<Address> caller = Optional.ofNullable(callers.get(line.peer()));
            Wait timer = new Wait(Integer.toString(number));
            switch (line.call()) {
                case TELL, TELL_MUCH, ASK, ASK_ONCE, POLL -> send(peer, number, 0);
                case TELL_LATER -> context.setTimer(timer, Duration.ofMillis(5));
                case CONNECT -> {
                    context.emit(new Left(peer));
                    context.connect(peer, timer);
                }
                case REPLY -> caller.ifPresent(to -> send(to, number, 0));
                case CLOSE -> close(peer);
                case HANG_UP -> caller.ifPresent(this::close);
            }
        }

        private Address peerOf(int number) {
            return Objects.requireNonNull(addresses.get(lines.get(number).peer()));
        }

        @Override
        public void onTimer(Wait timer) {
            int number = Integer.parseInt(timer.what());
            send(peerOf(number), number, 0);
        }

        private void receive(Address from, Letter letter) {
            context.emit(new Got(from, letter));
            Line line = lines.get(letter.line());
            if (letter.hop() % 2 == 0) {
                callers.put(line.cue().node(), from);
                boolean closes = line.call() == Call.ASK_ONCE || line.call() == Call.POLL;
                if (closes || line.call() == Call.ASK) {
                    send(from, letter.line(), letter.hop() + 1);
                }
                if (closes) {
                    close(from);
                }
            } else if (line.call() == Call.POLL && letter.hop() == 1) {
                close(from);
                send(from, letter.line(), 2);
            }
        }

        private void send(Address to, int number, int hop) {
            Line line = lines.get(number);
            Letter letter = new Letter(number, hop, "x".repeat(line.call() == Call.TELL_MUCH ? 8000 : 0));
            context.emit(new Sent(to, hop % 2 == 0 ? line.peer() : line.cue().node(), letter));
            context.send(to, letter);
        }

        private void close(Address peer) {
            context.emit(new Left(peer));
            context.close(peer);
        }
    }
}
