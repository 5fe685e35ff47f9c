package dsim.algorithms.bitcoin.protocol.peer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.common.collect.ImmutableList;
import dsim.actor.Actor;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.BitcoinWorld;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.ChainWriter;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.InvalidFrame;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Other;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Reject;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Verack;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.FrameError;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import dsim.algorithms.bitcoin.protocol.NetAddress;
import dsim.algorithms.bitcoin.wire.BitcoinWire;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.MalformedMessageException;
import dsim.testkit.RecordingContext;
import dsim.testkit.RecordingContext.Effect.Closed;
import dsim.testkit.RecordingContext.Effect.Sent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** The manners of the families, as real nodes were seen to have them: see NodeProfile and Misbehavior. */
class BitcoinPeerTest {

    private static final Address CALLER = Address.of("caller", 50_000);
    private static final Hash256 UNKNOWN = Hash256.of("33".repeat(32));

    private final RecordingContext<BitcoinMessage, PeerTimer> context = new RecordingContext<>(Address.of("node", 1));

    private Actor<BitcoinMessage, PeerTimer> node(String family) {
        return node(family, 10);
    }

    private static PeerConfig config(String family, int height) {
        return BitcoinWorld.node(
                NodeProfile.valueOf(family.toUpperCase(Locale.ROOT)), ServedBlocks.REGTEST_EXTENDED, height);
    }

    private Actor<BitcoinMessage, PeerTimer> node(String family, int height) {
        Actor<BitcoinMessage, PeerTimer> node =
                BitcoinPeer.factory(config(family, height), ImmutableList.of()).create(context);
        node.onStart();
        return node;
    }

    private static Version version(int protocol) {
        return new Version(protocol, 0, 0, NetAddress.NONE, NetAddress.NONE, 5, "/test/", 0, false);
    }

    private Actor<BitcoinMessage, PeerTimer> met(String family) {
        return met(node(family));
    }

    private Actor<BitcoinMessage, PeerTimer> met(Actor<BitcoinMessage, PeerTimer> node) {
        node.onMessage(CALLER, version(70_015));
        node.onMessage(CALLER, new Verack());
        context.take();
        return node;
    }

    /** What the node did: the messages by their names, a reject with its code, and {@code close}. */
    private String did() {
        List<String> words = new ArrayList<>();
        for (RecordingContext.Effect effect : context.take()) {
            if (effect instanceof Sent sent) {
                words.add(word((BitcoinMessage) sent.message()));
            } else if (effect instanceof Closed) {
                words.add("close");
            }
        }
        return String.join(" ", words);
    }

    private static String word(BitcoinMessage message) {
        if (message instanceof Reject reject) {
            return String.format(Locale.ROOT, "reject-%02x", reject.code());
        } else if (message instanceof Other other) {
            return other.command();
        }
        return message.getClass().getSimpleName().toLowerCase(Locale.ROOT);
    }

    @ParameterizedTest
    @CsvSource({
        "core, version wtxidrelay sendaddrv2 verack, sendcmpct ping feefilter",
        "knots, version wtxidrelay sendaddrv2 verack, sendcmpct ping feefilter",
        "btcd, version sendaddrv2 verack, ''",
        "bcoin, version verack, sendcmpct getaddr"
    })
    void sendsTheVersionOfItsImplementation(String family, String first, String then) {
        Actor<BitcoinMessage, PeerTimer> node = node(family);

        node.onMessage(CALLER, version(70_016));
        assertEquals(first, did());
        node.onMessage(CALLER, new Verack());
        assertEquals(then, did());
    }

