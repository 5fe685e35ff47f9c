package dsim.algorithms.chord.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import dsim.actor.Address;
import dsim.algorithms.chord.protocol.ChordMessage;
import dsim.algorithms.chord.protocol.ChordMessage.Body;
import dsim.algorithms.chord.protocol.ChordMessage.Envelope;
import dsim.algorithms.chord.protocol.Dialect;
import dsim.algorithms.chord.protocol.Entry;
import dsim.algorithms.chord.protocol.Peer;
import dsim.algorithms.chord.protocol.WireFormat;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.MalformedMessageException;
import dsim.codec.Transport;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The bytes of published nodes of fall 2024, captured on loopback. */
class CourseCodecTest {

    private static final WireFormat FORMAT =
            new WireFormat(Dialect.F24, OptionalInt.empty(), Optional.empty(), Transport.Kind.STREAM);

    private static final Address SELF = Address.of("127.0.0.1", 32223);
    private static final ImmutableMap<String, String> ROW = ImmutableMap.of("Name", "Farris, Tom", "Year", "1948");

    private static BigInteger id(long number) {
        return BigInteger.valueOf(number);
    }

    private static Peer member(int id, int port) {
        return new Peer(id(id), Address.of("127.0.0.1", port));
    }

    private static Codec<ChordMessage> codec() {
        return ChordWire.of(FORMAT).codec(SELF);
    }

    private static String encoded(Codec<ChordMessage> codec, long call, Body body) {
        ByteSink out = new ByteSink();
        codec.encode(new Envelope(Envelope.ANY, member(35, 32223), call, body), out);
        return HexFormat.of().formatHex(out.toByteArray());
    }

    private static Body decoded(Codec<ChordMessage> codec, String hex) throws MalformedMessageException {
        ByteBuffer in = ByteBuffer.wrap(HexFormat.of().parseHex(hex));
        return ((Envelope) codec.decode(in).orElseThrow().message()).body();
    }

    /** Both sides of one connection: what is asked and answered, and the bytes. */
    private static void exchange(Body question, String asked, Body answer, String answered)
            throws MalformedMessageException {
        Codec<ChordMessage> client = codec();
        Codec<ChordMessage> server = codec();

        assertEquals(asked, encoded(client, 7, question));
        assertEquals(question, decoded(server, asked));
        assertEquals(answered, encoded(server, -1, answer));
        assertEquals(answer, decoded(client, answered));
    }

    @Test
    void identifiesMembersByTheHashOfTheirPort() {
        int[][] members = {{35, 32223}, {402, 31267}, {1013, 25634}, {992, 10008}, {745, 10058}, {299, 10088}};
        for (int[] member : members) {
            assertEquals(Optional.of(member(member[0], member[1])), FORMAT.peer(id(member[0])));
        }
        assertEquals(Optional.empty(), FORMAT.peer(id(36)));
    }

    @Test
    void writesTheBytesOfPublishedNodes() throws MalformedMessageException {
        exchange(
                new Body.GetSuccessor(),
                "80049511000000000000008c09737563636573736f72944e4e87942e",
                new Body.Pointer(member(402, 31267)),
                "80049504000000000000004d92012e");
        exchange(
                new Body.GetPredecessor(),
                "80049513000000000000008c0b7072656465636573736f72944e4e87942e",
                new Body.Pointer(member(1013, 25634)),
                "80049504000000000000004df5032e");
        exchange(
                new Body.SetPredecessor(member(402, 31267)),
                "80049515000000000000008c0b7072656465636573736f72944d92014e87942e",
                new Body.Done(),
                "80049506000000000000008c024f4b942e");
        exchange(
                new Body.FindSuccessor(id(5)),
                "80049517000000000000008c0e66696e645f737563636573736f72944b054e87942e",
                new Body.Pointer(member(35, 32223)),
                "80044b232e");
        exchange(
                new Body.UpdateFingerTable(member(402, 31267), 0),
                "8004951e000000000000008c137570646174655f66696e6765725f7461626c65944d92014b0187942e",
                new Body.Done(),
                "80049506000000000000008c024f4b942e");
        exchange(
                new Body.Store(ImmutableList.of(new Entry(id(815), "", ROW))),
                "80049539000000000000008c097075745f76616c7565944d2f037d94288c044e616d65948c0b4661727269732c20546f6d948c0459656172"
                        + "948c0431393438947587942e",
                new Body.Done(),
                "80044e2e");
        exchange(
                new Body.Fetch(id(815)),
                "80049513000000000000008c096765745f76616c7565944d2f034e87942e",
                new Body.Fetched(Optional.of(new Entry(id(815), "", ROW))),
                "80049528000000000000007d94288c044e616d65948c0b4661727269732c20546f6d948c0459656172948c043139343894752e");
        exchange(
                new Body.Fetch(id(815)),
                "80049513000000000000008c096765745f76616c7565944d2f034e87942e",
                new Body.Fetched(Optional.empty()),
                "80044e2e");
    }

    @Test
    void refusesInvalidRequests() {
        String unknownMethod = "80049511000000000000008c0973756363657373307294" + "4e4e87942e";
        String idTooLarge = "80049518000000000000008c0e66696e645f737563636573736f72944dffff4e87942e";

        assertThrows(MalformedMessageException.class, () -> decoded(codec(), unknownMethod));
        assertThrows(MalformedMessageException.class, () -> decoded(codec(), idTooLarge));
        assertThrows(MalformedMessageException.class, () -> decoded(codec(), "80044e2e"));
    }
}
