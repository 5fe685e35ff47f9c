package dsim.scenarios.yaml;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.math.BigDecimal;
import java.util.List;
import java.util.regex.Pattern;

/// Builds JSON Schema, and the JSON form of YAML, from maps and lists.
public final class Json {

    private static final Pattern NUMBER = Pattern.compile("-?[0-9]{1,40}(\\.[0-9]{1,40})?");

    private Json() {}

    public static ImmutableMap<String, Object> object(String key, Object value) {
        return ImmutableMap.of(key, value);
    }

    public static ImmutableMap<String, Object> object(String key, Object value, String other, Object otherValue) {
        return ImmutableMap.of(key, value, other, otherValue);
    }

    public static ImmutableMap<String, Object> anyOf(
            ImmutableMap<String, Object> schema, ImmutableMap<String, Object> other) {
        return anyOf(ImmutableList.of(schema, other));
    }

    public static ImmutableMap<String, Object> anyOf(List<ImmutableMap<String, Object>> schemas) {
        return ImmutableMap.of("anyOf", ImmutableList.copyOf(schemas));
    }

    /// The schema of a string that matches a whole pattern.
    public static ImmutableMap<String, Object> text(String pattern) {
        return ImmutableMap.of("type", "string", "pattern", "^(?:" + pattern + ")$");
    }

    /// Converts a tree to JSON values by the core schema of YAML 1.2.
    public static Object of(Tree tree) {
        return switch (tree) {
            case Tree.Leaf leaf -> leaf.quoted() ? leaf.text() : plain(leaf.text());
            case Tree.Listing listing -> listing.items().stream().map(Json::of).toList();
            case Tree.Mapping mapping -> Maps.transformValues(mapping.entries(), entry -> of(entry.value()));
        };
    }

    private static Object plain(String text) {
        if (text.equals("true") || text.equals("false")) {
            return Boolean.valueOf(text);
        }
        return NUMBER.matcher(text).matches() ? new BigDecimal(text) : text;
    }
}
