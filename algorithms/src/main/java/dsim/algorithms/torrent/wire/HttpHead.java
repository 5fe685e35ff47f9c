package dsim.algorithms.torrent.wire;

import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The first line and the header fields of a request or response of HTTP.
record HttpHead(String text) {

    private static final int SIZE_MAX = 1 << 13;
    private static final Pattern END = Pattern.compile("\r?\n\r?\n");

    /// Reads a head; empty if it is incomplete. Advances the position to its end.
    static Optional<HttpHead> read(ByteBuffer in) throws MalformedMessageException {
        byte[] bytes = new byte[Math.min(SIZE_MAX, in.remaining())];
        in.get(in.position(), bytes);
        String text = new String(bytes, StandardCharsets.ISO_8859_1);
        Matcher end = END.matcher(text);
        if (!end.find()) {
            if (bytes.length == SIZE_MAX) {
                throw new MalformedMessageException("an HTTP head of more than " + SIZE_MAX + " bytes");
            }
            return Optional.empty();
        }
        in.position(in.position() + end.end());
        return Optional.of(new HttpHead(text.substring(0, end.start())));
    }

    /// A word of the first line, from 0.
    String word(int index) throws MalformedMessageException {
        String[] words = text.lines().findFirst().orElse("").split(" ", -1);
        if (index >= words.length) {
            throw new MalformedMessageException("the first line of HTTP has " + words.length + " words");
        }
        return words[index];
    }

    Optional<String> field(String name) {
        return text.lines()
                .skip(1)
                .filter(line -> line.regionMatches(true, 0, name + ":", 0, name.length() + 1))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst();
    }
}
