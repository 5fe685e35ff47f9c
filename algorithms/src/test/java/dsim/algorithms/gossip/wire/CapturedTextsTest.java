package dsim.algorithms.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.algorithms.gossip.protocol.GossipMessage.PeerEntry;
import dsim.algorithms.gossip.wire.LabMessage.Accept;
import dsim.algorithms.gossip.wire.LabMessage.ConfirmedDeath;
import dsim.algorithms.gossip.wire.LabMessage.Connect;
import dsim.algorithms.gossip.wire.LabMessage.DeadNode;
import dsim.algorithms.gossip.wire.LabMessage.DeathVote;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.Gossip;
import dsim.algorithms.gossip.wire.LabMessage.LivenessReply;
import dsim.algorithms.gossip.wire.LabMessage.LivenessRequest;
import dsim.algorithms.gossip.wire.LabMessage.NewPeer;
import dsim.algorithms.gossip.wire.LabMessage.Opinion;
import dsim.algorithms.gossip.wire.LabMessage.PeerList;
import dsim.algorithms.gossip.wire.LabMessage.PeerVote;
import dsim.algorithms.gossip.wire.LabMessage.ProposedDeath;
import dsim.algorithms.gossip.wire.LabMessage.ProposedPeer;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import dsim.algorithms.gossip.wire.LabMessage.SeedHello;
import dsim.algorithms.gossip.wire.LabMessage.Suspicion;
import dsim.codec.ByteSink;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Messages have the texts of published programs. The oracle is what these programs sent to each other on loopback: each text is read as
 * the right message, and this message is written as the same text.
 */
class CapturedTextsTest {

    /**
     * A captured text.
     *
     * @param isOurs whether it is written in the same way; the others are variants that are only read
     */
    private record Captured(Dialect dialect, String text, LabMessage message, boolean isOurs) {

        static Captured ours(String text, LabMessage message) {
            return new Captured(message.form().dialect(), text, message, true);
        }

        static Captured variant(String text, LabMessage message) {
            return new Captured(message.form().dialect(), text, message, false);
        }
    }

    private static final Address A = at(18010);
    private static final Address B = at(18011);
    private static final Address UNSTATED = at(0);

    private static Address at(int port) {
        return Address.of("127.0.0.1", port);
    }

    private static Form in(Dialect dialect) {
        return new Form(dialect, "");
    }

    private static PeerList list(Dialect dialect, boolean hasDegrees, Address... peers) {
        return new PeerList(
                in(dialect),
                Stream.of(peers).map(peer -> new PeerEntry(peer, 0)).collect(ImmutableList.toImmutableList()),
                hasDegrees);
    }

    static Stream<Captured> handout() {
        Form form = in(Dialect.HANDOUT);
        return Stream.of(
                Captured.ours("127.0.0.1:18010", new Register(form, A)),
                Captured.ours(",127.0.0.1:18010,127.0.0.1:18011,", list(Dialect.HANDOUT, false, A, B)),
                Captured.variant(
                        "New Connect Request From::18011",
                        new Connect(
                                new Form(Dialect.HANDOUT, "does not state its IP address"),
                                Address.of(LabMessage.UNKNOWN_HOST, 18011))),
                Captured.ours("New Connect Request From:127.0.0.1:18011", new Connect(form, B)),
                Captured.ours("New Connect Accepted", new Accept(form)),
                Captured.variant("New Connection Accepted", new Accept(form)),
                Captured.ours(
                        "Liveness Request:1797521589.7333515:127.0.0.1",
                        new LivenessRequest(form, "1797521589.7333515", UNSTATED)),
                Captured.ours(
                        "Liveness Reply:1797521589.7333515:127.0.0.1:127.0.0.1",
                        new LivenessReply(form, "1797521589.7333515", "127.0.0.1", UNSTATED)),
                Captured.ours(
                        "1797521589.7338705:127.0.0.1:18011:GOSSIP1",
                        new Gossip(form, "1797521589.7338705:127.0.0.1:18011:GOSSIP1", B, 1)),
                Captured.ours("1797521589:127.0.0.1:0", new Gossip(form, "1797521589:127.0.0.1:0", UNSTATED, 0)),
                Captured.ours(
                        "Dead Node:127.0.0.1:18011:1797521644.4746332:127.0.0.1",
                        new DeadNode(form, B, "1797521644.4746332", UNSTATED)));
    }

