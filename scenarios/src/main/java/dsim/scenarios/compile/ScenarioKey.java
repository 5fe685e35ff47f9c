package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import dsim.scenarios.registry.AlgorithmRegistry;
import java.util.List;
import java.util.Map;

/// A key of scenario files, with its description from the [schema][ScenarioSchema].
///
/// @param parent the path of the mapping that contains the key, such as `nodes.clock`; empty at the top level
/// @param values the words that the key accepts, if there is a fixed list
public record ScenarioKey(String parent, String name, String meaning, ImmutableList<String> values) {

    /// All keys that the schema describes.
    public static ImmutableSet<ScenarioKey> all(AlgorithmRegistry registry) {
        ImmutableSet.Builder<ScenarioKey> keys = ImmutableSet.builder();
        collect(ScenarioSchema.json(registry), "", keys);
        return keys.build();
    }

    private static void collect(Object schema, String parent, ImmutableSet.Builder<ScenarioKey> keys) {
        if (schema instanceof Iterable<?> alternatives) {
            alternatives.forEach(each -> collect(each, parent, keys));
        } else if (schema instanceof Map<?, ?> members) {
            members.forEach((keyword, value) -> {
                if (keyword.equals("properties")) {
                    ((Map<?, ?>) value).forEach((name, own) -> collectKey(parent, (String) name, own, keys));
                } else {
                    collect(value, keyword.equals("$defs") ? "target" : parent, keys);
                }
            });
        }
    }

    private static void collectKey(String parent, String name, Object schema, ImmutableSet.Builder<ScenarioKey> keys) {
        if (schema instanceof Map<?, ?> own && own.get("description") instanceof String meaning) {
            Iterable<?> words = own.get("enum") instanceof Iterable<?> listed ? listed : List.of();
            ScenarioKey key = new ScenarioKey(
                    parent,
                    name,
                    meaning,
                    ImmutableSet.copyOf(Iterables.transform(words, String::valueOf))
                            .asList());
            keys.add(key);
        }
        collect(schema, path(parent, name), keys);
    }

    /// The path without names of groups and positions in lists, such as `nodes.clock.drift`.
    public String path() {
        return path(parent, name);
    }

    private static String path(String parent, String name) {
        return parent.isEmpty() ? name : parent + "." + name;
    }

    /// Whether a word is the name of this key, or a path to it as `--set` takes one, such as `nodes.p.count`.
    public boolean isMeantBy(String word) {
        String plain = word.replaceAll("\\[[0-9]+]|\\.[0-9]+\\b", "");
        return word.equals(name)
                || plain.equals(path())
                || plain.replaceFirst("^nodes\\.[^.]+\\.", "nodes.").equals(path());
    }
}
