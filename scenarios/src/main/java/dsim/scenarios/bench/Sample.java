package dsim.scenarios.bench;

import com.google.common.base.Splitter;
import java.util.List;

/// The measurement of one engine in one process.
///
/// @param operations the number of operations
/// @param nanos CPU time per operation in nanoseconds
/// @param collection the share of garbage collection in it
/// @param kernel the share of the operating system in it
/// @param isSettled whether the two fastest rounds agree
public record Sample(long operations, double nanos, double collection, double kernel, boolean isSettled) {

    Sample settled(boolean agrees) {
        return new Sample(operations, nanos, collection, kernel, agrees);
    }

    /// One line, from which [#parse] restores it.
    String text() {
        return operations + " " + nanos + " " + collection + " " + kernel + " " + isSettled;
    }

    static Sample parse(String text) {
        List<String> words = Splitter.on(' ').splitToList(text);
        return new Sample(
                Long.parseLong(words.get(0)),
                Double.parseDouble(words.get(1)),
                Double.parseDouble(words.get(2)),
                Double.parseDouble(words.get(3)),
                Boolean.parseBoolean(words.get(4)));
    }
}
