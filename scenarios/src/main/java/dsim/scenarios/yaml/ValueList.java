package dsim.scenarios.yaml;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Lists;
import java.util.Optional;

/// Reads YAML values that are separated by commas on a command line.
public final class ValueList {

    private ValueList() {}

    /// Returns each value in the flow style, or an empty list if the text is malformed.
    public static ImmutableList<String> split(String text) {
        return read("[" + text + "]")
                .filter(Tree.Listing.class::isInstance)
                .map(list -> ImmutableList.copyOf(Lists.transform(((Tree.Listing) list).items(), FlowText::of)))
                .orElseGet(() -> oneByOne(text));
    }

    /// YAML allows brackets in a string without quotes, as in `peer.py {n}`, but not if the string is in a list.
    private static ImmutableList<String> oneByOne(String text) {
        ImmutableList.Builder<String> values = ImmutableList.builder();
        String begun = "";
        for (String part : Splitter.on(',').split(text)) {
            String candidate = begun + part;
            Optional<Tree> value = isBalanced(candidate) ? read(candidate) : Optional.empty();
            value.map(FlowText::of).ifPresent(values::add);
            begun = value.isPresent() ? "" : candidate + ",";
        }
        return begun.isEmpty() ? values.build() : ImmutableList.of();
    }

    private static boolean isBalanced(String text) {
        return CharMatcher.anyOf("[{").countIn(text) == CharMatcher.anyOf("]}").countIn(text);
    }

    private static Optional<Tree> read(String text) {
        return YamlText.read(Source.commandLine(text), new Diagnostics());
    }
}
