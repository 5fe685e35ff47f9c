package dsim.algorithms.bitcoin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.common.collect.ImmutableList;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.actor.Observation;
import dsim.algorithms.bitcoin.chain.BitcoinNetwork;
import dsim.algorithms.bitcoin.protocol.client.BitcoinClient;
import dsim.algorithms.bitcoin.protocol.client.ClientConfig;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.Fetched;
import dsim.algorithms.bitcoin.protocol.client.ClientObservation.PeerFailed;
import dsim.algorithms.bitcoin.protocol.client.Failure;
import dsim.algorithms.bitcoin.protocol.peer.BitcoinPeer;
import dsim.algorithms.bitcoin.protocol.peer.NodeProfile;
import dsim.algorithms.bitcoin.protocol.peer.PeerConfig;
import dsim.algorithms.bitcoin.protocol.peer.ServedBlocks;
import dsim.algorithms.bitcoin.wire.BitcoinWire;
import dsim.codec.Deadlines;
import dsim.live.LiveHost;
import dsim.random.Seed;
import dsim.trace.TraceEvent;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Client and full nodes on real sockets, and a client among programs that are no Bitcoin nodes. */
class BitcoinLiveIT {

    private static final BitcoinWire WIRE = new BitcoinWire(BitcoinNetwork.REGTEST);
    private static final Address ANY_PORT = Address.of("127.0.0.1", 0);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final Deadlines DEADLINES = Deadlines.DEFAULT.withConnect(LONG);

    /** btcd sends no headers of an old chain. A client that gives up on them early gets the same block by other messages. */
    private static final Duration HEADERS_WITHIN = Duration.ofSeconds(3);

    /** A client that waits so long for each answer. */
    private static ClientConfig client(BitcoinNetwork network, Duration wait, int height, Address... peers) {
        return client(network, wait, wait, height, peers);
    }

    private static ClientConfig client(
            BitcoinNetwork network, Duration wait, Duration headersWithin, int height, Address... peers) {
        return new ClientConfig(
                network,
                ImmutableList.copyOf(peers),
                height,
                Optional.empty(),
                wait,
                headersWithin,
                wait,
                wait,
                10_000,
                false,
                false,
                BitcoinWorld.NO_SUBMISSION);
    }

    private static List<Observation> run(LiveHost host, List<Observation> facts, ClientConfig config) {
        host.connectOnly("c", new BitcoinWire(config.network()), DEADLINES);
        host.assign("c", BitcoinClient.factory(config), Duration.ZERO);
        host.run(Optional.of(LONG));
        return facts;
    }

    private static LiveHost host(List<Observation> facts) {
        LiveHost[] self = new LiveHost[1];
        self[0] = LiveHost.open(Seed.of(1), event -> {
            if (event.kind() == TraceEvent.Kind.OBSERVATION && event.subject() instanceof ClientObservation fact) {
                facts.add(fact);
                if (fact instanceof ClientObservation.Done) {
                    self[0].stop();
                }
            }
        });
        return self[0];
    }

    private static Address peer(LiveHost host, NodeProfile family, ServedBlocks chain, int height) throws Exception {
        return peer(host, BitcoinWorld.node(family, chain, height));
    }

    private static Address peer(LiveHost host, PeerConfig config) throws Exception {
        Address address = host.listen("p", ANY_PORT, WIRE, DEADLINES);
        host.assign("p", BitcoinPeer.factory(config, ImmutableList.of()), Duration.ZERO);
        return address;
    }

    private static <F> ImmutableList<F> of(Class<F> kind, List<Observation> facts) {
        return facts.stream().filter(kind::isInstance).map(kind::cast).collect(ImmutableList.toImmutableList());
    }

    @ParameterizedTest
    @EnumSource(NodeProfile.class)
    @Tag("proof")
    void fetchesABlockFromEachImplementation(NodeProfile family) throws Exception {
        List<Observation> facts = new ArrayList<>();
        try (LiveHost host = host(facts)) {
            Address peer = peer(host, BitcoinWorld.oldNode(family, 4312));

            run(host, facts, client(BitcoinNetwork.REGTEST, LONG, HEADERS_WITHIN, 151, peer));
        }

        Fetched fetched = of(Fetched.class, facts).get(0);
        assertEquals(RealBlocks.regtest(151), fetched.block());
        assertEquals(fetched.wanted(), fetched.spent().size());
    }

    /** A peer that accepts connections and handles them in its own way. */
    private interface Stranger {
        void receive(InputStream in, OutputStream out) throws IOException;
    }

