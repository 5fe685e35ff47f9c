package dsim.document;

import com.google.common.collect.ImmutableList;
import java.util.List;

/// A section of a report that lists named values.
///
/// @param key see [Section#key]
/// @param title see [Section#title]
/// @param facts in the order in which they are read
public record Facts(String key, String title, ImmutableList<Fact> facts) implements Section {

    /// A named value.
    ///
    /// @param key its name in JSON; empty: it is not in JSON
    /// @param label its name for people; empty: they do not see it
    /// @param value what it is
    public record Fact(String key, String label, Value value) {

        /// A fact about an object that [Value#of(Object)] accepts.
        public Fact(String key, String label, Object value) {
            this(key, label, Value.of(value));
        }
    }

    /// Facts under a heading.
    public static Facts of(String key, String title, Fact... facts) {
        return new Facts(key, title, ImmutableList.copyOf(facts));
    }

    /// Facts without a heading. In JSON, they are members of the report's own object.
    public static Facts topLevel(Fact... facts) {
        return topLevel(ImmutableList.copyOf(facts));
    }

    /// A list of facts without a heading.
    public static Facts topLevel(List<Fact> facts) {
        return new Facts("", "", ImmutableList.copyOf(facts));
    }

    /// A fact whose name is the same in JSON and for people.
    public static Fact fact(String name, Object value) {
        return new Fact(name, name, value);
    }
}
