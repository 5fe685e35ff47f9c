package dsim.reports.graphfile;

import java.util.List;
import java.util.stream.Collectors;

/// A value as Python prints it.
///
/// @param word a number, or a string without its quotes; empty for a collection
/// @param items the items of a collection. The items of a dictionary are tuples of a key and its value.
record PythonValue(Kind kind, String word, List<PythonValue> items) {

    /// A set counts as a list.
    enum Kind {
        WORD,
        TUPLE,
        LIST,
        DICT
    }

    static PythonValue of(String word) {
        return new PythonValue(Kind.WORD, word, List.of());
    }

    static PythonValue of(Kind kind, List<PythonValue> items) {
        return new PythonValue(kind, "", List.copyOf(items));
    }

    boolean isWord() {
        return kind == Kind.WORD;
    }

    /// The number of words in this value, at any depth.
    int words() {
        return isWord() ? 1 : items.stream().mapToInt(PythonValue::words).sum();
    }

    /// The value as the name of a node. An address becomes `host:port`.
    String name() {
        return isWord() ? word : items.stream().map(PythonValue::name).collect(Collectors.joining(":"));
    }
}
