package dsim.algorithms.gossip.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dsim.actor.Address;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// JSON as RFC 8259 allows it, and as Python's `json.dumps` writes it with various options.
class JsonMessagesTest {
    private static final Address PEER = Address.of("127.0.0.1", 6000);
    private static final Form FRAMED = new Form(Dialect.FRAMED_JSON, "");

    private static Optional<LabMessage> read(String text) {
        return Dialect.FRAMED_JSON.texts().read(FRAMED, text);
    }

    private static String gossip(String content) {
        return "{\"type\": \"GOSSIP\", \"content\": \"" + content
                + "\", \"hash\": \"0\", \"origin_ip\": \"127.0.0.1\", \"origin_port\": 6000}";
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'ip':'127.0.0.1','port':6000,'type':'REGISTER_REQUEST'}",
                " {\n\t'type' : 'REGISTER_REQUEST',\r\n 'ip': '127.0.0.1', 'port': 6000\n}\n",
                "{'more': [{'type': '}'}, null], 'type': 'REGISTER\\u005fREQUEST', 'ip': '127.0.0.1', 'port': 6000}"
            })
    void haveAnyOrderSpacingAndFurtherKeys(String text) {
        assertEquals(Optional.of(new LabMessage.Register(FRAMED, PEER)), read(text.replace('\'', '"')));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 20_000})
    void keepTheirContent(int copies) {
        LabMessage expected = new LabMessage.Gossip(FRAMED, "\"\\/\b\f\n\0$ä😀".repeat(copies), PEER, 0);

        assertEquals(Optional.of(expected), read(gossip("\\\"\\\\\\/\\b\\f\\n\\u0000$ä\\ud83d\\ude00".repeat(copies))));
        assertEquals(Optional.of(expected), read(Dialect.FRAMED_JSON.texts().write(expected)));
    }

    @Test
    void areInvalidIfTooDeepOrNoUnicode() {
        assertEquals(Optional.empty(), read("{\"a\":" + "[".repeat(100_000) + "]".repeat(100_000) + "}"));
        assertEquals(Optional.empty(), read(gossip("\\ud800")));
    }

    @Test
    void endAtTheirClosingBraceInAStream() throws MalformedMessageException {
        LabCodec codec = new LabCodec(Dialect.HANDOUT, PEER);
        String text = "{\"host\": \"127.0.0.1\", \"note\": \"} Dead Node:" + "x".repeat(3000)
                + "\", \"port\": 6000, \"type\": \"get_peers\"}";
        ByteBuffer in = StandardCharsets.UTF_8.encode(text + text.substring(0, 2000));

        assertEquals(
                new LabMessage.Register(new Form(Dialect.JSON, ""), PEER),
                codec.decode(in).orElseThrow().message());
        assertEquals(Optional.empty(), codec.decode(in));
    }
}
