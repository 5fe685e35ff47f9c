package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.SeedRange;
import dsim.scenarios.request.NodeNumbers;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Suggestions;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// Parses values of options in the syntax of scenarios.
public final class OptionValues {

    private OptionValues() {}

    /// Parses a value.
    ///
    /// @throws UsageException if the text is invalid
    public static <T> T value(String option, Scalar<T> kind, String text) {
        try {
            return kind.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException(option + " " + text + ": " + e.getMessage());
        }
    }

    /// Parses a duration that is not zero.
    ///
    /// @throws UsageException if the text is invalid
    public static Duration duration(String option, String text) {
        return value(option, ValueTypes.atLeast(ValueTypes.DURATION, "1ns"), text);
    }

    /// Parses a range of seeds such as `1..30`, or their number.
    ///
    /// @param most the maximum number of seeds
    /// @throws UsageException if the text is invalid, or the range too large
    public static SeedRange seeds(String text, long most) {
        SeedRange range;
        try {
            range = SeedRange.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--seeds " + text + ": " + e.getMessage());
        }
        if (range.size() > most) {
            throw new UsageException("--seeds " + text + ": at most " + most);
        }
        return range;
    }

    /// The nodes that an option names, by their names, their identifiers or their group.
    ///
    /// @throws UsageException if the scenario lacks one of the names
    public static ImmutableSet<String> nodes(String option, List<String> names, Scenario scenario) {
        ImmutableSet.Builder<String> selected = ImmutableSet.builder();
        for (String word : names) {
            String name = NodeNumbers.name(word, scenario);
            List<String> nodes = scenario.groups().stream()
                    .flatMap(group -> hosts(group).filter(host -> name.equals(host) || name.equals(group.name())))
                    .toList();
            if (nodes.isEmpty()) {
                List<String> known = scenario.groups().stream()
                        .flatMap(group -> Stream.concat(Stream.of(group.name()), hosts(group)))
                        .distinct()
                        .toList();
                throw new UsageException(
                        option + " " + name + ": the run has no such node or group. " + Suggestions.hint(name, known));
            }
            selected.addAll(nodes);
        }
        return selected.build();
    }

    private static Stream<String> hosts(Group group) {
        return group.addresses().stream().map(Address::host);
    }
}
