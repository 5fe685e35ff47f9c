package dsim.scenarios.yaml;

import com.google.common.base.Ascii;
import com.google.common.collect.Sets;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A value in which two trees differ. The order of keys, quotes and positions do not count.
///
/// @param path such as `network.loss`
public record TreeDifference(String path, Optional<Tree> found, Optional<Tree> wanted) {

    /// A value can be a whole table of prices.
    private static final int SHOWN_MAX = 200;

    /// All differences, in the order of the keys.
    public static List<TreeDifference> between(Tree.Mapping found, Tree.Mapping wanted) {
        return below("", Optional.of(found), Optional.of(wanted)).toList();
    }

    private static Stream<TreeDifference> below(String path, Optional<Tree> found, Optional<Tree> wanted) {
        if (found.orElse(null) instanceof Tree.Mapping one && wanted.orElse(null) instanceof Tree.Mapping other) {
            return Sets.union(one.entries().keySet(), other.entries().keySet()).stream()
                    .flatMap(key -> below(path.isEmpty() ? key : path + "." + key, one.value(key), other.value(key)));
        } else if (found.orElse(null) instanceof Tree.Listing one
                && wanted.orElse(null) instanceof Tree.Listing other) {
            return IntStream.range(0, Math.max(one.items().size(), other.items().size()))
                    .boxed()
                    .flatMap(i -> below(path + "[" + i + "]", item(one, i), item(other, i)));
        }
        return found.map(FlowText::of).equals(wanted.map(FlowText::of))
                ? Stream.empty()
                : Stream.of(new TreeDifference(path, found, wanted));
    }

    /// The difference in words, such as `network.loss is 1% instead of absent`.
    @Override
    public String toString() {
        return path + " is " + text(found) + " instead of " + text(wanted);
    }

    private static Optional<Tree> item(Tree.Listing list, int index) {
        return index < list.items().size() ? Optional.of(list.items().get(index)) : Optional.empty();
    }

    private static String text(Optional<Tree> value) {
        return Ascii.truncate(value.map(FlowText::of).orElse("absent"), SHOWN_MAX, "...");
    }
}
