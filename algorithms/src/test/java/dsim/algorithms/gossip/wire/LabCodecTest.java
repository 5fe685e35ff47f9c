package dsim.algorithms.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.Gossip;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;
import dsim.algorithms.gossip.wire.LabMessage.PeerList;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import dsim.algorithms.gossip.wire.LabMessage.Unknown;
import dsim.codec.ByteSink;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.testkit.SeededTest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How texts without an end mark become messages again. */
class LabCodecTest {

    private static final Address SELF = Address.of("127.0.0.1", 18010);
    private static final Form FORM = new Form(Dialect.HANDOUT, "");

    private final LabCodec codec = new LabCodec(Dialect.HANDOUT, SELF);

    /** Reads segments as a host does, and the rest when the stream ends. */
    private ImmutableList<LabMessage> read(String... segments) throws MalformedMessageException {
        ImmutableList.Builder<LabMessage> messages = ImmutableList.builder();
        String unread = "";
        for (String segment : segments) {
            ByteBuffer in = StandardCharsets.UTF_8.encode(unread + segment);
            Optional<Decoded<LabMessage>> message = codec.decode(in);
            while (message.isPresent()) {
                messages.add(message.get().message());
                message = in.hasRemaining() ? codec.decode(in) : Optional.empty();
            }
            unread = StandardCharsets.UTF_8.decode(in).toString();
        }
        codec.decodeLast(StandardCharsets.UTF_8.encode(unread))
                .map(Decoded::message)
                .ifPresent(messages::add);
        return messages.build();
    }

    private static Gossip gossip(String text, int port, int number, String flaw) {
        return new Gossip(new Form(Dialect.HANDOUT, flaw), text, Address.of("127.0.0.1", port), number);
    }

    @Test
    void separatesMessagesOfOneSegment() throws MalformedMessageException {
        String flaw = "sends several messages without a separator";

        assertEquals(
                ImmutableList.of(
                        gossip("1797521589.73:127.0.0.1:18011:GOSSIP1", 18011, 1, flaw),
                        gossip("1797521589:127.0.0.1:0", 0, 0, flaw),
                        new LivenessRequest(
                                new Form(Dialect.HANDOUT, flaw), "1797521594.7", Address.of("127.0.0.1", 0)),
                        gossip("1797521594:127.0.0.1:1", 0, 1, "")),
                read("1797521589.73:127.0.0.1:18011:GOSSIP1" + "1797521589:127.0.0.1:0"
                        + "Liveness Request:1797521594.7:127.0.0.1" + "1797521594:127.0.0.1:1"));
    }

    @Test
    void acceptsTheEndMarksOfSomePrograms() throws MalformedMessageException {
        assertEquals(
                ImmutableList.of(
                        gossip("1797521589:127.0.0.1:0", 0, 0, ""),
                        gossip("1797521594:127.0.0.1:1", 0, 1, ""),
                        gossip("1797521599:127.0.0.1:2", 0, 2, "")),
                read("1797521589:127.0.0.1:0~1797521594:127.0.0.1:1\0", "1797521599:127.0.0.1:2\n"));
    }

    @Test
    void waitsForTheRestOfAText() throws MalformedMessageException {
        assertEquals(
                ImmutableList.of(gossip("1797521589.73:127.0.0.1:18011:GOSSIP1", 18011, 1, "")),
                read("1797521589.73:127.0", ".0.1:18011:GOSSIP1"));
    }

    @Test
    void reportsInvalidMessages() throws MalformedMessageException {
        assertEquals(
                ImmutableList.of(new Unknown(FORM, "hello, world"), gossip("1797521589:127.0.0.1:0", 0, 0, "")),
                read("hello, ", "world", " 1797521589:127.0.0.1:0"));
        assertEquals(ImmutableList.of(new Unknown(FORM, "GET / HTTP/1.1")), read("GET / HTTP/1.1\r\n\r\n"));
    }

    /** 200 entries have some 3 kB, which arrive in segments of any length. */
    @Test
    void waitsForTheRestOfALongList() throws MalformedMessageException {
        ImmutableList<PeerEntry> peers = IntStream.rangeClosed(1, 200)
                .mapToObj(i -> new PeerEntry(Address.of("10.0.0." + i, i == 200 ? SELF.port() : 5000 + i), 0))
                .collect(ImmutableList.toImmutableList());
        String text = peers.stream().map(peer -> peer.address() + ",").collect(Collectors.joining("", ",", ""));
        codec.encode(new Register(FORM, SELF), new ByteSink());

        assertEquals(
                ImmutableList.of(new PeerList(FORM, peers, false)),
                read(text.substring(0, 1460), text.substring(1460, 2920), text.substring(2920)));
    }

    @SeededTest
    void readsOrRefusesAnyBytes(Seed seed) {
        Rng rng = new Rng(StreamKey.of(seed, "bytes"));
        String letters = "0123456789.:,;~[]{}\" \nDeadNodeLivenessReplyGOSSIP";
        StringBuilder text = new StringBuilder();
        for (int i = rng.below(200); i >= 0; i--) {
            text.append(letters.charAt(rng.below(letters.length())));
        }
        byte[] bytes = text.toString().getBytes(StandardCharsets.UTF_8);
        if (rng.chance(0.5)) {
            bytes[rng.below(bytes.length)] = (byte) rng.below(256);
        }

        ByteBuffer in = ByteBuffer.wrap(bytes);
        try {
            int before = -1;
            while (in.hasRemaining() && in.position() > before) {
                before = in.position();
                codec.decode(in);
            }
            codec.decodeLast(in);
        } catch (MalformedMessageException refused) {
            // the connection is reset
        }
    }
}
