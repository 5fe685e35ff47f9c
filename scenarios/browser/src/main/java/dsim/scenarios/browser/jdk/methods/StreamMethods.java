package dsim.scenarios.browser.jdk.methods;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Replaces methods of [Stream].
public final class StreamMethods {

    private StreamMethods() {}

    /// Replaces TeaVM's `distinct`, which forgets elements between the parts of a concatenation.
    public static <T> Stream<T> distinct(Stream<T> elements) {
        Set<T> known = new HashSet<>();
        return elements.filter(known::add);
    }

    /// Replaces TeaVM's `toList`, which trusts an estimate of the size that can be too small.
    public static <T> List<T> toList(Stream<T> elements) {
        List<T> all = new ArrayList<>();
        elements.forEachOrdered(all::add);
        return Collections.unmodifiableList(all);
    }
}
