package dsim.scenarios.request;

import com.google.common.collect.ImmutableList;
import com.google.common.primitives.Ints;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.yaml.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Lets `--nodes` give the typed size to a group that omits nodes, as the groups of a shrunk scenario do. The group
/// grows and shrinks at its end, so its nodes keep the names that the faults use.
final class OmittedNodes {

    private OmittedNodes() {}

    /// The `count` with which a group has a size. An invalid size stays as it is, for the compiler to report.
    static String count(Tree.Mapping scenario, String name, String size) {
        Tree.Mapping group = scenario.mappingsIn("nodes").get(name);
        Integer wanted = Ints.tryParse(size);
        if (group == null || wanted == null || wanted < 1) {
            return size;
        }
        long count = wanted;
        for (int number : numbers(name, group)) {
            if (number <= count + 1) {
                count++;
            }
        }
        return count == wanted ? size : Long.toString(count);
    }

    /// The edits that drop the omitted nodes beyond the end of a group that `--nodes` has made smaller.
    static List<Edit> edits(Request request) {
        List<String> resized = request.edits().stream()
                .filter(edit -> edit.shortOption().equals(Optional.of(ShortOption.NODES)))
                .map(Edit::path)
                .toList();
        if (resized.isEmpty()) {
            return List.of();
        }
        List<Edit> edits = new ArrayList<>();
        request.tree().mappingsIn("nodes").forEach((name, group) -> {
            int count = group.text("count").map(Ints::tryParse).orElse(Integer.MAX_VALUE);
            List<Integer> omitted = numbers(name, group);
            List<String> kept = omitted.stream()
                    .filter(number -> number <= count)
                    .map(number -> name + number)
                    .toList();
            if (resized.contains(ShortOption.NODES.path(name)) && kept.size() < omitted.size()) {
                edits.add(Edit.ofDsim("nodes." + name + ".without=" + kept));
            }
        });
        return ImmutableList.copyOf(edits);
    }

    /// The numbers of a group's omitted nodes, in ascending order.
    private static List<Integer> numbers(String name, Tree.Mapping group) {
        return ShortOption.omitted(group).stream()
                .filter(node -> node.startsWith(name))
                .flatMap(node -> Optional.ofNullable(Ints.tryParse(node.substring(name.length()))).stream())
                .distinct()
                .sorted()
                .toList();
    }
}
