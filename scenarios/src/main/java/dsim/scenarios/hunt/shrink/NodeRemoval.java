package dsim.scenarios.hunt.shrink;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.model.Group;
import dsim.scenarios.yaml.Tree;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Removes nodes from a scenario. The others keep their names, and with them their random numbers.
final class NodeRemoval {

    private static final Pattern MESSAGE = Pattern.compile("(\\S+)->(\\S+) \\w+#\\d+");
    private static final ImmutableList<String> LISTS = ImmutableList.of("faults", "workload");

    private NodeRemoval() {}

    /// The draft without some nodes, and without the faults and actions that concern only them.
    ///
    /// @param groups of the draft
    /// @param removed the names of the nodes
    static ScenarioDraft without(ScenarioDraft draft, ImmutableList<Group> groups, Set<String> removed) {
        ScenarioDraft edited = draft;
        for (Group group : groups) {
            if (group.addresses().stream().allMatch(node -> removed.contains(node.host()))) {
                edited = edited.with("nodes." + group.name(), "");
            } else if (group.count().isPresent()) {
                edited = without(edited, group, removed);
            }
        }
        for (String list : LISTS) {
            edited = edited.withList(
                    list,
                    edited.list(list).stream()
                            .flatMap(entry -> without(entry, removed).stream())
                            .collect(ImmutableList.toImmutableList()));
        }
        return edited;
    }

    private static ScenarioDraft without(ScenarioDraft draft, Group group, Set<String> removed) {
        ImmutableList<Integer> left = IntStream.rangeClosed(1, group.count().orElseThrow())
                .filter(number -> !group.without().contains(number) && !removed.contains(group.name() + number))
                .boxed()
                .collect(ImmutableList.toImmutableList());
        int count = group.identity().given().isEmpty()
                ? left.getLast()
                : group.count().orElseThrow();
        String without = IntStream.rangeClosed(1, count)
                .filter(number -> !left.contains(number))
                .mapToObj(number -> group.name() + number)
                .collect(Collectors.joining(", "));
        String path = "nodes." + group.name();
        ScenarioDraft edited = draft;
        for (int place : group.start().exceptions().keySet()) {
            if (!left.contains(place + 1)) {
                edited = edited.with(path + ".start." + group.name() + (place + 1), "");
            }
        }
        return edited.with(path + ".count", String.valueOf(count))
                .with(path + ".without", without.isEmpty() ? "" : "[" + without + "]");
    }

    /// A part of a scenario without the names of nodes; empty if nothing is left of it.
    private static Optional<Tree> without(Tree tree, Set<String> removed) {
        if (tree instanceof Tree.Leaf leaf) {
            Matcher message = MESSAGE.matcher(leaf.text());
            boolean isRemoved = message.matches()
                    ? removed.contains(message.group(1)) || removed.contains(message.group(2))
                    : removed.contains(leaf.text());
            return isRemoved ? Optional.empty() : Optional.of(tree);
        } else if (tree instanceof Tree.Listing listing) {
            ImmutableList<Tree> left = listing.items().stream()
                    .flatMap(item -> without(item, removed).stream())
                    .collect(ImmutableList.toImmutableList());
            return left.isEmpty() ? Optional.empty() : Optional.of(Tree.Listing.of(tree.place(), left));
        }
        Tree.Mapping mapping = (Tree.Mapping) tree.copy();
        for (Map.Entry<String, Tree.Mapping.Entry> entry :
                ImmutableList.copyOf(mapping.entries().entrySet())) {
            Optional<Tree> left = without(entry.getValue().value(), removed);
            if (left.isEmpty()) {
                return Optional.empty();
            }
            mapping.put(entry.getKey(), entry.getValue().key(), left.get());
        }
        return Optional.of(mapping);
    }
}
