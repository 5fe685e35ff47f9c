package dsim.scenarios.yaml;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The syntax tree of a scenario. Each part has its position in the source. Decoding a scenario adds the defaults.
public sealed interface Tree {

    /// The position in the source. For a mapping or a list, this is the position of its key.
    SourceRange place();

    /// A noun phrase for diagnostics: the text in quotes, or a word such as `a list`.
    String noun();

    /// A deep copy.
    Tree copy();

    /// A scalar.
    ///
    /// @param quoted whether it was written in quotes or as a block
    record Leaf(SourceRange place, String text, boolean quoted) implements Tree {

        private static final int QUOTED = 60;

        /// Whether this is YAML's null.
        public boolean isNothing() {
            return !quoted && (text.isEmpty() || text.equals("~") || text.equals("null"));
        }

        /// The beginning of the first line, short enough for a diagnostic.
        private String beginning() {
            String line = text.lines().findFirst().orElse("");
            int end = line.offsetByCodePoints(0, Math.min(QUOTED, line.codePointCount(0, line.length())));
            return end < text.length() ? line.substring(0, end) + "..." : text;
        }

        @Override
        public String noun() {
            return isNothing() ? "nothing" : "'" + beginning() + "'";
        }

        @Override
        public Leaf copy() {
            return this;
        }
    }

    /// A mapping, in the order of the source.
    final class Mapping implements Tree {

        /// The position of a key, and its value.
        public record Entry(SourceRange key, Tree value) {}

        private SourceRange place;
        private Map<String, Entry> entries = new LinkedHashMap<>();
        private final Set<String> unknown = new HashSet<>();

        public Mapping(SourceRange place) {
            this.place = place;
        }

        @Override
        public SourceRange place() {
            return place;
        }

        @Override
        public String noun() {
            return "a mapping";
        }

        /// Sets the complete source range, once it is known.
        void setPlace(SourceRange whole) {
            place = whole;
        }

        /// Records a key that is not known here.
        public void isUnknown(String key) {
            unknown.add(key);
        }

        /// Whether an unknown key looks like a misspelling of this one.
        public boolean isMisspelt(String key) {
            return unknown.stream()
                    .anyMatch(word -> word.startsWith(key)
                            || Suggestions.to(word, ImmutableList.of(key)).isPresent());
        }

        public Map<String, Entry> entries() {
            return entries;
        }

        public Optional<Tree> value(String key) {
            return Optional.ofNullable(entries.get(key)).map(Entry::value);
        }

        /// The text of a key's value, if that is a scalar.
        public Optional<String> text(String key) {
            return value(key).filter(Leaf.class::isInstance).map(leaf -> ((Leaf) leaf).text());
        }

        /// A key's value, if that is a mapping.
        public Optional<Mapping> mapping(String key) {
            return value(key).filter(Mapping.class::isInstance).map(Mapping.class::cast);
        }

        /// The text of a key within a section, such as `latency` in `network`.
        public Optional<String> text(String section, String key) {
            return mapping(section).flatMap(inner -> inner.text(key));
        }

        /// The mappings directly within a key's value: by their keys, or by their indexes in a list.
        public Map<String, Mapping> mappingsIn(String key) {
            Tree section = value(key).orElse(null);
            Map<String, Tree> parts = new LinkedHashMap<>();
            if (section instanceof Mapping mapping) {
                mapping.entries.forEach((name, entry) -> parts.put(name, entry.value()));
            } else if (section instanceof Listing list) {
                list.items().forEach(item -> parts.put(Integer.toString(parts.size()), item));
            }
            parts.values().removeIf(part -> !(part instanceof Mapping));
            return Maps.transformValues(parts, part -> (Mapping) part);
        }

        /// The position of a key, or of the mapping if it lacks the key.
        public SourceRange keyPlace(String key) {
            Entry entry = entries.get(key);
            return entry == null ? place : entry.key();
        }

        /// The position of a key's value, or of the mapping if it lacks the key.
        public SourceRange valuePlace(String key) {
            return value(key).map(Tree::place).orElse(place);
        }

        public void put(String key, SourceRange keyPlace, Tree value) {
            entries.put(key, new Entry(keyPlace, value));
        }

        public void remove(String key) {
            entries.remove(key);
        }

        /// Moves these keys to the front, in this order.
        public void sort(List<String> keys) {
            Map<String, Entry> sorted = new LinkedHashMap<>();
            for (String key : keys) {
                Entry entry = entries.get(key);
                if (entry != null) {
                    sorted.put(key, entry);
                }
            }
            entries.forEach(sorted::putIfAbsent);
            entries = sorted;
        }

        /// Overrides entries with the entries of another mapping. Mappings in both are merged.
        public void putAll(Mapping other) {
            other.entries.forEach((key, entry) -> {
                Optional<Tree> mine = value(key);
                if (entry.value() instanceof Leaf leaf && leaf.isNothing()) {
                    remove(key);
                } else if (mine.isPresent()
                        && mine.get() instanceof Mapping both
                        && entry.value() instanceof Mapping more) {
                    both.putAll(more);
                    put(key, entry.key(), both);
                } else {
                    put(key, entry.key(), entry.value());
                }
            });
        }

        @Override
        public Mapping copy() {
            Mapping copy = new Mapping(place);
            entries.forEach(
                    (key, entry) -> copy.put(key, entry.key(), entry.value().copy()));
            return copy;
        }
    }

    final class Listing implements Tree {

        private SourceRange place;
        private final List<Tree> items = new ArrayList<>();

        Listing(SourceRange place) {
            this.place = place;
        }

        /// Creates a list of these items.
        public static Listing of(SourceRange place, List<Tree> items) {
            Listing listing = new Listing(place);
            listing.items.addAll(items);
            return listing;
        }

        @Override
        public SourceRange place() {
            return place;
        }

        @Override
        public String noun() {
            return "a list";
        }

        /// Sets the complete source range, once it is known.
        void setPlace(SourceRange whole) {
            place = whole;
        }

        public List<Tree> items() {
            return items;
        }

        @Override
        public Listing copy() {
            Listing copy = new Listing(place);
            items.forEach(item -> copy.items.add(item.copy()));
            return copy;
        }
    }
}