    /** bitcoinj 0.17.1 speaks 70013 and disconnects when it receives {@code sendcmpct}, which is younger. */
    @ParameterizedTest
    @CsvSource({"core, ping feefilter", "knots, ping feefilter", "btcd, ''", "bcoin, getaddr"})
    void sendsNoMessagesNewerThanTheProtocolOfThePeer(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = node(family);

        node.onMessage(CALLER, version(70_013));
        context.take();
        node.onMessage(CALLER, new Verack());

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    void offersOnlyServicesThatItProvides(NodeProfile family) {
        long provided = Version.SERVES_BLOCKS | Version.SERVES_WITNESSES | Version.SERVES_LAST_BLOCKS;
        long ownKind = 1L << 28; // Knots fetches blocks from its own kind only

        assertEquals(0, family.services & ~provided & ~ownKind);
    }

    /** bcoin 1.0.2 asks for compact blocks (BIP 152) after {@code sendcmpct}. Blocks that are not new may be sent whole. */
    @ParameterizedTest
    @CsvSource({"core", "knots", "btcd", "bcoin"})
    void sendsTheWholeBlockInsteadOfACompactOne(String family) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);
        Hash256 known = RealBlocks.regtest(3).hash();

        node.onMessage(CALLER, new GetData(ImmutableList.of(new InventoryItem(4, known))));

