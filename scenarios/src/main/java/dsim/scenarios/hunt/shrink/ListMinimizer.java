package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.List;
import java.util.function.Predicate;

/// Delta debugging: finds a small part of a list that still has a property.
///
/// Source: A. Zeller, R. Hildebrandt, _Simplifying and Isolating Failure-Inducing Input_, IEEE Trans. Software
/// Engineering 28(2), 2002, without the step that tries the parts alone.
public final class ListMinimizer {

    private ListMinimizer() {}

    /// A part from which no single element can be removed.
    ///
    /// @param items have the property
    /// @param isEnough whether a part has it
    public static <T> ImmutableList<T> minimal(List<T> items, Predicate<ImmutableList<T>> isEnough) {
        return reduced(items, isEnough, Integer.MAX_VALUE);
    }

    /// Like [#minimal], but gives up once it has cut the list into a number of parts, and could remove none of them.
    static <T> ImmutableList<T> reduced(List<T> items, Predicate<ImmutableList<T>> isEnough, int partsMax) {
        ImmutableList<T> kept = ImmutableList.copyOf(items);
        int size = Math.max(1, kept.size());
        while (!kept.isEmpty()) {
            boolean isReduced = false;
            for (int from = 0; from < kept.size(); ) {
                int to = Math.min(kept.size(), from + size);
                ImmutableList<T> left =
                        ImmutableList.copyOf(Iterables.concat(kept.subList(0, from), kept.subList(to, kept.size())));
                if (isEnough.test(left)) {
                    kept = left;
                    isReduced = true;
                } else {
                    from = to;
                }
            }
            if (!isReduced && (size == 1 || kept.size() / size >= partsMax)) {
                return kept;
            }
            size = Math.max(1, size / 2);
        }
        return kept;
    }
}
