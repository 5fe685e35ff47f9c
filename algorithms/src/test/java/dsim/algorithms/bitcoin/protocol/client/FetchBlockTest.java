package dsim.algorithms.bitcoin.protocol.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.ByteString;
import dsim.algorithms.bitcoin.BitcoinWorld;
import dsim.algorithms.bitcoin.Frames;
import dsim.algorithms.bitcoin.RealBlocks;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.chain.Block;
import dsim.algorithms.bitcoin.chain.BlockHeader;
import dsim.algorithms.bitcoin.chain.Hash256;
import dsim.algorithms.bitcoin.chain.Target;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.BlockMessage;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetBlocks;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetData;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.GetHeaders;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Headers;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Inv;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.NotFound;
import dsim.algorithms.bitcoin.protocol.BitcoinMessage.Version;
import dsim.algorithms.bitcoin.protocol.InventoryItem;
import dsim.algorithms.bitcoin.protocol.NetAddress;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.FellBackToGetBlocks;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerFailed;
import dsim.algorithms.bitcoin.protocol.peer.NodeProfile;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.bitcoin.wire.BitcoinWire;
import dsim.random.Seed;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that fetches blocks. */
class FetchBlockTest {

    private static final Duration LONG = Duration.ofMinutes(2);

    private static ClientConfig wants(int height, String... peers) {
        return BitcoinWorld.fetch(
                BitcoinNetwork.REGTEST,
                ImmutableList.copyOf(peers).stream().map(BitcoinWorld::at).collect(ImmutableList.toImmutableList()),
                height);
    }

