package dsim.scenarios.yaml;

import com.google.common.collect.ImmutableMap;
import dsim.reports.print.PlainText;
import java.util.Map;

/// Prints a scenario as YAML.
public final class ResolvedText {

    private static final String INDENT = "  ";

    /// The column of comments, unless the line is longer.
    private static final int COMMENT = 44;

    private final StringBuilder text = new StringBuilder();

    private final boolean saysSources;

    /// Parts that fit into this width are printed in one line.
    private final int widthMax;

    private ResolvedText(boolean saysSources, int widthMax) {
        this.saysSources = saysSources;
        this.widthMax = widthMax;
    }

    public static String of(Tree.Mapping scenario) {
        return new ResolvedText(false, 0).print(scenario);
    }

    /// Prints each value with a comment that names its source.
    public static String withSources(Tree.Mapping scenario) {
        return new ResolvedText(true, 0).print(scenario);
    }

    /// Prints compactly: parts that fit are in one line.
    public static String compact(Tree.Mapping scenario) {
        return new ResolvedText(false, PlainText.WIDTH - 2).print(scenario);
    }

    private String print(Tree.Mapping scenario) {
        mapping(scenario, "", "");
        return text.toString();
    }

    /// The source of each value, by its path.
    public static ImmutableMap<String, SourceRange> sources(Tree.Mapping scenario) {
        ImmutableMap.Builder<String, SourceRange> sources = ImmutableMap.builder();
        sources(scenario, "", sources);
        return sources.buildKeepingLast();
    }

    private static void sources(Tree tree, String path, ImmutableMap.Builder<String, SourceRange> sources) {
        if (tree instanceof Tree.Mapping mapping) {
            mapping.entries()
                    .forEach((key, entry) -> sources(entry.value(), path.isEmpty() ? key : path + "." + key, sources));
        } else if (tree instanceof Tree.Listing listing && !listing.items().isEmpty()) {
            for (int i = 0; i < listing.items().size(); i++) {
                sources(listing.items().get(i), path + "[" + i + "]", sources);
            }
        } else {
            sources.put(path, tree.place());
        }
    }

    /// Prints keys with values.
    ///
    /// @param first the indentation of the first key
    /// @param rest the indentation of the other keys
    private void mapping(Tree.Mapping mapping, String first, String rest) {
        String indent = first;
        for (Map.Entry<String, Tree.Mapping.Entry> entry : mapping.entries().entrySet()) {
            String key = indent + FlowText.scalar(entry.getKey(), true) + ":";
            value(key, entry.getValue().value(), rest + INDENT);
            indent = rest;
        }
    }

    private void value(String before, Tree value, String indent) {
        boolean isFlat = !indent.equals(INDENT) || isFlat(value);
        if (isFlat && before.length() + 1 + FlowText.of(value).length() <= widthMax) {
            line(before + " " + FlowText.of(value), value.place());
        } else if (value instanceof Tree.Mapping mapping && !mapping.entries().isEmpty()) {
            text.append(before).append('\n');
            mapping(mapping, indent, indent);
        } else if (value instanceof Tree.Listing listing && hasMappings(listing)) {
            text.append(before).append('\n');
            for (Tree item : listing.items()) {
                item(item, indent);
            }
        } else {
            line(before + " " + FlowText.of(value), value.place());
        }
    }

    private static boolean isFlat(Tree value) {
        return value instanceof Tree.Mapping mapping
                ? mapping.entries().values().stream().allMatch(entry -> entry.value() instanceof Tree.Leaf)
                : !(value instanceof Tree.Listing listing && hasMappings(listing));
    }

    private void item(Tree item, String indent) {
        boolean fits = indent.length() + 2 + FlowText.of(item).length() <= widthMax;
        if (!fits && item instanceof Tree.Mapping mapping && !mapping.entries().isEmpty()) {
            mapping(mapping, indent + "- ", indent + INDENT);
        } else {
            line(indent + "- " + FlowText.of(item), item.place());
        }
    }

    private static boolean hasMappings(Tree.Listing listing) {
        return listing.items().stream().anyMatch(Tree.Mapping.class::isInstance);
    }

    private void line(String line, SourceRange from) {
        if (!saysSources) {
            text.append(line.stripTrailing()).append('\n');
            return;
        }
        String comment = from.toString().replaceAll("\\p{Cntrl}", " ");
        int gap = Math.max(2, COMMENT - line.codePointCount(0, line.length()));
        text.append(line).append(" ".repeat(gap)).append("# ").append(comment).append('\n');
    }
}
