package dsim.scenarios.program;

import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/// A text with placeholders: `{n}`, arithmetic such as `{6000+n}`, `{name}` and `{port:gcd}`. Other braces, such as in
/// JSON, are text.
///
/// In arithmetic, `nn` is the number of nodes in the group. A word such as `{count}` cannot serve, because programs
/// receive it as text.
public record Template(String text) {

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(?:(name)|port:([\\w-]+)|([-+*/%() 0-9]*n[-+*/%() 0-9n]*))\\}");

    /// The text for a node.
    ///
    /// @param number the number in the node's name
    /// @param groupSize the `count` of the node's group
    /// @param ports the first port of a node
    /// @throws IllegalArgumentException if the arithmetic is invalid
    public String expand(String node, int number, int groupSize, ToIntFunction<String> ports) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> {
            if (found.group(1) != null) {
                return node;
            }
            return String.valueOf(
                    found.group(2) != null
                            ? ports.applyAsInt(found.group(2))
                            : Arithmetic.value(found.group(3), number, groupSize));
        });
    }

    /// Whether the text has a placeholder for the port of a node.
    public boolean namesPort() {
        return text.contains("{port:");
    }

    /// The same text in which each placeholder is one word.
    public String withoutBlanksInPlaceholders() {
        return PLACEHOLDER.matcher(text).replaceAll(found -> found.group().replace(" ", ""));
    }

    /// The text for a node, where no ports are known.
    public String expand(String node, int number, int groupSize) {
        return expand(node, number, groupSize, other -> {
            throw new IllegalArgumentException("{port:" + other + "} is not possible here");
        });
    }
}
