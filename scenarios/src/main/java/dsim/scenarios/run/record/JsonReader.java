package dsim.scenarios.run.record;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.grack.nanojson.JsonParserException;
import java.math.BigDecimal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Reads JSON into maps, lists, texts, [BigDecimal]s, booleans, and [Optional#empty()] for null: what
/// [dsim.reports.print.JsonPrinter] prints.
public final class JsonReader {

    private static final int DEPTH_MAX = 500;
    private static final Pattern NUMBER = Pattern.compile("[-.0-9]{1,1000}([eE][-+]?[0-9]{1,9})?");

    private JsonReader() {}

    /// Parses a JSON document.
    ///
    /// @throws BrokenRecordException if it is not valid JSON
    public static Object read(String text) throws BrokenRecordException {
        if (text.isBlank()) {
            throw new BrokenRecordException("the text is empty");
        }
        try {
            // The parser stops after one value. As the first of two items, the text has to end where that value does.
            var json = com.grack.nanojson.JsonReader.from("[" + text + ",null]");
            json.array();
            json.next();
            Object value = value(json, 0);
            if (!json.next() || json.current() != com.grack.nanojson.JsonReader.Type.NULL || json.next()) {
                throw new BrokenRecordException("invalid JSON: unexpected content after the first value");
            }
            return value;
        } catch (JsonParserException e) {
            throw new BrokenRecordException("invalid JSON, in line " + e.getLinePosition() + ": "
                    + String.valueOf(e.getMessage()).replaceFirst(" on line .*", ""));
        }
    }

    /// Parses a JSON object.
    ///
    /// @throws BrokenRecordException if the text is something else
    public static Map<?, ?> object(String text) throws BrokenRecordException {
        if (read(text) instanceof Map<?, ?> object) {
            return object;
        }
        throw new BrokenRecordException("expected a JSON object");
    }

    /// A member of an object.
    ///
    /// @throws BrokenRecordException if it is missing or not a string
    public static String text(Map<?, ?> object, String name) throws BrokenRecordException {
        if (object.get(name) instanceof String text) {
            return text;
        }
        throw new BrokenRecordException("the string '" + name + "' is missing");
    }

    /// A member of an object.
    ///
    /// @throws BrokenRecordException if it is missing or not an integer from 0 to `max`
    public static long number(Map<?, ?> object, String name, long max) throws BrokenRecordException {
        if (!(object.get(name) instanceof BigDecimal number)) {
            throw new BrokenRecordException("the number '" + name + "' is missing");
        } else if (number.signum() < 0
                || number.compareTo(BigDecimal.valueOf(max)) > 0
                || number.stripTrailingZeros().scale() > 0) {
            throw new BrokenRecordException("'" + name + "' must be an integer from 0 to " + max);
        }
        return number.longValueExact();
    }

    private static Object value(com.grack.nanojson.JsonReader json, int depth)
            throws BrokenRecordException, JsonParserException {
        if (depth > DEPTH_MAX) {
            throw new BrokenRecordException("invalid JSON: more than " + DEPTH_MAX + " levels");
        }
        return switch (json.current()) {
            case OBJECT -> {
                Map<String, Object> members = new LinkedHashMap<>();
                for (json.object(); json.next(); ) {
                    String key = json.key();
                    if (members.put(key, value(json, depth + 1)) != null) {
                        throw new BrokenRecordException("invalid JSON: the key '" + key + "' is repeated");
                    }
                }
                yield ImmutableMap.copyOf(members);
            }
            case ARRAY -> {
                ImmutableList.Builder<Object> items = ImmutableList.builder();
                for (json.array(); json.next(); ) {
                    items.add(value(json, depth + 1));
                }
                yield items.build();
            }
            case STRING -> json.string();
            case NUMBER -> decimal(json.number().toString());
            case BOOLEAN -> json.bool();
            case NULL -> Optional.empty();
        };
    }

    private static BigDecimal decimal(String digits) throws BrokenRecordException {
        if (!NUMBER.matcher(digits).matches()) {
            throw new BrokenRecordException("invalid JSON: a number is too long");
        }
        return new BigDecimal(digits);
    }
}
