package dsim.algorithms.torrent.wire;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import com.google.common.primitives.Longs;
import dsim.actor.ByteString;
import dsim.algorithms.torrent.protocol.TrackerMessage;
import dsim.algorithms.torrent.protocol.TrackerMessage.Announce;
import dsim.algorithms.torrent.protocol.TrackerMessage.Event;
import dsim.algorithms.torrent.protocol.TrackerMessage.Scrape;
import dsim.algorithms.torrent.protocol.TrackerUrl;
import dsim.codec.MalformedMessageException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// A request to a tracker: a GET request of HTTP 1.0.
final class TrackerRequest {

    /// The last part of the path of a scrape request, where an announcement has `/announce` (BEP 48).
    private static final String SCRAPE = "/scrape";

    private static final String INFO_HASH = "info_hash";
    private static final int ID_SIZE = 20;
    private static final int WANTED_USUAL = 50;

    private TrackerRequest() {}

    /// Whether bytes can be the beginning of a method. The random ones of an encrypted handshake must be refused at
    /// once.
    static boolean isBegunBy(ByteBuffer in) {
        byte[] first = new byte[Math.min(in.remaining(), "GET ".length())];
        in.get(in.position(), first);
        return new String(first, StandardCharsets.ISO_8859_1).matches("[A-Z]+ ?");
    }

    static byte[] of(TrackerUrl tracker, Announce announce) {
        String event = announce.event() == Event.NONE
                ? ""
                : "&event=" + Ascii.toLowerCase(announce.event().name());
        String request = String.format(
                Locale.ROOT,
                "GET %s%sinfo_hash=%s&peer_id=%s&port=%d&uploaded=%d&downloaded=%d&left=%d&compact=1&numwant=%d%s"
                        + " HTTP/1.0\r\nHost: %s\r\n\r\n",
                tracker.target(),
                tracker.target().indexOf('?') < 0 ? "?" : "&",
                escaped(announce.infoHash()),
                escaped(announce.peerId()),
                announce.port(),
                announce.uploaded(),
                announce.downloaded(),
                announce.left(),
                announce.wanted(),
                event,
                tracker.address());
        return request.getBytes(StandardCharsets.US_ASCII);
    }

    /// Each byte as a character, or as an escape of upper-case digits.
    private static String escaped(ByteString bytes) {
        return URLEncoder.encode(
                        new String(bytes.toByteArray(), StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1)
                .replace("+", "%20")
                .replace("*", "%2A")
                .replace("%7E", "~");
    }

    static Optional<TrackerMessage> read(ByteBuffer in) throws MalformedMessageException {
        Optional<HttpHead> head = HttpHead.read(in);
        if (head.isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(
                    head.get().word(0).equals("GET")
                            ? request(head.get().word(1))
                            : new TrackerMessage.BadRequest("a tracker answers GET only"));
        } catch (MalformedMessageException e) {
            return Optional.of(new TrackerMessage.BadRequest(String.valueOf(e.getMessage())));
        }
    }

    private static TrackerMessage request(String target) throws MalformedMessageException {
        int question = target.indexOf('?');
        boolean isScrape = target.startsWith(SCRAPE, target.lastIndexOf('/', question));
        Map<String, String> values = new HashMap<>();
        ImmutableList.Builder<ByteString> infoHashes = ImmutableList.builder();
        for (String pair : Splitter.on('&').split(target.substring(question + 1))) {
            int equals = pair.indexOf('=');
            if (equals > 0) {
                values.put(pair.substring(0, equals), pair.substring(equals + 1));
                if (isScrape && pair.startsWith(INFO_HASH + "=")) {
                    infoHashes.add(id(values, INFO_HASH));
                }
            }
        }
        return isScrape ? new Scrape(infoHashes.build()) : announce(values);
    }

    private static Announce announce(Map<String, String> values) throws MalformedMessageException {
        values.putIfAbsent("uploaded", "0");
        values.putIfAbsent("downloaded", "0");
        Integer wanted = Ints.tryParse(values.getOrDefault("numwant", ""));
        return new Announce(
                id(values, INFO_HASH),
                id(values, "peer_id"),
                (int) number(values, "port", 1, 65_535),
                number(values, "uploaded", 0, Long.MAX_VALUE),
                number(values, "downloaded", 0, Long.MAX_VALUE),
                number(values, "left", 0, Long.MAX_VALUE),
                event(values.getOrDefault("event", "")),
                wanted == null || wanted < 0 ? WANTED_USUAL : wanted);
    }

    private static ByteString id(Map<String, String> values, String name) throws MalformedMessageException {
        if (!values.containsKey(name)) {
            throw new MalformedMessageException("'" + name + "' is missing in the query");
        }
        ByteString id = unescaped(values.getOrDefault(name, ""));
        if (id.size() != ID_SIZE) {
            throw new MalformedMessageException("'" + name + "' has " + id.size() + " bytes, not " + ID_SIZE);
        }
        return id;
    }

    private static ByteString unescaped(String text) throws MalformedMessageException {
        try {
            return ByteString.of(URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.ISO_8859_1)
                    .getBytes(StandardCharsets.ISO_8859_1));
        } catch (IllegalArgumentException e) {
            throw new MalformedMessageException("an escape that is not two hexadecimal digits", e);
        }
    }

    private static long number(Map<String, String> values, String name, long min, long max)
            throws MalformedMessageException {
        Long number = Longs.tryParse(values.getOrDefault(name, ""));
        if (number == null || number < min || number > max) {
            throw new MalformedMessageException("'" + name + "' is not a number from " + min + " to " + max);
        }
        return number;
    }

    private static Event event(String word) {
        for (Event event : Event.values()) {
            if (Ascii.toLowerCase(event.name()).equals(word)) {
                return event;
            }
        }
        return Event.NONE;
    }
}
