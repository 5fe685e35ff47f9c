package dsim.scenarios.request.editing;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import dsim.algorithms.gcd.live.Identity;
import dsim.algorithms.lab.Input;
import dsim.algorithms.lab.Input.Places;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.request.NodeNumbers;
import dsim.scenarios.request.Setting;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Finds the values of a scenario that the labs' [inputs][Input] set, as far as these values are no parameters.
public final class InputOptions {

    public static final String IDENTITY = "--identity";

    private static final String COUNTED = "the list sets the number of nodes, so leave out --nodes";

    private final Tree.Mapping scenario;
    private final Map<String, Tree.Mapping> groups;

    public InputOptions(Tree.Mapping scenario) {
        this.scenario = scenario;
        this.groups = scenario.mappingsIn("nodes");
    }

    /// The places of the first input with this option that the scenario has.
    private Places placesOf(String option) {
        return Labs.inputs(option)
                .map(Input::places)
                .filter(this::has)
                .findFirst()
                .orElseGet(Places.Usual::new);
    }

    private boolean has(Places places) {
        return switch (places) {
            case Places.Identities of -> groupWithIdentities(of).isPresent();
            case Places.Processes of ->
                !groups.isEmpty()
                        && groups.values().stream()
                                .allMatch(group -> of.algorithms().contains(algorithm(group)));
            case Places.OfEachNode of -> runs(of.algorithm());
            case Places.Starters of ->
                of.algorithm().map(this::runs).orElse(true) && !requests(places).isEmpty();
            case Places.Clocks _ -> true;
            case Places.Usual _, Places.UpTo _, Places.Size _, Places.Requests _, Places.Table _ ->
                !requests(places).isEmpty();
        };
    }

    /// Whether an option is an input for which the scenario has a place.
    public boolean has(String option) {
        return !(placesOf(option) instanceof Places.Usual);
    }

    public boolean setsClocks(String option) {
        return placesOf(option) instanceof Places.Clocks;
    }

    /// Whether an option is a list that sets the number of nodes.
    boolean countsNodes(Edit.Given given) {
        Places places = placesOf(given.option());
        if (places instanceof Places.OfEachNode of) {
            return hasOnePerNode(of) && !given.value().equals("none");
        }
        return places instanceof Places.Processes || (places instanceof Places.Clocks && ClockInput.isList(given));
    }

    boolean setsStarters(String option) {
        return placesOf(option) instanceof Places.Starters;
    }

    boolean setsParameter(String name) {
        return groups.values().stream().anyMatch(group -> parameter(group, name).isPresent());
    }

    private boolean runs(String algorithm) {
        return groups.values().stream().anyMatch(group -> algorithm(group).equals(algorithm));
    }

    static String algorithm(Tree.Mapping group) {
        return group.text("run").orElse("");
    }

    static Optional<Tree> parameter(Tree.Mapping group, String name) {
        return group.mapping("params").flatMap(params -> params.value(name));
    }

    /// Gives the scenario one node for each value of an option's list. The result is empty if the option lists no
    /// nodes.
    ///
    /// @param options the names of all options of the command line
    /// @throws IllegalArgumentException if the list is malformed
    List<Setting> listedNodes(Edit.Given given, Set<String> options) {
        Places places = placesOf(given.option());
        NodeLists nodes = new NodeLists(scenario, given);
        boolean isCounted = options.contains(ShortOption.NODES.flag());
        if (places instanceof Places.OfEachNode of) {
            boolean setsCount = !isCounted && countsNodes(given) && !options.contains("--" + of.perNode());
            return setsCount ? nodes.resized(items(given.value()).size()) : List.of();
        } else if (places instanceof Places.Processes of) {
            checkArgument(!isCounted, COUNTED);
            return nodes.processes(values(given.value()), of.idMax());
        } else if (places instanceof Places.Clocks && ClockInput.isList(given)) {
            checkArgument(!isCounted, COUNTED);
            return nodes.clocks(ClockInput.items(given).size());
        } else if (places instanceof Places.Requests of) {
            boolean isExercise =
                    options.contains("--" + NodeNumbers.IDS) || !groupsWithIds().isEmpty();
            return new RequestLists(of, given, isExercise).repeated(scenario, requests(places), recorded(of));
        }
        return List.of();
    }

    /// The values that an earlier command has given to an input.
    private List<String> recorded(Places.Requests places) {
        List<String> values = new ArrayList<>();
        for (Tree.Mapping group : groups.values()) {
            if (parameter(group, places.recordedIn()).orElse(null) instanceof Tree.Listing list) {
                list.items().forEach(item -> values.add(item instanceof Tree.Leaf leaf ? leaf.text() : ""));
            }
        }
        return values;
    }

    private boolean hasOnePerNode(Places.OfEachNode list) {
        return groups.values().stream()
                .allMatch(group -> parameter(group, list.perNode())
                        .map(FlowText::of)
                        .orElse("1")
                        .equals("1"));
    }

