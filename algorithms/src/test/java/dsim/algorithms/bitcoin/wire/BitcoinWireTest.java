package dsim.algorithms.bitcoin.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.Frames;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Headers;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Other;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Ping;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Pong;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Receiving;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Verack;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.FrameError;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import dsim.algorithms.bitcoin.protocol.NetAddress;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import dsim.random.Rng;
import dsim.random.Seed;
import dsim.random.StreamKey;
import dsim.testkit.SeededTest;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class BitcoinWireTest {

    private static final Address SELF = Address.of("p1", 8333);
    private static final BitcoinWire WIRE = new BitcoinWire(BitcoinNetwork.MAIN);
    private static final int WITNESS_TX = 0x4000_0001;
    private static final Hash256 HASH = Hash256.ofContent((byte) 1);
    private static final ImmutableList<InventoryItem> ITEMS =
            ImmutableList.of(InventoryItem.block(HASH), new InventoryItem(WITNESS_TX, HASH));

    /** One of each message that a peer may say. */
    private static final ImmutableList<BitcoinMessage> SAMPLES = ImmutableList.of(
            new Version(
                    70_015,
                    9,
                    1_231_006_505,
                    new NetAddress(1, ByteString.ofHex("00000000000000000000ffff7f000001"), 8333),
                    NetAddress.NONE,
                    -2,
                    "/dsim:ü/",
                    4312,
                    false),
            new Verack(),
            new Ping(-1),
            new Pong(Long.MAX_VALUE),
            new GetHeaders(70_015, ImmutableList.of(HASH, Hash256.ZERO), HASH),
            new Headers(ImmutableList.of(
                    RealBlocks.oldChain().get(1).header(),
                    RealBlocks.oldChain().get(2).header())),
            new GetBlocks(70_015, ImmutableList.of(), Hash256.ZERO),
            new Inv(ITEMS),
            new GetData(ITEMS),
            new NotFound(ImmutableList.of()),
            new BlockMessage(RealBlocks.oldChain().get(151)),
            new Reject("block", 0x10, "high-hash", Optional.of(HASH)),
            new Reject("version", 0x11, "", Optional.empty()),
            new Other("sendcmpct", ByteString.ofHex("010200000000000000")));

    @Test
    void hasASampleOfEachMessage() {
        ImmutableSet<Class<?>> sampled = SAMPLES.stream().map(Object::getClass).collect(ImmutableSet.toImmutableSet());

        for (Class<?> kind : BitcoinMessage.class.getPermittedSubclasses()) {
            assertTrue(kind == InvalidFrame.class || kind == Receiving.class || sampled.contains(kind), kind.getName());
        }
    }

    @Test
    void encodesAndDecodesEachMessage() throws MalformedMessageException {
        for (BitcoinMessage message : SAMPLES) {
            byte[] frame = encode(message);

            assertEquals(ImmutableList.of(message), decode(frame));
            assertEquals(frame.length, WIRE.size(SELF, message));
        }
    }

    @Test
    void reportsThePartsOfALargeMessage() throws MalformedMessageException {
        Block genesis = BitcoinNetwork.MAIN.genesis(); // a header of 80 bytes, a count, and 204 bytes
        BlockMessage block = new BlockMessage(new Block(
                genesis.header(),
                ImmutableList.copyOf(
                        Collections.nCopies(250, genesis.transactions().get(0)))));
        byte[] frame = encode(block);
        Codec<BitcoinMessage> codec = WIRE.codec(SELF);
        List<BitcoinMessage> messages = new ArrayList<>();
        ByteBuffer in = ByteBuffer.wrap(frame);

        for (int end = 1000; in.hasRemaining(); end = Math.min(end + 1000, frame.length)) {
            in.limit(end);
            codec.decode(in).ifPresent(decoded -> messages.add(decoded.message()));
        }

        assertEquals(
                ImmutableList.of(
                        new Receiving("block", 16_384, 51_081),
                        new Receiving("block", 32_768, 51_081),
                        new Receiving("block", 49_152, 51_081),
                        block),
                messages);
    }

    @Test
    void writesTheBytesOfRealNodes() { // the empty messages of the Bitcoin developer reference
        assertEquals("f9beb4d976657261636b000000000000000000005df6e0e2", hex(encode(new Verack())));
        assertEquals(
                "f9beb4d970696e67000000000000000008000000" + checksum("0094102111e2af4d") + "0094102111e2af4d",
                hex(encode(new Ping(Long.reverseBytes(0x0094102111e2af4dL)))));
    }

    private static String checksum(String payload) {
        return Hash256.ofContent(ByteString.ofHex(payload).toByteArray())
                .bytes()
                .toHex()
                .substring(0, 8);
    }

    @Test
    void readsTheVersionOfTheDeveloperReference() { // a 0.9.1 node, with trailing relay byte
        String payload = "721101000100000000000000bc8f5e5400000000010000000000000000000000000000000000ffffc61b6409208d"
                + "010000000000000000000000000000000000ffffcb0071c0208d128035cbc97953f80f2f5361746f7368693a302e392e332f"
                + "cf05050001";

        Version version = (Version) decode(frame("version", payload)).get(0);

        assertEquals(70_002, version.protocol());
        assertEquals(1, version.services());
        assertEquals(1_415_483_324, version.time());
        assertEquals(8333, version.receiver().port());
        assertEquals("00000000000000000000ffffc61b6409", version.receiver().ip().toHex());
        assertEquals(8333, version.sender().port());
        assertEquals("/Satoshi:0.9.3/", version.userAgent());
        assertEquals(329_167, version.startHeight());
        assertTrue(version.relay());
        assertEquals(payload, hex(encode(version)).substring(2 * BitcoinWire.HEAD_SIZE));
    }

    @Test
    void readsShorterAndLongerVersions() {
        String whole = hex(encode(SAMPLES.get(0))).substring(2 * BitcoinWire.HEAD_SIZE);
        String untilReceiver = whole.substring(0, 2 * 46);
        String untilHeight = whole.substring(0, whole.length() - 2);

        Version oldest = (Version) decode(frame("version", untilReceiver)).get(0);
        Version old = (Version) decode(frame("version", untilHeight)).get(0);

        assertEquals(NetAddress.NONE, oldest.sender());
        assertTrue(oldest.relay());
        assertEquals(4312, old.startHeight());
        assertTrue(old.relay());
        assertEquals(ImmutableList.of(SAMPLES.get(0)), decode(frame("version", whole + "0102")));
    }

    @Test
    void waitsForTheRestOfAMessage() {
        byte[] bytes = encode(SAMPLES.get(5));
        Codec<BitcoinMessage> codec = WIRE.codec(SELF);

        for (int length = 0; length < bytes.length; length++) {
            ByteBuffer in = ByteBuffer.wrap(bytes, 0, length);
            assertEquals(Optional.empty(), next(codec, in));
            assertEquals(0, in.position());
        }
    }

    @Test
    void readsSeveralMessagesFromOneBuffer() {
        ByteSink all = new ByteSink();
        SAMPLES.forEach(message -> WIRE.codec(SELF).encode(message, all));

        assertEquals(SAMPLES, decode(all.toByteArray()));
    }

    @Test
    void reportsAWrongChecksumAndContinues() {
        byte[] bytes = concat(encode(new Ping(7)), encode(new Pong(8)));
        bytes[20] ^= 1;

        List<BitcoinMessage> read = decode(bytes);

        InvalidFrame garbled = (InvalidFrame) read.get(0);
        assertEquals(FrameError.WRONG_CHECKSUM, garbled.error());
        assertEquals("ping", garbled.command());
        assertTrue(garbled.description().startsWith("the checksum of 'ping' is "), garbled.description());
        assertEquals(new Pong(8), read.get(1));
    }

    @Test
    void reportsAMessageOfAnotherNetwork() {
        byte[] bytes = concat(
                Frames.frame(new BitcoinWire(BitcoinNetwork.TEST3), "verack", ByteString.empty())
                        .toByteArray(),
                encode(new Pong(8)));

        List<BitcoinMessage> read = decode(bytes);

        InvalidFrame garbled = (InvalidFrame) read.get(0);
        assertEquals(1, read.size(), "it cannot be told where the next message begins");
        assertEquals(FrameError.OTHER_NETWORK, garbled.error());
        assertEquals("a message of the network test3 (magic 0b110907), not of main (f9beb4d9)", garbled.description());
    }

    @Test
    void reportsBytesWithoutMagic() {
        byte[] answer = "HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

        InvalidFrame garbled = (InvalidFrame) decode(answer).get(0);

        assertEquals(FrameError.NO_MAGIC, garbled.error());
        assertEquals(ByteString.of(answer), garbled.bytes());
        assertTrue(garbled.description().contains("start with 48545450"), garbled.description());
    }

    @Test
    void limitsTheSizeOfAMessage() {
        byte[] head = Arrays.copyOf(encode(new Ping(7)), BitcoinWire.HEAD_SIZE);
        head[19] = 0x7f;

        InvalidFrame garbled = (InvalidFrame) decode(head).get(0);

        assertEquals(FrameError.OVERSIZE, garbled.error());
        assertTrue(garbled.description().contains("2130706440 bytes"), garbled.description());
    }

    @Test
    void reportsAMalformedPayloadAndContinues() {
        byte[] bytes = concat(frame("block", "0102"), encode(new Verack()));

        List<BitcoinMessage> read = decode(bytes);

        assertEquals(FrameError.MALFORMED_PAYLOAD, ((InvalidFrame) read.get(0)).error());
        assertEquals(
                "the payload of 'block' is malformed: the end at byte 2 where 4 bytes are needed from byte 0",
                ((InvalidFrame) read.get(0)).description());
        assertEquals(new Verack(), read.get(1));
    }

    @Test
    void limitsTheSizeOfLists() {
        String locator = "00000000" + "66" + "00".repeat(32 * 102) + "00".repeat(32);

        InvalidFrame garbled =
                (InvalidFrame) decode(frame("getheaders", locator)).get(0);

        assertTrue(garbled.description().contains("a list of 102 elements, the limit is 101"), garbled.description());
    }

    @Test
    void writesInvalidFramesUnchanged() {
        byte[] bytes = concat(encode(new Ping(7)), encode(new Pong(8)));

        byte[] sent = encode(new InvalidFrame(FrameError.NO_MAGIC, "", "", ByteString.of(bytes)));

        assertEquals(hex(bytes), hex(sent));
    }

    @Test
    void keepsUnknownMessages() {
        assertEquals(ImmutableList.of(new Other("ping", ByteString.empty())), decode(frame("ping", "")));
        assertEquals(
                ImmutableList.of(new Other("feature", ByteString.ofHex("00ff"))), decode(frame("feature", "00ff")));
        assertThrows(IllegalArgumentException.class, () -> Frames.frame(WIRE, "thirteenchars", ByteString.empty()));
    }

    @Tag("proof")
    @SeededTest
    void decodesAnyBytes(Seed seed) {
        Rng random = new Rng(StreamKey.of(seed, "mutations"));
        ByteSink all = new ByteSink();
        SAMPLES.forEach(message -> WIRE.codec(SELF).encode(message, all));
        for (int round = 0; round < 200; round++) {
            byte[] bytes = all.toByteArray();
            for (int i = random.below(6); i >= 0; i--) {
                bytes[random.below(bytes.length)] = (byte) random.below(256);
            }

            for (BitcoinMessage message : decode(bytes)) {
                if (!(message instanceof InvalidFrame)) {
                    assertEquals(ImmutableList.of(message), decode(encode(message)));
                }
            }
        }
    }

    @SeededTest
    void decodesOrReportsAnyPayload(Seed seed) {
        Rng random = new Rng(StreamKey.of(seed, "payloads"));
        for (BitcoinMessage sample : SAMPLES) {
            byte[] frame = encode(sample);
            for (int round = 0; round < 50; round++) {
                byte[] payload = Arrays.copyOfRange(frame, BitcoinWire.HEAD_SIZE, frame.length);
                for (int i = 0; payload.length > 0 && i <= random.below(3); i++) {
                    payload[random.below(payload.length)] = (byte) random.below(256);
                }

                BitcoinMessage message = decode(frame(
                                Payload.command(sample), ByteString.of(payload).toHex()))
                        .get(0);

                if (message instanceof InvalidFrame garbled) {
                    assertEquals(FrameError.MALFORMED_PAYLOAD, garbled.error());
                } else {
                    assertInstanceOf(sample.getClass(), message);
                }
            }
        }
    }

    private static byte[] frame(String command, String payload) {
        return Frames.frame(WIRE, command, ByteString.ofHex(payload)).toByteArray();
    }

    private static byte[] encode(BitcoinMessage message) {
        ByteSink out = new ByteSink();
        WIRE.codec(SELF).encode(message, out);
        return out.toByteArray();
    }

    private static ImmutableList<BitcoinMessage> decode(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        Codec<BitcoinMessage> codec = WIRE.codec(SELF);
        List<BitcoinMessage> messages = new ArrayList<>();
        for (Optional<BitcoinMessage> next = next(codec, in); next.isPresent(); next = next(codec, in)) {
            messages.add(next.get());
        }
        return ImmutableList.copyOf(messages);
    }

    private static Optional<BitcoinMessage> next(Codec<BitcoinMessage> codec, ByteBuffer in) {
        try {
            return codec.decode(in).map(Decoded::message);
        } catch (MalformedMessageException e) {
            throw new AssertionError("a Bitcoin codec refuses nothing", e);
        }
    }

    private static byte[] concat(byte[] first, byte[] second) {
        byte[] all = Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, all, first.length, second.length);
        return all;
    }

    private static String hex(byte[] bytes) {
        return ByteString.of(bytes).toHex();
    }
}