    static Stream<Captured> ping() {
        Form form = in(Dialect.PING);
        String gossip = "[2026-12-17 15->33.41]:127.0.0.1: Message 0 [Hello from A]";
        return Stream.of(
                Captured.ours("127.0.0.1:18010\n127.0.0.1:18011", list(Dialect.PING, false, A, B)),
                Captured.variant(
                        "(SEED)ADDED NEW NODE TO NETWORK:18106:127.0.0.1:18011",
                        new NewPeer(form, B, Address.of(LabMessage.UNKNOWN_HOST, 18106))),
                Captured.ours("(PEER)PING:127.0.0.1:18011", new LivenessRequest(form, "", B)),
                Captured.ours("(PEER)PING_REPLY:127.0.0.1:18011", new LivenessReply(form, "", "", B)),
                Captured.ours(gossip, new Gossip(form, gossip, UNSTATED, 0)));
    }

    static Stream<Captured> degrees() {
        Form form = in(Dialect.DEGREES);
        return Stream.of(
                Captured.ours("127.0.0.1:18010:0", new Register(form, A)),
                Captured.ours("127.0.0.1:18010:0;127.0.0.1:18011:0", list(Dialect.DEGREES, true, A, B)),
                Captured.ours("INCREMENT:127.0.0.1:18011", new LabMessage.NewLink(form, B)),
                Captured.ours("Degree incremented to 3", new LabMessage.LinkCounted(form, 3)));
    }

    static Stream<Captured> json() {
        Form form = in(Dialect.JSON);
        return Stream.of(
                Captured.ours(
                        "{\"type\": \"get_peers\", \"host\": \"127.0.0.1\", \"port\": 18010}", new Register(form, A)),
                Captured.ours(
                        "{\"type\": \"peers\", \"peers\": [[\"127.0.0.1\", 18010]]}", list(Dialect.JSON, false, A)),
                Captured.ours("{\"type\": \"peers\", \"peers\": []}", list(Dialect.JSON, false)),
                Captured.ours(
                        "{\"type\": \"remove_peers\", \"host\": \"127.0.0.1\", \"port\": 18011}",
                        new DeadNode(form, B, "", LabMessage.UNKNOWN)));
    }

