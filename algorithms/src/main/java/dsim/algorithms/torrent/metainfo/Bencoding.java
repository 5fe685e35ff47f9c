package dsim.algorithms.torrent.metainfo;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dsim.actor.ByteString;
import dsim.codec.ByteSink;
import dsim.codec.ByteSource;
import dsim.codec.MalformedMessageException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The encoding of BEP 3. An integer is a `Long`, a byte string a [ByteString], a list an `ImmutableList`, and a
/// dictionary a [Dictionary].
///
/// Keys are written in sorted order, as BEP 3 demands. They are read in any order, as other clients read them.
public final class Bencoding {

    private static final int DEPTH_MAX = 32;
    private static final int DIGITS_MAX = 20;

    private final ByteSource in;
    private final boolean isStrict;

    private Bencoding(ByteSource in, boolean isStrict) {
        this.isStrict = isStrict;
        this.in = in;
    }

    /// Reads a dictionary that fills the whole input, apart from white space at the end.
    ///
    /// @throws MalformedMessageException if the bytes are not the encoding of a dictionary
    public static Dictionary dictionary(ByteString bytes) throws MalformedMessageException {
        ByteSource in = ByteSource.of(bytes.toByteArray());
        Object value = new Bencoding(in, true).value(in.takeByte(), 0);
        while (in.remaining() > 0 && Character.isWhitespace((char) bytes.at(in.position()))) {
            in.takeByte();
        }
        in.end();
        return asDictionary(value);
    }

    /// The original bytes of a key's value. The input must be a [#dictionary(ByteString)] with that key.
    static byte[] bytesOf(String key, ByteString dictionary) throws MalformedMessageException {
        byte[] bytes = dictionary.toByteArray();
        ByteSource in = ByteSource.of(bytes);
        Bencoding reader = new Bencoding(in, true);
        in.takeByte(); // the 'd' that opens the dictionary
        while (!reader.string(in.takeByte()).equals(ByteString.of(key.getBytes(StandardCharsets.ISO_8859_1)))) {
            reader.value(in.takeByte(), 1);
        }
        int from = in.position();
        reader.value(in.takeByte(), 1);
        return Arrays.copyOfRange(bytes, from, in.position());
    }

    /// Reads a dictionary on which no hash depends: repeated keys, numbers with leading zeros, and anything after its
    /// end.
    public static Dictionary looseDictionary(ByteString bytes) throws MalformedMessageException {
        ByteSource in = ByteSource.of(bytes.toByteArray());
        return asDictionary(new Bencoding(in, false).value(in.takeByte(), 0));
    }

    private static Dictionary asDictionary(Object value) throws MalformedMessageException {
        if (value instanceof Dictionary dictionary) {
            return dictionary;
        }
        throw new MalformedMessageException("expected a dictionary");
    }

    private Object value(byte first, int depth) throws MalformedMessageException {
        if (depth > DEPTH_MAX) {
            throw new MalformedMessageException("more than " + DEPTH_MAX + " levels at byte " + in.position());
        }
        return switch (first) {
            case 'i' -> number(in.takeByte(), 'e');
            case 'l' -> list(depth);
            case 'd' -> dictionary(depth);
            default -> string(first);
        };
    }

    private ImmutableList<Object> list(int depth) throws MalformedMessageException {
        ImmutableList.Builder<Object> list = ImmutableList.builder();
        for (byte first = in.takeByte(); first != 'e'; first = in.takeByte()) {
            list.add(value(first, depth + 1));
        }
        return list.build();
    }

    private Dictionary dictionary(int depth) throws MalformedMessageException {
        SortedMap<String, Object> entries = new TreeMap<>();
        for (byte first = in.takeByte(); first != 'e'; first = in.takeByte()) {
            String key = new String(string(first).toByteArray(), StandardCharsets.ISO_8859_1);
            if (isStrict && entries.containsKey(key)) {
                throw new MalformedMessageException("a repeated key before byte " + in.position());
            }
            entries.putIfAbsent(key, value(in.takeByte(), depth + 1));
        }
        return new Dictionary(ImmutableSortedMap.copyOf(entries));
    }

    private ByteString string(byte first) throws MalformedMessageException {
        long size = number(first, ':');
        if (size < 0 || size > in.remaining()) {
            throw new MalformedMessageException("a string of " + size + " bytes at byte " + in.position() + " where "
                    + in.remaining() + " are left");
        }
        return ByteString.of(in.takeBytes((int) size));
    }

    /// Reads a number and the character after it.
    private long number(byte first, char end) throws MalformedMessageException {
        int from = in.position() - 1;
        StringBuilder digits = new StringBuilder();
        for (byte next = first; next != end; next = in.takeByte()) {
            digits.append((char) next);
            if (digits.length() > DIGITS_MAX) {
                break;
            }
        }
        try {
            long number = Long.parseLong(digits.toString());
            if (!isStrict || Long.toString(number).contentEquals(digits)) {
                return number;
            }
        } catch (NumberFormatException _) {
            // refused below
        }
        throw new MalformedMessageException("byte " + from + " does not begin a canonical number of at most 64 bits");
    }

    /// Writes a value.
    ///
    /// @throws IllegalArgumentException if it has another type than those above
    public static void write(Object value, ByteSink out) {
        if (value instanceof Long number) {
            writeAscii("i" + number + "e", out);
        } else if (value instanceof ByteString bytes) {
            writeAscii(bytes.size() + ":", out);
            out.putBytes(bytes);
        } else if (value instanceof List<?> list) {
            out.putByte('l');
            list.forEach(each -> write(each, out));
            out.putByte('e');
        } else if (value instanceof Dictionary dictionary) {
            out.putByte('d');
            for (Map.Entry<String, Object> entry : dictionary.entries().entrySet()) {
                writeAscii(entry.getKey().length() + ":" + entry.getKey(), out);
                write(entry.getValue(), out);
            }
            out.putByte('e');
        } else {
            throw new IllegalArgumentException("a value of " + value.getClass() + " has no encoding");
        }
    }

    /// Writes each character as one byte.
    private static void writeAscii(String text, ByteSink out) {
        out.putBytes(text.getBytes(StandardCharsets.ISO_8859_1));
    }

    public static ByteString encode(Object value) {
        ByteSink out = new ByteSink();
        write(value, out);
        return ByteString.of(out.toByteArray());
    }
}