    /// Reads one use of an input that the scenario [#has], and that sets no clocks.
    ///
    /// @param repetition how often the command line has given the option before
    /// @throws IllegalArgumentException if the value is malformed
    List<Setting> read(Edit.Given given, int repetition, boolean isSweep) {
        Places places = placesOf(given.option());
        if (places instanceof Places.Processes) {
            return List.of(); // the nodes are all that it sets
        } else if (places instanceof Places.Identities of) {
            return List.of(identity(given, groupWithIdentities(of).orElseThrow(), repetition));
        } else if (places instanceof Places.Starters) {
            ImmutableList<String> nodes = ImmutableList.copyOf(
                    Lists.transform(values(given.value()), word -> NodeNumbers.starter(word, scenario)));
            return List.of(new Setting(
                    given,
                    requests(places),
                    isSweep || nodes.size() == 1 ? nodes : ImmutableList.of(nodes.toString())));
        }
        return requestLists(given).settings(requests(places), groupsWithIds());
    }

    private RequestLists requestLists(Edit.Given given) {
        return new RequestLists(
                (Places.Requests) placesOf(given.option()),
                given,
                !groupsWithIds().isEmpty());
    }

    /// The groups that list the identifiers of an exercise.
    private List<String> groupsWithIds() {
        return placesOf("--" + NodeNumbers.IDS) instanceof Places.OfEachNode list
                ? List.copyOf(Maps.filterValues(
                                groups,
                                group -> algorithm(group).equals(list.algorithm())
                                        && parameter(group, NodeNumbers.IDS).orElse(null) instanceof Tree.Listing)
                        .keySet())
                : List.of();
    }

    /// Throws an `IllegalArgumentException` if a valid value has a second meaning.
    void refuseAmbiguous(Edit.Given given) {
        if (placesOf(given.option()) instanceof Places.Requests) {
            requestLists(given).refuseDisguisedIdentifiers();
        }
    }

    /// The values of a parameter's list, which needs no brackets.
    private static ImmutableList<String> items(String list) {
        return ValueList.split(list.replaceFirst("^\\[(.*)]$", "$1"));
    }

    /// The different values of a list.
    static ImmutableList<String> values(String text) {
        ImmutableList<String> values = ValueList.split(text);
        checkArgument(!values.isEmpty() && !values.contains(""), "a value or a bracket is missing");
        checkArgument(ImmutableSet.copyOf(values).size() == values.size(), "a value is given twice");
        return values;
    }

    private ImmutableList<String> requests(Places places) {
        if (places instanceof Places.Requests of) {
            return requests(of.field(), of.actions());
        }
        return places instanceof Places.Starters of ? requests("node", of.actions()) : ImmutableList.of();
    }

    private ImmutableList<String> requests(String field, Set<String> actions) {
        ListMultimap<String, String> pathsByValue = LinkedListMultimap.create();
        scenario.mappingsIn("workload").forEach((index, request) -> {
            if (actions.contains(request.text("do").orElse(""))) {
                request.value(field)
                        .ifPresent(value -> pathsByValue.put(FlowText.of(value), "workload[" + index + "]." + field));
            }
        });
        return ImmutableList.copyOf(
                pathsByValue.asMap().values().stream().findFirst().orElse(List.of()));
    }

    /// The first group of an algorithm that lists its identities, or draws them from named ranges.
    private Optional<Map.Entry<String, Tree.Mapping>> groupWithIdentities(Places.Identities of) {
        return groups.entrySet().stream()
                .filter(group -> algorithm(group.getValue()).equals(of.algorithm()))
                .filter(group -> group.getValue()
                        .value("identity")
                        .filter(value -> !(value instanceof Tree.Leaf))
                        .isPresent())
                .findFirst();
    }

    private static Setting identity(Edit.Given given, Map.Entry<String, Tree.Mapping> group, int place) {
        Identity identity = Identity.parse(given.value());
        boolean isListed = group.getValue().value("identity").orElseThrow() instanceof Tree.Listing;
        String member = isListed ? "[" + place + "]" : "." + group.getKey() + (place + 1);
        return new Setting(
                given,
                ImmutableList.of("nodes." + group.getKey() + ".identity" + member),
                ImmutableList.of("{days: " + identity.days() + ", su-id: " + identity.suId() + "}"));
    }

    /// The values that follow from an option, unless the user sets them: a displaced parameter is removed, and an
    /// assumed one is set. A chosen starter loses the `else` of its requests, so that no other node replaces it.
    List<Setting> impliedBy(Edit.Given given) {
        Places places = placesOf(given.option());
        List<Setting> implied = new ArrayList<>();
        if (places instanceof Places.Starters) {
            requests(places).forEach(path -> implied.add(Setting.of(given, path.replace(".node", ".else"), "")));
        }
        groups.forEach((name, group) -> {
            String params = "nodes." + name + ".params.";
            if (places instanceof Places.Starters starters) {
                starters.assumed()
                        .forEach((parameter, value) -> implied.add(Setting.of(given, params + parameter, value)));
            } else if (places instanceof Places.OfEachNode of
                    && !given.value().equals("none")
                    && parameter(group, of.displacedParameter())
                            .map(FlowText::of)
                            .equals(Optional.of(of.displacedValue()))) {
                implied.add(Setting.of(given, params + of.displacedParameter(), ""));
            }
        });
        return implied;
    }

    /// A note for the user if a valid input's value is not used exactly as it is written.
    public Optional<String> noteOn(Edit.Given use) {
        if (setsClocks(use.option())) {
            return ClockInput.noteOn(use, groups.keySet());
        }
        return use.option().equals(IDENTITY) ? Identity.parse(use.value()).note() : Optional.empty();
    }
}