    private static Address listen(ServerSocket server, Stranger stranger) {
        Thread thread = new Thread(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    socket.setTcpNoDelay(true);
                    stranger.receive(socket.getInputStream(), socket.getOutputStream());
                } catch (IOException e) {
                    // the client has hung up, or the test is over
                }
            }
        });
        thread.setDaemon(true);
        thread.start();
        return Address.of("127.0.0.1", server.getLocalPort());
    }

    private static void untilClosed(InputStream in) throws IOException {
        in.transferTo(OutputStream.nullOutputStream());
    }

    private static byte[] version(int height) {
        String payload = "7f110100" + "0900000000000000" + "00".repeat(8) + "00".repeat(26) + "00".repeat(26)
                + "0102030405060708" + "00" + hex(height) + "01";
        return Frames.frame(WIRE, "version", ByteString.ofHex(payload)).toByteArray();
    }

    private static String hex(int littleEndian) {
        return ByteString.of((byte) littleEndian, (byte) (littleEndian >> 8), (byte) (littleEndian >> 16), (byte)
                        (littleEndian >> 24))
                .toHex();
    }

    private static byte[] verack() {
        return Frames.frame(WIRE, "verack", ByteString.empty()).toByteArray();
    }

    static Stream<Arguments> talkingStrangers() {
        return strangers().filter(each -> each.get()[1] != Failure.SILENT);
    }

    static Stream<Arguments> silentStrangers() {
        return strangers().filter(each -> each.get()[1] == Failure.SILENT).map(each -> Arguments.of(each.get()[0]));
    }

    private static Stream<Arguments> strangers() {
        return Stream.of(
                stranger("silent", Failure.SILENT, (in, out) -> untilClosed(in)),
                stranger("closes at once", Failure.DISCONNECTED, (in, out) -> in.readNBytes(24)),
                stranger("closes behind its version", Failure.DISCONNECTED, (in, out) -> {
                    in.readNBytes(24);
                    out.write(version(4312));
                }),
                stranger("closes within its version", Failure.DISCONNECTED, (in, out) -> {
                    in.readNBytes(24);
                    out.write(version(4312), 0, 50);
                }),
                stranger("random bytes", Failure.ENCRYPTED, (in, out) -> {
                    out.write(ByteString.ofHex("a7f3".repeat(400)).toByteArray());
                    untilClosed(in);
                }),
                stranger("web server", Failure.NOT_BITCOIN, (in, out) -> {
                    out.write("HTTP/1.0 400 Bad request\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
                    untilClosed(in);
                }),
                stranger("another network", Failure.WRONG_NETWORK, (in, out) -> {
                    out.write(Frames.frame(new BitcoinWire(BitcoinNetwork.TEST3), "verack", ByteString.empty())
                            .toByteArray());
                    untilClosed(in);
                }),
                stranger("giant length", Failure.MALFORMED, (in, out) -> {
                    out.write(ByteString.ofHex("fabfb5da" + "76657273696f6e0000000000" + "ffffffff" + "00000000")
                            .toByteArray());
                    untilClosed(in);
                }),
                stranger("large length, slowly", Failure.SILENT, (in, out) -> {
                    out.write(ByteString.ofHex("fabfb5da" + "76657273696f6e0000000000" + "00093d00" + "00000000")
                            .toByteArray());
                    untilClosed(in);
                }),
                stranger("garbage behind verack", Failure.MALFORMED, (in, out) -> {
                    out.write(version(4312));
                    out.write(verack());
                    out.write(ByteString.ofHex("deadbeef".repeat(50)).toByteArray());
                    untilClosed(in);
                }),
                stranger("endless pings", Failure.SILENT, (in, out) -> {
                    out.write(version(4312));
                    out.write(verack());
                    byte[] ping = Frames.frame(WIRE, "ping", ByteString.ofHex("0011223344556677"))
                            .toByteArray();
                    byte[] pong = new byte[32];
                    in.readNBytes(24 + 85 + 24); // version and verack of the client, as far as they go
                    while (in.readNBytes(pong, 0, pong.length) == pong.length) {
                        out.write(ping);
                    }
                }));
    }

    private static Arguments stranger(String name, Failure failure, Stranger stranger) {
        return Arguments.of(Named.of(name, stranger), failure);
    }

    @ParameterizedTest
    @MethodSource("talkingStrangers")
    void reportsAFailedPeerAndTriesTheNext(Stranger stranger, Failure failure) throws Exception {
        List<Observation> facts = new ArrayList<>();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                LiveHost host = host(facts)) {
            Address odd = listen(server, stranger);
            Address good = peer(host, NodeProfile.CORE, ServedBlocks.REGTEST, 200);

            run(host, facts, client(BitcoinNetwork.REGTEST, LONG, 151, odd, good));
        }

        assertEquals(1, of(PeerFailed.class, facts).size());
        PeerFailed failed = of(PeerFailed.class, facts).get(0);
        assertEquals(failure, failed.failure(), failed.sentence());
        assertEquals(
                RealBlocks.segwitChain().get(151),
                of(Fetched.class, facts).get(0).block());
    }

    /** The next peer is a stranger too: a good one would have to answer within the same short time. */
    @ParameterizedTest
    @MethodSource("silentStrangers")
    @Tag("proof")
    void givesUpOnASilentPeerAndTriesTheNext(Stranger stranger) throws Exception {
        List<Observation> facts = new ArrayList<>();
        try (ServerSocket first = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                ServerSocket second = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                LiveHost host = host(facts)) {
            Duration wait = Duration.ofMillis(300);

            run(
                    host,
                    facts,
                    client(BitcoinNetwork.REGTEST, wait, 151, listen(first, stranger), listen(second, stranger)));
        }

        assertEquals(
                ImmutableList.of(Failure.SILENT, Failure.SILENT),
                of(PeerFailed.class, facts).stream().map(PeerFailed::failure).toList());
    }

    @Test
    void reportsARefusedConnection() throws Exception {
        Address closed;
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            closed = Address.of("127.0.0.1", server.getLocalPort());
        }
        List<Observation> facts = new ArrayList<>();
        try (LiveHost host = host(facts)) {
            run(
                    host,
                    facts,
                    client(BitcoinNetwork.REGTEST, LONG, 170, closed, Address.of("no.such.host.invalid", 8333)));
        }

        assertEquals(
                ImmutableList.of(Failure.REFUSED, Failure.UNRESOLVED),
                of(PeerFailed.class, facts).stream().map(PeerFailed::failure).toList());
        assertEquals(1, of(ClientObservation.AllPeersFailed.class, facts).size());
    }

    /** A line on which every byte comes alone. */
    @Test
    void readsMessagesInParts() throws Exception {
        List<Observation> facts = new ArrayList<>();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                LiveHost host = host(facts)) {
            Address good = peer(host, NodeProfile.CORE, ServedBlocks.REGTEST, 30);
            Address slow = listen(server, (in, out) -> {
                try (Socket onward = new Socket("127.0.0.1", good.port())) {
                    Thread there = new Thread(() -> pass(in, onward));
                    there.setDaemon(true);
                    there.start();
                    for (int each = onward.getInputStream().read();
                            each >= 0;
                            each = onward.getInputStream().read()) {
                        out.write(each);
                        out.flush();
                    }
                }
            });

            run(host, facts, client(BitcoinNetwork.REGTEST, LONG, 20, slow));
        }

        assertEquals(
                RealBlocks.segwitChain().get(20),
                of(Fetched.class, facts).get(0).block());
        assertTrue(of(PeerFailed.class, facts).isEmpty());
    }

    /** 2000 headers have 162 kB, which take 8 s here; the client waits 5 s for them. */
    @Test
    @Tag("proof")
    void waitsForAMessageThatArrivesSlowlyButSteadily() throws Exception {
        List<Observation> facts = new ArrayList<>();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
                LiveHost host = host(facts)) {
            Address good = peer(host, NodeProfile.CORE, ServedBlocks.REGTEST_EXTENDED, 1900);
            Address slow = listen(server, (in, out) -> {
                try (Socket onward = new Socket("127.0.0.1", good.port())) {
                    Thread there = new Thread(() -> pass(in, onward));
                    there.setDaemon(true);
                    there.start();
                    byte[] chunk = new byte[8192];
                    for (int size = onward.getInputStream().read(chunk);
                            size >= 0;
                            size = onward.getInputStream().read(chunk)) {
                        out.write(chunk, 0, size);
                        out.flush();
                        Thread.sleep(size == chunk.length ? 400 : 0);
                    }
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                }
            });

            run(host, facts, client(BitcoinNetwork.REGTEST, Duration.ofSeconds(5), 1800, slow));
        }

        assertTrue(of(ClientObservation.FellBackToGetBlocks.class, facts).isEmpty());
        assertEquals(RealBlocks.regtest(1800), of(Fetched.class, facts).get(0).block());
    }

    private static void pass(InputStream in, Socket to) {
        try {
            for (int each = in.read(); each >= 0; each = in.read()) {
                to.getOutputStream().write(each);
                to.getOutputStream().flush();
            }
            to.shutdownOutput();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
