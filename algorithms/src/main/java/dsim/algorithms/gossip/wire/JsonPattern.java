package dsim.algorithms.gossip.wire;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.grack.nanojson.JsonArray;
import com.grack.nanojson.JsonObject;
import com.grack.nanojson.JsonWriter;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/// Reads the fields of a [Template] of JSON. Keys may have any order, and further keys and items are ignored.
final class JsonPattern {

    /// A field that stands for a number, a truth value or a list.
    private static final Pattern UNQUOTED = Pattern.compile(" (?:(<[a-z-]+>)|\\[(<peers>)])");

    /// Fields that may have any text.
    private static final ImmutableSet<String> FREE = ImmutableSet.of("<content>", "<hash>", "<request>", "<time>");

    /// A part of the pattern: tells whether a value has its form, and collects the fields.
    private interface Part {
        boolean matches(@Nullable Object value, Map<String, String> fields);
    }

    private final Part root;

    JsonPattern(String template) {
        this.root = part(JsonText.parse(UNQUOTED.matcher(template).replaceAll(JsonPattern::quoted))
                .orElseThrow());
    }

    private static String quoted(MatchResult field) {
        return '"' + field.group(field.group(1) == null ? 2 : 1) + '"';
    }

    /// The fields in parsed JSON; empty if it has another form.
    Optional<ImmutableMap<String, String>> read(@Nullable Object json) {
        Map<String, String> fields = new LinkedHashMap<>();
        return root.matches(json, fields) ? Optional.of(ImmutableMap.copyOf(fields)) : Optional.empty();
    }

    private static Part part(Object form) {
        if (form instanceof JsonObject object) {
            Map<String, Part> members = new LinkedHashMap<>();
            object.forEach((key, member) -> members.put(key, part(member)));
            return (value, fields) -> value instanceof JsonObject given
                    && members.entrySet().stream()
                            .allMatch(member -> member.getValue().matches(given.get(member.getKey()), fields));
        } else if (form instanceof JsonArray array) {
            List<Part> items = array.stream().map(JsonPattern::part).toList();
            return (value, fields) -> value instanceof JsonArray given
                    && given.size() >= items.size()
                    && IntStream.range(0, items.size())
                            .allMatch(i -> items.get(i).matches(given.get(i), fields));
        }
        return leaf(form.toString());
    }

    private static Part leaf(String form) {
        Function<String, Optional<ImmutableMap<String, String>>> reader = FREE.contains(form)
                ? text -> Optional.of(ImmutableMap.of(form.substring(1, form.length() - 1), text))
                : new Template(form)::read;
        return (value, fields) -> {
            Optional<ImmutableMap<String, String>> found =
                    (form.equals("<peers>") ? list(value) : scalar(value)).flatMap(reader);
            found.ifPresent(fields::putAll);
            return found.isPresent();
        };
    }

    private static Optional<String> list(@Nullable Object value) {
        return value instanceof JsonArray ? Optional.of(JsonWriter.string(value)) : Optional.empty();
    }

    /// Half of a surrogate pair is no text: it has no UTF-8, and so no hash.
    private static Optional<String> scalar(@Nullable Object value) {
        return value == null || value instanceof JsonObject || value instanceof JsonArray
                ? Optional.empty()
                : Optional.of(value.toString())
                        .filter(text ->
                                text.equals(new String(text.getBytes(StandardCharsets.UTF_8), StandardCharsets.UTF_8)));
    }
}
