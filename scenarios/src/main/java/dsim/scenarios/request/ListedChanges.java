package dsim.scenarios.request;

import com.google.common.collect.Lists;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.TreePath;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/// Lists edits so that applying the list in its order gives the same scenario. In JSON, the list is an object, so each
/// path can occur only once. A repeated path keeps its first position. If that would change the result, the list shows
/// the whole section instead.
final class ListedChanges {

    private ListedChanges() {}

    /// The values by their paths. The request's scenario has all these edits.
    static Map<String, String> of(List<Edit> edits, Request request) {
        Map<String, String> values = new LinkedHashMap<>();
        List<String> wholeSections = IntStream.range(0, edits.size())
                .filter(i -> dependsOnOrder(edits.get(i), edits.subList(0, i)))
                .mapToObj(i -> section(edits.get(i)))
                .toList();
        for (Edit edit : edits) {
            if (wholeSections.contains(section(edit))) {
                values.computeIfAbsent(
                        section(edit),
                        key -> request.tree().value(key).map(FlowText::of).orElse(Changes.REMOVED));
            } else {
                values.put(edit.path(), edit.text().isEmpty() ? Changes.REMOVED : edit.text());
            }
        }
        return values;
    }

    /// Whether an edit repeats a path, but cannot simply replace the first edit of that path.
    private static boolean dependsOnOrder(Edit edit, List<Edit> earlier) {
        int first = Lists.transform(earlier, Edit::path).indexOf(edit.path());
        return first >= 0 && earlier.subList(first, earlier.size()).stream().anyMatch(other -> interfere(edit, other));
    }

    private static boolean interfere(Edit one, Edit other) {
        if (one.path().equals(other.path())) {
            return shiftsList(one) || shiftsList(other);
        }
        return TreePath.contains(reach(one), reach(other)) || TreePath.contains(reach(other), reach(one));
    }

    private static boolean shiftsList(Edit edit) {
        return edit.text().matches("|~|null") && dotted(edit).matches(".*\\.[0-9]+");
    }

    /// The path of all values that an edit may change. One end replaces another end, and a node's start is part of its
    /// group's start.
    private static String reach(Edit edit) {
        String path = dotted(edit);
        if (shiftsList(edit)) {
            return path.substring(0, path.lastIndexOf('.'));
        }
        return RunLength.isSetBy(edit)
                ? path.replaceFirst("\\..*", ".at")
                : path.replaceFirst("([0-9]+)\\.start$", ".start.$1");
    }

    private static String dotted(Edit edit) {
        return edit.path().replace('[', '.').replace("]", "");
    }

    private static String section(Edit edit) {
        return dotted(edit).replaceFirst("\\..*", "");
    }
}
