package dsim.scenarios.compile;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Sets;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;

/// Writes the difference between two scenarios as values of `--set`.
final class TreeDifference {

    private final ImmutableList.Builder<String> settings = ImmutableList.builder();

    private TreeDifference() {}

    /// The settings, each `PATH=VALUE`. An empty value removes its path.
    static ImmutableList<String> settings(Tree.Mapping from, Tree.Mapping to) {
        TreeDifference difference = new TreeDifference();
        difference.addKeys("", from, to);
        return difference.settings.build();
    }

    private void addKeys(String prefix, Tree.Mapping from, Tree.Mapping to) {
        for (String key : Sets.union(from.entries().keySet(), to.entries().keySet())) {
            if (from.value(key).isPresent() && to.value(key).isPresent()) {
                add(prefix + key, from.value(key).orElseThrow(), to.value(key).orElseThrow());
            } else {
                settings.add(
                        prefix + key + "=" + to.value(key).map(FlowText::of).orElse(""));
            }
        }
    }

    private void add(String path, Tree from, Tree to) {
        if (from instanceof Tree.Mapping before && to instanceof Tree.Mapping after) {
            addKeys(path + ".", before, after);
        } else if (from instanceof Tree.Listing before
                && to instanceof Tree.Listing after
                && before.items().size() == after.items().size()) {
            for (int i = 0; i < after.items().size(); i++) {
                add(path + "[" + i + "]", before.items().get(i), after.items().get(i));
            }
        } else if (!text(from).equals(text(to))) {
            settings.add(path + "=" + FlowText.of(to));
        }
    }

    /// Quotes are no difference.
    private static String text(Tree tree) {
        return tree instanceof Tree.Leaf leaf ? leaf.text() : FlowText.of(tree);
    }
}
