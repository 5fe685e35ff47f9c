package dsim.scenarios.program;

import java.util.function.ToIntFunction;
import java.util.regex.Pattern;

/**
 * A text with placeholders: {@code {n}}, arithmetic such as {@code {6000+n}}, {@code {name}} and {@code {port:gcd}}. Other braces,
 * such as in JSON, are text.
 */
public record Template(String text) {

    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\{(?:(name)|port:([\\w-]+)|([-+*/%() 0-9]*n[-+*/%() 0-9n]*))\\}");

    /**
     * The text for a node.
     *
     * @param number the number in the node's name
     * @param ports the first port of a node
     * @throws IllegalArgumentException if the arithmetic is invalid
     */
    public String expand(String node, int number, ToIntFunction<String> ports) {
        return PLACEHOLDER.matcher(text).replaceAll(found -> {
            if (found.group(1) != null) {
                return node;
            }
            return String.valueOf(
                    found.group(2) != null
                            ? ports.applyAsInt(found.group(2))
                            : Arithmetic.value(found.group(3), number));
        });
    }

    /** The text for a node, where no ports are known. */
    public String expand(String node, int number) {
        return expand(node, number, other -> {
            throw new IllegalArgumentException("{port:" + other + "} is not possible here");
        });
    }
}