    private static BitcoinWorld world() {
        return new BitcoinWorld(BitcoinNetwork.REGTEST, Seed.of(1));
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    void fetchesTheBlockFromEachImplementation(NodeProfile family) {
        BitcoinWorld world = world().peer("p", BitcoinWorld.oldNode(family, 4312))
                .client("c", wants(2812, "p"))
                .client("payments", wants(151, "p"))
                .run(LONG);

        Fetched fetched = world.facts("c", Fetched.class).get(0);
        assertEquals(RealBlocks.regtest(2812), fetched.block());

        assertEquals(RealBlocks.regtest(2813).header(), fetched.next().orElseThrow());
        assertEquals(family != NodeProfile.BTCD, fetched.isLinked());
        assertEquals(
                family == NodeProfile.BTCD ? 1 : 0,
                world.facts("c", FellBackToGetBlocks.class).size());
        assertEquals(5, world.facts("payments", Fetched.class).get(0).spent().size());
        assertEquals("", world.facts("payments", Fetched.class).get(0).limit());
        assertTrue(world.facts("c", PeerFailed.class).isEmpty());
    }

    /** The way to this block leads across the end of a difficulty period. Its hash is that of the public chain. */
    @Test
    @Tag("bitcoin-data")
    void fetchesABlockOfTheMainNetwork() {
        for (NodeProfile family : NodeProfile.values()) {
            Fetched fetched = new BitcoinWorld(BitcoinNetwork.MAIN, Seed.of(1))
                    .peer("p", BitcoinWorld.node(family, ServedBlocks.MAIN, 4312))
                    .client("c", BitcoinWorld.fetch(BitcoinNetwork.MAIN, ImmutableList.of(BitcoinWorld.at("p")), 2812))
                    .run(LONG)
                    .facts("c", Fetched.class)
                    .get(0);

            assertEquals(
                    Hash256.of("0000000049a63b4dda3a43450c19d085d6c28bfb4cbb2e0576815d7f31919c5d"),
                    fetched.block().hash());
            assertEquals(family != NodeProfile.BTCD, fetched.isLinked());
            assertEquals(fetched.wanted(), fetched.spent().size());
        }
    }

    /** Failures of a peer, and how they are reported. */
    static Stream<Arguments> oddPeers() {
        ImmutableList<BlockHeader> headers = headers(1, 200);
        return Stream.of(
                odd("says nothing", Failure.SILENT, (said, peer) -> true),
                odd("closes at once", Failure.DISCONNECTED, (said, peer) -> {
                    peer.close();
                    return true;
                }),
                odd("closes behind its version", Failure.DISCONNECTED, (said, peer) -> {
                    peer.say(ScriptedPeer.HONEST);
                    peer.close();
                    return true;
                }),
                odd("answers encrypted", Failure.ENCRYPTED, (said, peer) -> {
                    peer.sayBytes(ByteString.ofHex("80ff0102".repeat(200)).toByteArray());
                    return true;
                }),
                odd("is a web server", Failure.NOT_BITCOIN, (said, peer) -> {
                    peer.sayBytes("HTTP/1.1 400 Bad Request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    return true;
                }),
                odd("has another magic", Failure.WRONG_NETWORK, (said, peer) -> {
                    peer.sayBytes(Frames.frame(new BitcoinWire(BitcoinNetwork.MAIN), "verack", ByteString.empty())
                            .toByteArray());
                    return true;
                }),
                odd("announces a giant", Failure.MALFORMED, (said, peer) -> {
                    peer.sayBytes(ByteString.ofHex("fabfb5da" + "76657273696f6e0000000000" + "ffffff7f" + "00000000")
                            .toByteArray());
                    return true;
                }),
                odd("has a wrong checksum", Failure.CHECKSUM, (said, peer) -> {
                    peer.sayBytes(ByteString.ofHex("fabfb5da" + "76657261636b000000000000" + "00000000" + "5df6e0e3")
                            .toByteArray());
                    return true;
                }),
                odd("garbage behind verack", Failure.MALFORMED, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.sayBytes(ByteString.ofHex("deadbeef".repeat(16)).toByteArray());
                    }
                    return false;
                }),
                odd("sends back the client's nonce", Failure.SELF, (said, peer) -> {
                    peer.say(said);
                    return true;
                }),
                odd("has a short chain", Failure.TOO_SHORT, (said, peer) -> {
                    peer.say(withHeight(100, 9));
                    return true;
                }),
                odd("has a negative height", Failure.TOO_SHORT, (said, peer) -> {
                    peer.say(withHeight(-1, 9));
                    return true;
                }),
                odd("is pruned", Failure.PRUNED, (said, peer) -> {
                    peer.say(withHeight(4312, 1024 | 8));
                    return true;
                }),
                odd("serves nothing", Failure.PRUNED, (said, peer) -> {
                    peer.say(withHeight(4312, 0));
                    return true;
                }),
                odd("claims more than it has", Failure.TOO_SHORT, (said, peer) -> {
                    if (said instanceof GetHeaders get) {
                        boolean isFirst = get.locator().get(0).equals(hash(0));
                        peer.say(new Headers(isFirst ? headers.subList(0, 100) : ImmutableList.of()));
                    }
                    return false;
                }),
                odd("headers do not link", Failure.INVALID_CHAIN, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.say(new Headers(ImmutableList.of(headers.get(0), headers.get(2))));
                    }
                    return false;
                }),
                odd("headers have no work", Failure.INVALID_CHAIN, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.say(new Headers(ImmutableList.of(mined(headers.get(0), false))));
                    }
                    return false;
                }),
                odd("headers are too easy", Failure.INVALID_CHAIN, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        BlockHeader real = headers.get(0);
                        peer.say(new Headers(ImmutableList.of(mined(
                                new BlockHeader(
                                        1, real.previous(), real.merkleRoot(), real.time(), new Target(0x2100ffff), 0),
                                true))));
                    }
                    return false;
                }),
                odd("repeats the same headers for ever", Failure.INVALID_CHAIN, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.say(new Headers(headers.subList(0, 10)));
                    }
                    return false;
                }),
                odd("hangs up when asked for headers", Failure.DISCONNECTED, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.close();
                    }
                    return false;
                }),
                odd("answers neither question", Failure.SILENT, (said, peer) -> false),
                odd("lists only transactions", Failure.SILENT, (said, peer) -> {
                    if (said instanceof GetBlocks) {
                        peer.say(new Inv(ImmutableList.of(new InventoryItem(InventoryItem.TX, hash(1)))));
                    }
                    return false;
                }),
                odd("sends another block", Failure.WRONG_BLOCK, (said, peer) -> {
                    onlyBlock(said, peer, headers, RealBlocks.regtest(152));
                    return false;
                }),
                odd("changes the block", Failure.WRONG_BLOCK, (said, peer) -> {
                    Block real = RealBlocks.regtest(151);
                    onlyBlock(
                            said,
                            peer,
                            headers,
                            new Block(
                                    real.header(),
                                    ImmutableList.of(real.transactions().get(0))));
                    return false;
                }),
                odd("sends an empty block", Failure.WRONG_BLOCK, (said, peer) -> {
                    onlyBlock(
                            said,
                            peer,
                            headers,
                            new Block(RealBlocks.regtest(151).header(), ImmutableList.of()));
                    return false;
                }),
                odd("does not have the block", Failure.NOT_FOUND, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.say(new Headers(headers));
                    } else if (said instanceof GetData get) {
                        peer.say(new NotFound(get.items()));
                    }
                    return false;
                }),
                odd("never sends the block", Failure.SILENT, (said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.say(new Headers(headers));
                    }
                    return false;
                }));
    }

    private static void onlyBlock(
            BitcoinMessage said, ScriptedPeer peer, ImmutableList<BlockHeader> headers, Block block) {
        if (said instanceof GetHeaders) {
            peer.say(new Headers(headers));
        } else if (said instanceof GetData) {
            peer.say(new BlockMessage(block));
        }
    }

    private static BlockHeader mined(BlockHeader header, boolean meetsTarget) {
        return header.target().isMetBy(header.hash()) == meetsTarget
                ? header
                : mined(header.withNonce(header.nonce() + 1), meetsTarget);
    }

    private static Version withHeight(int height, long services) {
        return new Version(70_015, services, 0, NetAddress.NONE, NetAddress.NONE, 77, "/odd/", height, true);
    }

    private static Hash256 hash(int height) {
        return RealBlocks.regtest(height).hash();
    }

    private static ImmutableList<BlockHeader> headers(int from, int to) {
        return IntStream.rangeClosed(from, to)
                .mapToObj(height -> RealBlocks.regtest(height).header())
                .collect(ImmutableList.toImmutableList());
    }

    private static Arguments odd(String name, Failure failure, ScriptedPeer.Script script) {
        return Arguments.of(Named.of(name, script), failure);
    }

    @ParameterizedTest
    @MethodSource("oddPeers")
    void reportsAFailedPeerAndTriesTheNext(ScriptedPeer.Script script, Failure failure) {
        BitcoinWorld world = world().node("odd", ScriptedPeer.role(script))
                .peer("good", BitcoinWorld.oldNode(NodeProfile.CORE, 200))
                .client("c", wants(151, "odd", "good"))
                .run(LONG);

        ImmutableList<PeerFailed> failed = world.facts("c", PeerFailed.class);
        assertEquals(1, failed.size());
        assertEquals(failure, failed.get(0).failure(), failed.get(0).sentence());
        assertEquals(
                RealBlocks.regtest(151), world.facts("c", Fetched.class).get(0).block());
    }

    /** Messages with which a peer announces its tip, height 4312, and the list that answers {@code getblocks}. */
    static Stream<Arguments> announcements() {
        InventoryItem tip = InventoryItem.block(hash(4312));
        InventoryItem transaction = new InventoryItem(InventoryItem.TX, hash(5));
        return Stream.of(
                announcement("before the list", list -> ImmutableList.of(inv(tip), inv(list))),
                announcement("twice", list -> ImmutableList.of(inv(tip), inv(tip), inv(list))),
                announcement("with a transaction", list -> ImmutableList.of(inv(transaction, tip), inv(list))),
                announcement("after the list", list -> ImmutableList.of(inv(list), inv(tip))),
                announcement(
                        "at the end of the list",
                        list -> ImmutableList.of(new Inv(ImmutableList.<InventoryItem>builder()
                                .add(list)
                                .add(tip)
                                .build()))),
                announcement(
                        "at the start of the list",
                        list -> ImmutableList.of(new Inv(ImmutableList.<InventoryItem>builder()
                                .add(tip)
                                .add(list)
                                .build()))),
                announcement("as a header", list -> ImmutableList.of(new Headers(headers(4312, 4312)), inv(list))));
    }

    private static Arguments announcement(
            String when, Function<InventoryItem[], ImmutableList<BitcoinMessage>> answer) {
        return Arguments.of(Named.of(when, answer));
    }

    private static Inv inv(InventoryItem... items) {
        return new Inv(ImmutableList.copyOf(items));
    }

    @ParameterizedTest
    @MethodSource("announcements")
    @Tag("proof")
    void acceptsOnlyHashesThatLinkToTheKnownChain(Function<InventoryItem[], ImmutableList<BitcoinMessage>> answer) {
        BitcoinWorld world = world().node("p", ScriptedPeer.role((said, peer) -> {
                    if (said instanceof GetBlocks get) {
                        int first = 1 + height(get.locator().get(0));
                        answer.apply(IntStream.range(first, Math.min(first + 500, 4313))
                                        .mapToObj(height -> InventoryItem.block(hash(height)))
                                        .toArray(InventoryItem[]::new))
                                .forEach(peer::say);
                    } else if (said instanceof GetData get) {
                        get.items()
                                .forEach(item -> peer.say(new BlockMessage(RealBlocks.regtest(height(item.hash())))));
                    }
                    return false;
                }))
                .client("c", wants(151, "p"))
                .client("further", wants(1200, "p"))
                .client("last", wants(4312, "p"))
                .run(LONG);

        for (String client : ImmutableList.of("c", "further", "last")) {
            Fetched fetched = world.facts(client, Fetched.class).get(0);
            assertEquals(hash(fetched.height()), fetched.block().hash());
        }
    }

    @Test
    void ignoresAHeaderAnnouncedBeforeTheAnswer() {
        BitcoinWorld world = world().node("p", ScriptedPeer.role((said, peer) -> {
                    if (said instanceof GetHeaders) {
                        peer.say(new Headers(headers(4312, 4312)));
                        peer.say(new Headers(headers(1, 200)));
                    } else if (said instanceof GetData get) {
                        get.items()
                                .forEach(item -> peer.say(new BlockMessage(RealBlocks.regtest(height(item.hash())))));
                    }
                    return false;
                }))
                .client("c", wants(151, "p"))
                .run(LONG);

        Fetched fetched = world.facts("c", Fetched.class).get(0);
        assertEquals(RealBlocks.regtest(151), fetched.block());
        assertTrue(fetched.isLinked());
    }

    private static int height(Hash256 hash) {
        return IntStream.rangeClosed(0, 4312)
                .filter(height -> hash(height).equals(hash))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void reportsUnreachablePeers() {
        BitcoinWorld world = world().peer("late", BitcoinWorld.oldNode(NodeProfile.CORE, 200), Duration.ofMinutes(1))
                .client("c", wants(151, "late", "nowhere"))
                .run(LONG);

        assertEquals(
                ImmutableList.of(Failure.REFUSED, Failure.UNRESOLVED),
                world.facts("c", PeerFailed.class).stream()
                        .map(PeerFailed::failure)
                        .toList());
        assertEquals(1, world.facts("c", ClientObservation.AllPeersFailed.class).size());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 199, 200})
    void fetchesTheFirstAndTheLastBlock(int height) {
        BitcoinWorld world = world().peer("p", BitcoinWorld.oldNode(NodeProfile.CORE, 200))
                .client("c", wants(height, "p"))
                .run(LONG);

        Fetched fetched = world.facts("c", Fetched.class).get(0);
        assertEquals(RealBlocks.regtest(height), fetched.block());
        assertEquals(height < 200, fetched.next().isPresent());
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 199, 200, 499, 500, 501, 999, 1000})
    void fetchesTheSameBlocksByGetblocks(int height) {
        BitcoinWorld world = world().peer("p", BitcoinWorld.oldNode(NodeProfile.BTCD, 1000))
                .client("c", wants(height, "p"))
                .run(LONG);

        Fetched fetched = world.facts("c", Fetched.class).get(0);
        assertEquals(RealBlocks.regtest(height), fetched.block());
        assertEquals(
                height < 1000 ? Optional.of(RealBlocks.regtest(height + 1).header()) : Optional.empty(),
                fetched.next());
    }

    @Test
    void reportsWhySpentOutputsWereNotFound() {
        ClientConfig config = wants(151, "p");
        ClientConfig limited = new ClientConfig(
                config.network(),
                config.peers(),
                config.height(),
                Optional.empty(),
                config.answerWithin(),
                config.headersWithin(),
                config.blockWithin(),
                config.verdictWithin(),
                100,
                false,
                false,
                BitcoinWorld.NO_SUBMISSION);
        BitcoinWorld world = world().peer("p", BitcoinWorld.oldNode(NodeProfile.CORE, 200))
                .client("all", config)
                .client("some", limited)
                .run(LONG);

        Fetched all = world.facts("all", Fetched.class).get(0);
        Fetched some = world.facts("some", Fetched.class).get(0);
        assertEquals(5, all.wanted());
        assertEquals(
                ImmutableList.of(8, 15, 21, 35, 47),
                all.spent().values().stream()
                        .map(coin -> coin.height().getAsInt())
                        .sorted()
                        .toList());
        assertEquals(151 - 8, all.searched());
        assertTrue(some.spent().isEmpty());
        assertEquals(100, some.searched());
        assertEquals("the search stopped after 100 earlier blocks", some.limit());
    }

    @Test
    void fetchesFromThePeerThatAcceptsAmongCallsSideBySide() {
        ClientConfig config = wants(1, "nowhere", "p");
        ClientConfig sideBySide = new ClientConfig(
                config.network(),
                config.peers(),
                config.height(),
                Optional.empty(),
                config.answerWithin(),
                config.headersWithin(),
                config.blockWithin(),
                config.verdictWithin(),
                config.earlierBlocks(),
                false,
                true,
                config.submission());

        BitcoinWorld world = world().peer("p", BitcoinWorld.oldNode(NodeProfile.CORE, 200))
                .client("c", sideBySide)
                .run(LONG);

        assertEquals(hash(1), world.facts("c", Fetched.class).get(0).block().hash());
        assertEquals(
                Failure.UNRESOLVED, world.facts("c", PeerFailed.class).get(0).failure());
    }

    @Test
    void isDoneWhenNoPeerIsLeft() {
        BitcoinWorld world = world().client("c", wants(1, "nowhere")).run(LONG);

        assertEquals(1, world.facts("c", ClientObservation.Done.class).size());
    }
}
