package dsim.algorithms.torrent.wire;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.net.InetAddresses;
import com.google.common.primitives.Ints;
import dsim.actor.Address;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.metainfo.Bencoding;
import dsim.algorithms.torrent.metainfo.Dictionary;
import dsim.algorithms.torrent.protocol.TrackerMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage.AnnounceFailure;
import dsim.algorithms.torrent.protocol.TrackerMessage.Peers;
import dsim.algorithms.torrent.protocol.TrackerMessage.ScrapeResult;
import dsim.algorithms.torrent.protocol.TrackerMessage.SwarmSize;
import dsim.codec.ByteSink;
import dsim.codec.ByteSource;
import dsim.codec.MalformedMessageException;
import java.net.Inet4Address;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The answer of an HTTP tracker. It is read as leniently as libtorrent does. Answers to a scrape are written only.
final class TrackerResponse {

    /// The interval that is assumed for answers that name no interval of at least a second.
    private static final long INTERVAL_USUAL_SECONDS = 10;

    private static final int IPV4_SIZE = 4;
    private static final int IPV6_SIZE = 16;
    private static final int PEERS_MAX = 1000;
    private static final int INTERVAL_MAX_SECONDS = 24 * 60 * 60;

    private static final String FAILURE = "failure reason";
    private static final String INTERVAL = "interval";
    private static final String PEERS = "peers";
    private static final String HOST = "ip";
    private static final String PORT = "port";

    private TrackerResponse() {}

    /// Whether bytes begin as `HTTP` does, and not as a request such as `HEAD`.
    static boolean isBegunBy(ByteBuffer in) {
        return in.remaining() > 1 && in.get(in.position()) == 'H' && in.get(in.position() + 1) == 'T';
    }

    static byte[] of(TrackerMessage answer) {
        ByteString body = Bencoding.encode(new Dictionary(entries(answer)));
        ByteSink out = new ByteSink();
        String head = "HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\nContent-Length: " + body.size() + "\r\n\r\n";
        out.putBytes(head.getBytes(StandardCharsets.US_ASCII));
        out.putBytes(body);
        return out.toByteArray();
    }

    private static ImmutableSortedMap<String, Object> entries(TrackerMessage answer) {
        if (answer instanceof Peers peers) {
            return ImmutableSortedMap.of(INTERVAL, peers.interval().toSeconds(), PEERS, list(peers.peers()));
        } else if (answer instanceof AnnounceFailure failure) {
            return ImmutableSortedMap.of(FAILURE, utf8(failure.reason()));
        } else if (answer instanceof ScrapeResult result) {
            return ImmutableSortedMap.of("files", new Dictionary(files(result)));
        }
        throw new IllegalArgumentException("a tracker does not send " + answer);
    }

    private static ImmutableSortedMap<String, Object> files(ScrapeResult result) {
        ImmutableSortedMap.Builder<String, Object> files = ImmutableSortedMap.naturalOrder();
        for (SwarmSize size : result.swarms()) {
            files.put(
                    new String(size.infoHash().toByteArray(), StandardCharsets.ISO_8859_1),
                    new Dictionary(ImmutableSortedMap.of(
                            "complete", (long) size.complete(),
                            "downloaded", (long) size.downloaded(),
                            "incomplete", (long) size.incomplete())));
        }
        return files.buildOrThrow();
    }

    private static ByteString utf8(String text) {
        return ByteString.of(text.getBytes(StandardCharsets.UTF_8));
    }

    /// The compact form if all hosts are IPv4 addresses: 4 bytes for the host and 2 for the port of each.
    private static Object list(ImmutableList<Address> peers) {
        ByteSink compact = new ByteSink();
        for (Address peer : peers) {
            if (!InetAddresses.isInetAddress(peer.host())
                    || !(InetAddresses.forString(peer.host()) instanceof Inet4Address host)) {
                return peers.stream().map(TrackerResponse::dictionary).collect(ImmutableList.toImmutableList());
            }
            compact.putBytes(host.getAddress());
            compact.putShort(peer.port());
        }
        return ByteString.of(compact.toByteArray());
    }

