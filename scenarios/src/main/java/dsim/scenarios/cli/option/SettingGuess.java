package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.Tree;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the values of a scenario that a bare name, such as {@code transport}, was probably meant to set. */
final class SettingGuess {

    private static final ImmutableMap<String, String> SYNONYMS = ImmutableMap.of(
            "delay",
            "network.latency",
            "drop",
            "network.loss",
            "packet-loss",
            "network.loss",
            "duration",
            "stop.at",
            "until",
            "stop.at",
            "for",
            "stop.at",
            "time",
            "stop.at");

    private SettingGuess() {}

    /**
     * The arguments that set a value at its whole path; empty if no path gives a valid scenario.
     *
     * @param mayShorten whether the arguments may be {@linkplain ShortOption short options}
     */
    static Optional<List<String>> arguments(
            Console console, ScenarioSource source, String scenario, String name, String value, boolean mayShorten) {
        Optional<Scenario> valid = source.read(scenario, Overrides.none()).scenario();
        if (valid.isEmpty()) {
            return Optional.empty();
        }
        Tree.Mapping written = source.merged(scenario, Overrides.none());
        return candidates(valid.get(), name, new ParameterOptions(console, written).paths(name))
                .filter(paths -> !paths.isEmpty()
                        && source.read(scenario, overrides(paths, value))
                                .scenario()
                                .isPresent())
                .findFirst()
                .map(paths -> paths.stream()
                        .map(path -> mayShorten
                                ? ShortOption.arguments(written, path, value)
                                : List.of("--set", path + "=" + value))
                        .flatMap(List::stream)
                        .toList());
    }

    private static Overrides overrides(List<String> paths, String value) {
        return new Overrides(
                ImmutableList.copyOf(Lists.transform(paths, path -> path + "=" + value)),
                Optional.empty(),
                ImmutableMap.of());
    }

    /**
     * Where a name may belong, in larger groups first. A parameter changes in all groups that have it, because a client and its server
     * must often agree on it.
     */
    private static Stream<List<String>> candidates(Scenario scenario, String name, List<String> parameters) {
        List<Group> groups =
                Lists.reverse(ImmutableList.sortedCopyOf(Comparator.comparingInt(Group::size), scenario.groups()));
        String key = name.matches("n|nodes|peers|size|clients|members|slaves") ? "count" : name;

        return Stream.of(
                        groups.stream()
                                .filter(group -> name.equals(group.name() + "s"))
                                .map(group -> List.of(ShortOption.NODES.path(group.name()))),
                        Stream.of("network.", "stop.", "chaos.").map(section -> List.of(section + key)),
                        groups.stream().map(group -> List.of("nodes." + group.name() + "." + key)),
                        Stream.of(parameters),
                        Stream.ofNullable(SYNONYMS.get(name)).map(path -> List.of(path)))
                .flatMap(Function.identity());
    }
}
