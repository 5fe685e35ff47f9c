package dsim.scenarios.run;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import java.math.BigDecimal;
import java.util.Map;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadFeature;
import tools.jackson.core.json.JsonFactory;

/**
 * Reads JSON into maps, lists, texts, {@link BigDecimal}s, booleans, and {@link Optional#empty()} for null: what
 * {@link dsim.reports.print.JsonPrinter} prints.
 */
public final class JsonReader {

    private static final JsonFactory FACTORY = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private static final String ADVICE_FOR_PROGRAMMERS = ": enable `.*| \\(not recognized as one since .*";

    private JsonReader() {}

    /**
     * Parses a JSON document.
     *
     * @throws BrokenRecordException if it is not valid JSON
     */
    public static Object read(String text) throws BrokenRecordException {
        try (JsonParser json = FACTORY.createParser(ObjectReadContext.empty(), text)) {
            Object value = value(json.nextToken(), json);
            if (json.nextToken() != null) {
                throw new BrokenRecordException("invalid JSON: unexpected content after the first value");
            }
            return value;
        } catch (JacksonException e) {
            String line = Optional.ofNullable(e.getLocation())
                    .map(location -> ", in line " + location.getLineNr())
                    .orElse("");
            throw new BrokenRecordException("invalid JSON" + line + ": "
                    + String.valueOf(e.getOriginalMessage()).replaceFirst(ADVICE_FOR_PROGRAMMERS, ""));
        }
    }

    /**
     * Parses a JSON object.
     *
     * @throws BrokenRecordException if the text is something else
     */
    public static Map<?, ?> object(String text) throws BrokenRecordException {
        if (read(text) instanceof Map<?, ?> object) {
            return object;
        }
        throw new BrokenRecordException("expected a JSON object");
    }

    /**
     * A member of an object.
     *
     * @throws BrokenRecordException if it is missing or not a string
     */
    public static String text(Map<?, ?> object, String name) throws BrokenRecordException {
        if (object.get(name) instanceof String text) {
            return text;
        }
        throw new BrokenRecordException("the string '" + name + "' is missing");
    }

    /**
     * A member of an object.
     *
     * @throws BrokenRecordException if it is missing or not an integer from 0 to {@code max}
     */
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

    private static Object value(JsonToken token, JsonParser json) throws BrokenRecordException {
        if (token == null) {
            throw new BrokenRecordException("the text is empty");
        }
        return switch (token) {
            case START_OBJECT -> {
                ImmutableMap.Builder<String, Object> members = ImmutableMap.builder();
                while (json.nextToken() != JsonToken.END_OBJECT) {
                    members.put(json.currentName(), value(json.nextToken(), json));
                }
                yield members.buildOrThrow();
            }
            case START_ARRAY -> {
                ImmutableList.Builder<Object> items = ImmutableList.builder();
                for (JsonToken item = json.nextToken(); item != JsonToken.END_ARRAY; item = json.nextToken()) {
                    items.add(value(item, json));
                }
                yield items.build();
            }
            case VALUE_STRING -> json.getString();
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> json.getDecimalValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> Optional.empty();
            default -> throw new AssertionError("unhandled: " + token);
        };
    }
}