    private static Dictionary dictionary(Address peer) {
        return new Dictionary(ImmutableSortedMap.of(HOST, utf8(peer.host()), PORT, (long) peer.port()));
    }

    /// Reads a response; empty if it is incomplete.
    ///
    /// @param isWhole whether the tracker has closed the connection, which ends a response of unknown length
    static Optional<TrackerMessage> read(ByteBuffer in, boolean isWhole) throws MalformedMessageException {
        int start = in.position();
        Optional<HttpHead> head = HttpHead.read(in);
        if (head.isEmpty()) {
            return Optional.empty();
        }
        String status = head.get().word(1);
        Optional<String> location = head.get().field("Location");
        if (status.startsWith("3") && location.isPresent()) {
            in.position(in.limit());
            return Optional.of(new TrackerMessage.Redirect(location.get()));
        }
        Optional<ByteString> body = HttpBody.read(head.get(), in, isWhole);
        if (body.isEmpty()) {
            in.position(start);
            return Optional.empty();
        }
        return Optional.of(
                status.equals("200")
                        ? answer(Bencoding.looseDictionary(body.get()))
                        : new AnnounceFailure("HTTP status " + status));
    }

    private static TrackerMessage answer(Dictionary answer) throws MalformedMessageException {
        if (answer.has(FAILURE)) {
            return new AnnounceFailure(text(answer.bytes(FAILURE)));
        }
        Stream<Address> peers = Stream.of(
                        listed(answer), compact(answer, PEERS, IPV4_SIZE), compact(answer, "peers6", IPV6_SIZE))
                .flatMap(List::stream);
        return new Peers(interval(answer), peers.limit(PEERS_MAX).collect(ImmutableList.toImmutableList()));
    }

    private static Duration interval(Dictionary answer) {
        long stated =
                answer.find(INTERVAL, Long.class).filter(seconds -> seconds > 0).orElse(INTERVAL_USUAL_SECONDS);
        long least = answer.find("min interval", Long.class).orElse(0L);
        return Duration.ofSeconds(Math.min(Math.max(stated, least), INTERVAL_MAX_SECONDS));
    }

    private static String text(ByteString bytes) {
        return new String(bytes.toByteArray(), StandardCharsets.UTF_8);
    }

    private static List<Address> compact(Dictionary answer, String key, int hostSize) throws MalformedMessageException {
        ByteSource in = ByteSource.of(
                answer.find(key, ByteString.class).orElse(ByteString.empty()).toByteArray());
        List<Address> peers = new ArrayList<>();
        while (in.remaining() >= hostSize + Short.BYTES) {
            peers.add(Address.of(host(in.takeBytes(hostSize)), Short.toUnsignedInt(in.takeShort())));
        }
        return peers;
    }

    private static String host(byte[] bytes) {
        return bytes.length == IPV4_SIZE
                ? InetAddresses.fromInteger(Ints.fromByteArray(bytes)).getHostAddress()
                : String.join(
                        ":", Splitter.fixedLength(4).split(ByteString.of(bytes).toHex()));
    }

    /// The peers in a list of dictionaries. An entry that names none is skipped.
    private static List<Address> listed(Dictionary answer) {
        List<Address> peers = new ArrayList<>();
        for (Object each : answer.find(PEERS, List.class).orElse(ImmutableList.of())) {
            if (each instanceof Dictionary peer) {
                String host = text(peer.find(HOST, ByteString.class).orElse(ByteString.empty()));
                long port = peer.find(PORT, Long.class).orElse(-1L);
                if (!host.isEmpty() && port >= 0 && port <= 0xFFFF) {
                    peers.add(Address.of(host, (int) port));
                }
            }
        }
        return peers;
    }
}