        assertEquals("blockmessage", did());
    }

    /** Old clients send the next {@code getblocks} when they hear of a block that they do not know. */
    @ParameterizedTest
    @CsvSource({"core", "knots", "btcd", "bcoin"})
    void announcesItsTipAfterTheLastBlockOfAList(String family) {
        Actor<BitcoinMessage, PeerTimer> node = node(family, 600);
        node.onMessage(CALLER, version(70_001));
        node.onMessage(CALLER, new Verack());
        node.onMessage(
                CALLER,
                new GetBlocks(
                        70_001,
                        ImmutableList.of(BitcoinNetwork.REGTEST.genesis().hash()),
                        Hash256.ZERO));
        context.take();

        node.onMessage(CALLER, new GetData(ImmutableList.of(block(499))));
        assertEquals("blockmessage", did());
        node.onMessage(CALLER, new GetData(ImmutableList.of(block(500))));
        Sent last = (Sent) context.take().get(1);

        assertEquals(new Inv(ImmutableList.of(block(600))), last.message());
    }

    private static InventoryItem block(int height) {
        return InventoryItem.block(RealBlocks.regtest(height).hash());
    }

    @ParameterizedTest
    @CsvSource({"core, close", "knots, close", "btcd, version verack", "bcoin, close"})
    void reactsToAnOldVersion(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = node(family);

        node.onMessage(CALLER, version(209));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({"core, invalidframe", "knots, invalidframe", "btcd, reject-01 close", "bcoin, version"})
    void reactsToAVerackBeforeVersion(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = node(family);

        node.onMessage(CALLER, new Verack());

        assertEquals(expected, did());
    }

    /** Bitcoin Knots 29.4.3 sent this first, and said its version after a close without a byte; else it waited for good. */
    @ParameterizedTest
    @CsvSource({"core", "knots", "btcd"})
    void closesAnEncryptedHandshake(String family) throws MalformedMessageException {
        Actor<BitcoinMessage, PeerTimer> node = node(family);
        ByteBuffer handshake =
                ByteBuffer.wrap(ByteString.ofHex("c584f5f8f8d21e7562cfc2b155053aad26352a4156d66b9bf631f97d47a7fe0b"
                                + "7f6e14cc2d4ea9aec3518d79eeff1b6492ad207ea2bee51f558bb08e6ec5f69e")
                        .toByteArray());

        node.onMessage(
                CALLER,
                new BitcoinWire(BitcoinNetwork.REGTEST)
                        .codec(CALLER)
                        .decode(handshake)
                        .orElseThrow()
                        .message());

        assertEquals("close", did());
    }

    @ParameterizedTest
    @CsvSource({"core, ''", "knots, ''", "btcd, reject-12 close", "bcoin, close"})
    void reactsToASecondVersion(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);

        node.onMessage(CALLER, version(70_015));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({"core, ''", "knots, ''", "btcd, close", "bcoin, ''"})
    void reactsToARequestBeforeVerack(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = node(family);
        node.onMessage(CALLER, version(70_015));
        context.take();

        node.onMessage(CALLER, new GetHeaders(70_015, ImmutableList.of(), Hash256.ZERO));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({"core, headers", "knots, headers", "btcd, ''", "bcoin, headers"})
    void sendsHeadersWithAnOldTip(String family, String expected) {
        KnownChain old = new KnownChain(BitcoinNetwork.MAIN, ImmutableList.of(BitcoinNetwork.MAIN.genesis()));
        Actor<BitcoinMessage, PeerTimer> node =
                met(new BitcoinPeer(config(family, 0), old, ImmutableList.of(), context));

        node.onMessage(CALLER, new GetHeaders(70_015, ImmutableList.of(UNKNOWN), Hash256.ZERO));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({"core, ''", "knots, ''", "btcd, reject-01 close", "bcoin, reject-01"})
    void reactsToAWrongChecksum(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);

        node.onMessage(CALLER, new InvalidFrame(FrameError.WRONG_CHECKSUM, "ping", "wrong", ByteString.empty()));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({"core, close", "knots, close", "btcd, reject-01 close", "bcoin, reject-01"})
    void reactsToAWrongMagic(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);

        node.onMessage(CALLER, new InvalidFrame(FrameError.OTHER_NETWORK, "", "wrong", ByteString.empty()));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({
        "core, sendaddrv2, close",
        "core, wtxidrelay, close",
        "core, sendheaders, ''",
        "knots, sendaddrv2, close",
        "knots, wtxidrelay, close",
        "btcd, sendaddrv2, close",
        "btcd, wtxidrelay, ''",
        "bcoin, sendaddrv2, ''",
        "bcoin, wtxidrelay, ''"
    })
    void reactsToAFeatureMessageAfterVerack(String family, String command, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);

        node.onMessage(CALLER, new Other(command, ByteString.empty()));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({"core, close", "knots, ''", "btcd, ''", "bcoin, ''"})
    void reactsToARequestForUnconfirmedTransactions(String family, String expected) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);

        node.onMessage(CALLER, new Other("mempool", ByteString.empty()));

        assertEquals(expected, did());
    }

    @ParameterizedTest
    @CsvSource({"core, '', notfound", "knots, '', notfound", "btcd, notfound, notfound", "bcoin, notfound, notfound"})
    void reportsUnknownBlocks(String family, String ofBlocks, String ofTransactions) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);

        node.onMessage(CALLER, new GetData(ImmutableList.of(InventoryItem.block(UNKNOWN))));
        assertEquals(ofBlocks, did());
        node.onMessage(CALLER, new GetData(ImmutableList.of(new InventoryItem(InventoryItem.TX, UNKNOWN))));
        assertEquals(ofTransactions, did());
    }

    @ParameterizedTest
    @CsvSource({"core", "knots", "btcd", "bcoin"})
    void ignoresUnknownMessages(String family) {
        Actor<BitcoinMessage, PeerTimer> node = met(family);

        node.onMessage(CALLER, new Other("fancy", ByteString.of((byte) 1)));
        node.onMessage(CALLER, new NotFound(ImmutableList.of()));

        assertEquals("", did());
    }

    @ParameterizedTest
    @CsvSource({
        "getheaders, 4, 101, 32",
        "getblocks, 4, 101, 32",
        "inv, 0, 50000, 36",
        "getdata, 0, 50000, 36",
        "headers, 0, 2000, 81",
        "addr, 0, 1000, 30",
        "addrv2, 0, 1000, 9"
    })
    void disconnectsAtAListAboveItsLimit(String command, int prefix, int limit, int size)
            throws MalformedMessageException {
        assertFalse(withList(command, prefix, limit, size) instanceof InvalidFrame);

        met("knots").onMessage(CALLER, withList(command, prefix, limit + 1, size));

        assertEquals("close", did());
    }

    /** A message of zeros with a list, as it is read from the wire. */
    private static BitcoinMessage withList(String command, int prefix, int count, int size)
            throws MalformedMessageException {
        Codec<BitcoinMessage> codec = new BitcoinWire(BitcoinNetwork.REGTEST).codec(CALLER);
        ByteSink frame = new ByteSink();
        codec.encode(
                new Other(
                        command,
                        new ChainWriter()
                                .putBytes(ByteString.of(new byte[prefix]))
                                .putCompactSize(count)
                                .putBytes(ByteString.of(new byte[count * size + Hash256.SIZE]))
                                .toByteString()),
                frame);
        return codec.decode(ByteBuffer.wrap(frame.toByteArray())).orElseThrow().message();
    }
}
