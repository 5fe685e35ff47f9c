package dsim.scenarios.compile;

import com.google.common.base.Splitter;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The fault of `--crash` or `--partition`, which is written like `p1,p2@30s+5s`.
///
/// @param lasting empty if the fault lasts to the end of the run
public record ShortFault(ShortOption option, List<String> nodes, String at, Optional<String> lasting) {

    private static final Pattern FORM = Pattern.compile("([\\w, -]+)@([^+]+)(?:\\+(.+))?");

    /// Splits the value of an option into its parts; empty if it has another form.
    public static Optional<ShortFault> parse(ShortOption option, String text) {
        Matcher form = FORM.matcher(text);
        return form.matches()
                ? Optional.of(
                        new ShortFault(option, names(form.group(1)), form.group(2), Optional.ofNullable(form.group(3))))
                : Optional.empty();
    }

    /// The short form of an entry of `faults`; empty if no option stands for exactly this entry.
    public static Optional<ShortFault> of(Tree entry) {
        if (!(entry instanceof Tree.Mapping fault)) {
            return Optional.empty();
        }
        String time = "@" + fault.text("at").orElse("")
                + fault.text("for").map(lasting -> "+" + lasting).orElse("");
        return Stream.of(ShortOption.values())
                .filter(ShortOption::isFault)
                .flatMap(option -> fault
                        .value(option.key())
                        .map(nodes -> FlowText.of(nodes).replaceAll("^\\{blocks: |, all\\]\\}$|\\[|\\]", ""))
                        .flatMap(nodes -> parse(option, nodes + time))
                        .stream())
                .findFirst()
                .filter(shortened -> shortened.yaml().equals(FlowText.of(entry)));
    }

    private static List<String> names(String text) {
        return Splitter.on(',').trimResults().omitEmptyStrings().splitToList(text);
    }

    /// The same fault of nodes with other names.
    public ShortFault renamed(UnaryOperator<String> name) {
        return new ShortFault(option, nodes.stream().map(name).toList(), at, lasting);
    }

    /// The fault as an entry of `faults`.
    public String yaml() {
        return yaml(option.key());
    }

    /// An entry of `faults` with the same nodes and times, but of another kind, such as `pause`.
    public String yaml(String kind) {
        String target = nodes.size() == 1 ? nodes.getFirst() : "[" + String.join(", ", nodes) + "]";
        return "{at: " + at + lasting.map(time -> ", for: " + time).orElse("") + ", " + kind + ": "
                + (option == ShortOption.PARTITION ? "{blocks: [" + target + ", all]}" : target) + "}";
    }

    /// The fault as the value of its option.
    public String text() {
        return String.join(",", nodes) + "@" + at
                + lasting.map(time -> "+" + time).orElse("");
    }
}
