package dsim.scenarios.yaml;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;

/** The text of files that users write: UTF-8, with or without a byte order mark. */
public final class TextFile {

    private static final String BYTE_ORDER_MARK = "\ufeff";

    private TextFile() {}

    /**
     * Decodes a file.
     *
     * @throws CharacterCodingException if it is not UTF-8
     */
    public static String decode(byte[] bytes) throws CharacterCodingException {
        return unmarked(StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)));
    }

    /** Decodes a file; malformed bytes become U+FFFD. */
    public static String decodeLenient(byte[] bytes) {
        return unmarked(StandardCharsets.UTF_8.decode(ByteBuffer.wrap(bytes)));
    }

    /** Decodes a file up to the first malformed byte. */
    public static String decodeValid(byte[] bytes) {
        CharBuffer valid = CharBuffer.allocate(bytes.length);
        StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes), valid, true);
        return unmarked(valid.flip());
    }

    /** A text without its byte order mark. */
    public static String unmarked(CharSequence text) {
        String all = text.toString();
        return all.startsWith(BYTE_ORDER_MARK) ? all.substring(1) : all;
    }
}