    static Stream<Captured> framedJson() {
        Form form = in(Dialect.FRAMED_JSON);
        String text = "1797522202.538282:127.0.0.1:1";
        String gossip = "{\"type\": \"GOSSIP\", \"content\": \"" + text
                + "\", \"hash\": \"2eda84ecbd7e7f8a2f3a1c8c5a80c4b2d2ccf2a7c7b5f8a9f3aeb9b0d1d3c5e7\", "
                + "\"origin_ip\": \"127.0.0.1\", \"origin_port\": 18011";
        return Stream.of(
                Captured.ours("{\"type\": \"SEED_HELLO\", \"seed_id\": \"127.0.0.1:18010\"}", new SeedHello(form, A)),
                Captured.ours(
                        "{\"type\": \"REGISTER_REQUEST\", \"ip\": \"127.0.0.1\", \"port\": 18010}",
                        new Register(form, A)),
                Captured.ours(
                        "{\"type\": \"REGISTER_RESPONSE\", \"status\": \"ok\", \"peer_list\": [{\"ip\": \"127.0.0.1\", \"port\": 18010, \"degree\": 0}]}",
                        list(Dialect.FRAMED_JSON, true, A)),
                Captured.ours("{\"type\": \"HELLO\", \"ip\": \"127.0.0.1\", \"port\": 18011}", new Connect(form, B)),
                Captured.ours(
                        "{\"type\": \"PING\", \"from_ip\": \"127.0.0.1\", \"from_port\": 18010}",
                        new LivenessRequest(form, "", A)),
                Captured.ours(
                        "{\"type\": \"PONG\", \"from_ip\": \"127.0.0.1\", \"from_port\": 18010}",
                        new LivenessReply(form, "", "", A)),
                Captured.variant(gossip + "}", new Gossip(form, text, B, 0)),
                Captured.variant(
                        gossip + ", \"sender_ip\": \"127.0.0.1\", \"sender_port\": 18010}",
                        new Gossip(form, text, B, 0)),
                Captured.ours(
                        "{\"type\": \"SUSPECT_REQUEST\", \"suspect_ip\": \"127.0.0.1\", \"suspect_port\": 18011, \"requester_ip\": \"127.0.0.1\", \"requester_port\": 18010}",
                        new Suspicion(form, B, A)),
                Captured.ours(
                        "{\"type\": \"SUSPECT_RESPONSE\", \"suspect_ip\": \"127.0.0.1\", \"suspect_port\": 18011, \"alive\": false, \"responder_ip\": \"127.0.0.1\", \"responder_port\": 18010}",
                        new Opinion(form, B, false, A)),
                Captured.ours(
                        "{\"type\": \"DEAD_REPORT\", \"dead_ip\": \"127.0.0.1\", \"dead_port\": 18011, \"timestamp\": 1797522218.580894, \"reporter\": \"127.0.0.1:18010\"}",
                        new DeadNode(form, B, "1797522218.580894", A)),
                Captured.ours(
                        "{\"type\": \"REGISTER_PROPOSAL\", \"req_id\": \"reg_127.0.0.1_18510_2442.8452\", \"peer_ip\": \"127.0.0.1\", \"peer_port\": 18010, \"proposer\": \"127.0.0.1:18011\"}",
                        new ProposedPeer(form, "reg_127.0.0.1_18510_2442.8452", A, B)),
                Captured.ours(
                        "{\"type\": \"REGISTER_VOTE\", \"req_id\": \"reg_127.0.0.1_18510_2442.8452\", \"voter\": \"127.0.0.1:18010\", \"vote\": true}",
                        new PeerVote(form, "reg_127.0.0.1_18510_2442.8452", A)),
                Captured.ours(
                        "{\"type\": \"DEAD_PROPOSAL\", \"req_id\": \"rem_1\", \"dead_ip\": \"127.0.0.1\", \"dead_port\": 18011, \"proposer\": \"127.0.0.1:18010\"}",
                        new ProposedDeath(form, "rem_1", B, A)),
                Captured.ours(
                        "{\"type\": \"DEAD_CONFIRMED\", \"dead_ip\": \"127.0.0.1\", \"dead_port\": 18011}",
                        new ConfirmedDeath(form, B)),
                Captured.ours(
                        "{\"type\": \"DEAD_VOTE\", \"req_id\": \"rem_1\", \"voter\": \"127.0.0.1:18010\", \"vote\": true, \"dead_ip\": \"127.0.0.1\", \"dead_port\": 18011}",
                        new DeathVote(form, "rem_1", B, A)));
    }

    @ParameterizedTest
    @MethodSource({"handout", "ping", "degrees", "json", "framedJson"})
    void areDecoded(Captured captured) throws MalformedMessageException {
        byte[] text = captured.text().getBytes(StandardCharsets.UTF_8);
        boolean isFramed = captured.dialect() == Dialect.FRAMED_JSON;
        ByteSink sent = new ByteSink();
        if (isFramed) {
            sent.putInt(text.length);
        }
        sent.putBytes(text);
        LabCodec codec = new LabCodec(captured.dialect(), A);
        if (captured.message() instanceof PeerList) {
            codec.encode(new Register(in(captured.dialect()), A), new ByteSink());
        }

        Optional<Decoded<LabMessage>> read = codec.decode(ByteBuffer.wrap(sent.toByteArray()));

        assertEquals(Optional.of(captured.message()), read.map(Decoded::message));
        if (captured.isOurs()) {
            ByteSink written = new ByteSink();
            new LabCodec(Dialect.HANDOUT, A).encode(captured.message(), written);
            assertEquals(
                    new String(sent.toByteArray(), StandardCharsets.UTF_8),
                    new String(written.toByteArray(), StandardCharsets.UTF_8));
        }
    }
}
