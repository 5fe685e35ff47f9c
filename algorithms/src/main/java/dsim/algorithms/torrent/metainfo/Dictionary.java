package dsim.algorithms.torrent.metainfo;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSortedMap;
import dsim.actor.ByteString;
import dsim.codec.MalformedMessageException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A bencoded dictionary.
///
/// @param entries the values by their keys, in which each character is one byte
public record Dictionary(ImmutableSortedMap<String, Object> entries) {

    public boolean has(String key) {
        return entries.containsKey(key);
    }

    public long integer(String key, long min, long max) throws MalformedMessageException {
        long value = value(key, Long.class, "an integer");
        if (value < min || value > max) {
            throw new MalformedMessageException("'" + key + "' is " + min + " to " + max + ", not " + value);
        }
        return value;
    }

    public ByteString bytes(String key) throws MalformedMessageException {
        return value(key, ByteString.class, "a string");
    }

    /// A byte string that is text in UTF-8.
    public String text(String key) throws MalformedMessageException {
        return text(key, bytes(key));
    }

    public Dictionary dictionary(String key) throws MalformedMessageException {
        return value(key, Dictionary.class, "a dictionary");
    }

    public ImmutableList<?> list(String key) throws MalformedMessageException {
        return value(key, ImmutableList.class, "a list");
    }

    /// The value of a key, if there is one of this type.
    public <T> Optional<T> find(String key, Class<T> type) {
        return Optional.ofNullable(entries.get(key)).filter(type::isInstance).map(type::cast);
    }

    private <T> T value(String key, Class<T> type, String expected) throws MalformedMessageException {
        return cast(key, entries.get(key), type, expected);
    }

    /// A value of a list as text in UTF-8.
    static String text(String where, Object value) throws MalformedMessageException {
        byte[] bytes = cast(where, value, ByteString.class, "a string").toByteArray();
        try {
            return StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString();
        } catch (CharacterCodingException e) {
            throw new MalformedMessageException("'" + where + "' is not UTF-8", e);
        }
    }

    static <T> T cast(String where, @Nullable Object value, Class<T> type, String expected)
            throws MalformedMessageException {
        if (type.isInstance(value)) {
            return type.cast(value);
        }
        throw new MalformedMessageException("'" + where + "' " + (value == null ? "is missing" : "is not " + expected));
    }
}
