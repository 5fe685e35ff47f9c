package dsim.scenarios.yaml;

import com.google.common.collect.Sets;
import java.util.Optional;
import java.util.stream.IntStream;

/** Compares the content of two trees. The order of keys, quotes and positions do not count. */
public final class TreeDifference {

    private TreeDifference() {}

    /** The first difference, such as {@code network.loss is 1% instead of absent}. */
    public static Optional<String> first(Tree.Mapping found, Tree.Mapping wanted) {
        return first("", Optional.of(found), Optional.of(wanted));
    }

    private static Optional<String> first(String path, Optional<Tree> found, Optional<Tree> wanted) {
        if (found.orElse(null) instanceof Tree.Mapping one && wanted.orElse(null) instanceof Tree.Mapping other) {
            return Sets.union(one.entries().keySet(), other.entries().keySet()).stream()
                    .flatMap(key ->
                            first(path.isEmpty() ? key : path + "." + key, one.value(key), other.value(key)).stream())
                    .findFirst();
        } else if (found.orElse(null) instanceof Tree.Listing one
                && wanted.orElse(null) instanceof Tree.Listing other) {
            return IntStream.range(0, Math.max(one.items().size(), other.items().size()))
                    .boxed()
                    .flatMap(i -> first(path + "[" + i + "]", item(one, i), item(other, i)).stream())
                    .findFirst();
        }
        return found.map(FlowText::of).equals(wanted.map(FlowText::of))
                ? Optional.empty()
                : Optional.of(path + " is " + text(found) + " instead of " + text(wanted));
    }

    private static Optional<Tree> item(Tree.Listing list, int index) {
        return index < list.items().size() ? Optional.of(list.items().get(index)) : Optional.empty();
    }

    private static String text(Optional<Tree> value) {
        return value.map(FlowText::of).orElse("absent");
    }
}
