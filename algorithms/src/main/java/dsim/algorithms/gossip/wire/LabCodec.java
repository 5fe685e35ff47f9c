package dsim.algorithms.gossip.wire;

import com.google.common.base.CharMatcher;
import dsim.actor.Address;
import dsim.algorithms.gossip.wire.Dialect.Habit;
import dsim.algorithms.gossip.wire.LabMessage.Connect;
import dsim.algorithms.gossip.wire.LabMessage.Form;
import dsim.algorithms.gossip.wire.LabMessage.PeerList;
import dsim.algorithms.gossip.wire.LabMessage.Register;
import dsim.algorithms.gossip.wire.LabMessage.SeedHello;
import dsim.algorithms.gossip.wire.LabMessage.Unknown;
import dsim.codec.ByteSink;
import dsim.codec.Codec;
import dsim.codec.Decoded;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Encodes and decodes the texts of one connection. Most programs send no end mark and rely on reading one message at a
/// time. So the text that has arrived is a message, or several if it contains the beginnings of others; a text that is
/// no message waits for the rest.
///
/// A JSON message may be up to 1 MiB long and nested 200 levels deep. When a peer of the dialect `json` connects to
/// dsim, it does not say at which port it listens. So dsim cannot report the death of that peer.
public final class LabCodec implements Codec<LabMessage> {

    /// Published programs read this many bytes at a time. A longer text may be incomplete.
    private static final int READ_BYTES = 1024;

    private static final int LENGTH_MAX = 1 << 20;

    /// The beginning of a message, if it does not follow a colon or a quotation mark.
    private static final Pattern BEGINNING = Pattern.compile("(?<![:\"])(?:1[0-9]{9}(?:\\.[0-9]+)?:|\\[20[0-9]{2}-"
            + "|Dead Node:|Liveness Re|New Connect|\\((?:PEER|SEED)\\)|INCREMENT:|\\{\\s*\"type\")");

    /// End marks of some programs.
    private static final CharMatcher SEPARATORS = CharMatcher.anyOf(" \t\n\013\f\r~\0");

    private static final Pattern JSON_BEGINNING = Pattern.compile("\\{\\s*+(?:\"|\\z)");

    private final Address self;
    private final boolean readsReporter;
    private Dialect dialect;
    private Optional<Boolean> hasLengths = Optional.empty();
    private boolean isListExpected;

    /// A codec for a new connection, which tries `dialect` first.
    public LabCodec(Dialect dialect, Address self) {
        this(dialect, self, false);
    }

    /// A codec for a new connection of a seed.
    ///
    /// @param readsReporter whether a report of a death is first read in [Dialect#DEGREES]. The other dialects accept
    ///     the same text, but ignore the port that identifies the reporter.
    public LabCodec(Dialect dialect, Address self, boolean readsReporter) {
        this.readsReporter = readsReporter;
        this.dialect = dialect;
        this.self = self;
    }

    @Override
    public void encode(LabMessage message, ByteSink out) {
        dialect = message.form().dialect();
        isListExpected |= message instanceof Register;
        byte[] text = dialect.texts().write(message).getBytes(StandardCharsets.UTF_8);
        if (dialect.has(Habit.SENDS_LENGTHS)) {
            out.putInt(text.length);
        }
        hasLengths = Optional.of(dialect.has(Habit.SENDS_LENGTHS));
        out.putBytes(text);
    }

    @Override
    public Optional<Decoded<LabMessage>> decode(ByteBuffer in) throws MalformedMessageException {
        if (hasLengths.isEmpty()) {
            hasLengths = Optional.of(in.get(in.position()) == 0);
        }
        return hasLengths.get() ? decodeFrame(in) : decodeText(in, false);
    }

    @Override
    public Optional<Decoded<LabMessage>> decodeLast(ByteBuffer in) throws MalformedMessageException {
        return hasLengths.orElse(false) ? Codec.super.decodeLast(in) : decodeText(in, true);
    }

    private Optional<Decoded<LabMessage>> decodeFrame(ByteBuffer in) throws MalformedMessageException {
        if (in.remaining() < Integer.BYTES) {
            return Optional.empty();
        }
        int length = in.getInt(in.position());
        if (length < 0 || length > LENGTH_MAX) {
            throw new MalformedMessageException("a message of " + length + " bytes");
        } else if (in.remaining() < Integer.BYTES + length) {
            return Optional.empty();
        }
        String text = text(in.slice(in.position() + Integer.BYTES, length));
        in.position(in.position() + Integer.BYTES + length);
        return Optional.of(decoded(readList(text).or(() -> read(text, "")).orElseGet(() -> unknown(text))));
    }

