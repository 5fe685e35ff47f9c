package dsim.algorithms.uppercase;

import dsim.trace.Bookkeeping;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;

/// A text to be put in capitals, or the answer.
///
/// @param text the text
/// @param cutBytes how many bytes the receiver left out, since it reads {@value #MAX_BYTES} at most
public record Text(String text, int cutBytes) implements Bookkeeping {

    /// The number of bytes that a program of the course reads at a time.
    public static final int MAX_BYTES = 2048;

    public static Text of(String text) {
        return new Text(text, 0);
    }

    /// The answer: by the same rule as Python's `upper()`, also beyond ASCII.
    Text capitals() {
        return of(text.toUpperCase(Locale.ROOT));
    }

    int bytes() {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    @Override
    public List<String> bookkeepingFields() {
        return List.of("cutBytes");
    }
}
