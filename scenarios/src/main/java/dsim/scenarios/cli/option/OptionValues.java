package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import dsim.actor.Address;
import dsim.document.Facts;
import dsim.document.Facts.Fact;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.model.Sweep;
import dsim.scenarios.schema.Scalar;
import dsim.scenarios.schema.ValueTypes;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Suggestions;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Parses values of options in the syntax of scenarios. */
public final class OptionValues {

    /** The string that reports and records show for an override without a value. */
    public static final String REMOVED = "removed";

    private OptionValues() {}

    /**
     * Parses a value.
     *
     * @throws UsageException if the text is invalid
     */
    public static <T> T value(String option, Scalar<T> kind, String text) {
        try {
            return kind.parse(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException(option + " " + text + ": " + e.getMessage());
        }
    }

    /**
     * Parses a duration that is not zero.
     *
     * @throws UsageException if the text is invalid
     */
    public static Duration duration(String option, String text) {
        return value(option, ValueTypes.atLeast(ValueTypes.DURATION, "1ns"), text);
    }

    /**
     * Parses a range of seeds, such as {@code 1..30}.
     *
     * @param most the maximum number of seeds
     * @throws UsageException if the text is invalid, or the range too large
     */
    public static Sweep seeds(Console console, String text, long most) {
        Sweep range;
        try {
            range = Sweep.ofSeeds(text);
        } catch (IllegalArgumentException e) {
            throw new UsageException("--seeds " + text + ": " + e.getMessage());
        }
        if (range.seeds() > most) {
            throw new UsageException("--seeds " + text + ": at most " + most);
        }
        SingleSeed.warn(console, text);
        return range;
    }

    /**
     * The nodes that an option names, directly or by their group.
     *
     * @throws UsageException if the scenario lacks one of the names
     */
    public static ImmutableSet<String> nodes(String option, List<String> names, Scenario scenario) {
        ImmutableSet.Builder<String> selected = ImmutableSet.builder();
        for (String name : names) {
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

    /** The seed that overrides the file's seed: {@code --seed}, or {@code DSIM_SEED} unless {@code --set} sets a seed. */
    public static Optional<String> seed(Console console, List<String> set, Optional<String> seed) {
        return seed.or(() -> set.stream().anyMatch(each -> each.startsWith("seed="))
                ? Optional.empty()
                : Optional.ofNullable(console.environment().get(Overrides.SEED_VARIABLE)));
    }

    /** The values that override the scenario file, for the header of a report. */
    public static ImmutableList<Fact> overrides(
            Console console, List<String> set, Optional<String> seed, Optional<String> until) {
        String name = seed.isPresent() ? "seed" : "seed (" + Overrides.SEED_VARIABLE + ")";
        return overrides(set, seed(console, set, seed).map(given -> new Fact("seed", name, given)), until);
    }

    /** The values that override the scenario file in all runs of a sweep. */
    public static ImmutableList<Fact> overrides(List<String> set, Optional<String> until) {
        return overrides(set, Optional.empty(), until);
    }

    private static ImmutableList<Fact> overrides(List<String> set, Optional<Fact> seed, Optional<String> until) {
        Map<String, Fact> byPath = new LinkedHashMap<>();
        for (String each : set) {
            String path = each.substring(0, Math.max(0, each.indexOf('=')));
            String value = each.substring(path.length() + 1);
            byPath.put(path, Facts.fact(path, value.isEmpty() ? REMOVED : value));
        }
        seed.ifPresent(given -> byPath.put("seed", given));
        until.ifPresent(given -> byPath.put("stop.at", Facts.fact("stop.at", given)));
        return ImmutableList.copyOf(byPath.values());
    }
}