    private Optional<Decoded<LabMessage>> decodeText(ByteBuffer in, boolean isComplete)
            throws MalformedMessageException {
        String text = text(in.slice());
        int begin = afterSeparators(text, 0);
        if (begin == text.length()) {
            return Optional.empty();
        }
        boolean isJson =
                JSON_BEGINNING.matcher(text).region(begin, text.length()).lookingAt();
        OptionalInt jsonEnd = isJson ? JsonText.end(text, begin) : OptionalInt.empty();
        if (jsonEnd.isPresent()) {
            String json = text.substring(begin, jsonEnd.getAsInt());
            skip(in, text, afterSeparators(text, jsonEnd.getAsInt()));
            Optional<LabMessage> list = isListExpected ? readList(json) : Optional.empty();
            return Optional.of(decoded(list.or(() -> read(json, "")).orElseGet(() -> unknown(json))));
        }
        return isJson && !isComplete ? Optional.empty() : decodePlain(in, text, begin, isComplete);
    }

    private static int afterSeparators(String text, int from) {
        int next = SEPARATORS.negate().indexIn(text, from);
        return next < 0 ? text.length() : next;
    }

    private static void skip(ByteBuffer in, String text, int characters) {
        in.position(in.position() + text.substring(0, characters).getBytes(StandardCharsets.UTF_8).length);
    }

    private Optional<Decoded<LabMessage>> decodePlain(ByteBuffer in, String text, int begin, boolean isComplete) {
        if (isListExpected) {
            Optional<LabMessage> list = isComplete || isWhole(text) ? readList(text.strip()) : Optional.empty();
            if (list.isPresent() || (!isComplete && text.length() > READ_BYTES)) {
                in.position(list.isPresent() ? in.limit() : in.position());
                return list.map(LabCodec::decoded);
            }
        }
        Matcher next = BEGINNING.matcher(text);
        int end = next.find(begin + 1) ? next.start() : text.length();
        String piece = text.substring(begin, end);
        String message = SEPARATORS.trimTrailingFrom(piece);
        boolean isJoined = end < text.length() && message.equals(piece) && !message.startsWith("{");
        Optional<LabMessage> known = read(message, isJoined ? "sends several messages without a separator" : "");
        if (known.isEmpty() && !isComplete && end == text.length() && end <= READ_BYTES) {
            return Optional.empty();
        }
        skip(in, text, end);
        return Optional.of(decoded(known.orElseGet(() -> unknown(message))));
    }

    /// Whether a list has arrived completely. Most seeds put the peer that asks last.
    private boolean isWhole(String list) {
        return list.length() <= READ_BYTES || list.endsWith(":" + self.port() + ",") || list.endsWith("}");
    }

    private static String text(ByteBuffer bytes) throws MalformedMessageException {
        CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
        CharBuffer text = CharBuffer.allocate(bytes.remaining());
        if (decoder.decode(bytes, text, false).isError()) {
            throw new MalformedMessageException("the text is not UTF-8");
        }
        return text.flip().toString();
    }

    /// The list in a text. Without JSON around it, a list is recognized only as the answer to a registration.
    private Optional<LabMessage> readList(String text) {
        Optional<PeerList> list = isListExpected || text.startsWith("{")
                ? dialects()
                        .flatMap(each -> each.texts().readList(new Form(each, ""), text).stream())
                        .findFirst()
                : Optional.empty();
        isListExpected &= list.isEmpty();
        return list.map(found -> found);
    }

    private Optional<LabMessage> read(String text, String flaw) {
        Optional<LabMessage> message = dialects()
                .flatMap(each -> each.texts().read(new Form(each, flaw), text).stream())
                .findFirst();
        return message.filter(found -> readsReporter && found instanceof LabMessage.DeadNode)
                .flatMap(_ -> Dialect.DEGREES.texts().read(new Form(Dialect.DEGREES, flaw), text))
                .or(() -> message);
    }

    private LabMessage unknown(String text) {
        return new Unknown(new Form(dialect, ""), text);
    }

    /// The dialects that a text on this connection can have, the most likely one first.
    private Stream<Dialect> dialects() {
        Stream<Dialect> others = Arrays.stream(Dialect.values()).filter(each -> each != dialect);
        return Stream.concat(Stream.of(dialect), others)
                .filter(each -> each.has(Habit.SENDS_LENGTHS) == hasLengths.orElse(false));
    }

    /// A node that introduces itself on a connection that is kept can be reached over it.
    private static Decoded<LabMessage> decoded(LabMessage message) {
        boolean isIntroduction = (message instanceof Connect || message instanceof SeedHello)
                && message.form().dialect().has(Habit.KEEPS_CONNECTIONS)
                && !message.peer().host().equals(LabMessage.UNKNOWN_HOST);
        return new Decoded<>(isIntroduction ? Optional.of(message.peer()) : Optional.empty(), message);
    }
}
