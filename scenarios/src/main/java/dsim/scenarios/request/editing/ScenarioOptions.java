package dsim.scenarios.request.editing;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.actor.Address;
import dsim.algorithm.AlgorithmDefinition;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.registry.NodeFile;
import dsim.scenarios.request.Grid;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Setting;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.Diagnostics;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The options that set a parameter of the scenario's algorithms, such as `--tries 1`, or else are
/// [inputs][InputOptions]. A command line and the fields of a page both change their scenarios here.
public final class ScenarioOptions {

    /// The names that some algorithms use for the two transports.
    private static final ImmutableMap<String, String> TRANSPORTS = ImmutableMap.of("tcp", "stream", "udp", "datagram");

    /// The parameter in one group.
    public record Place(AlgorithmDefinition<?, ?, ?> algorithm, String group, ParamOption parameter) {

        public String path() {
            return "nodes." + group + ".params." + parameter.name();
        }

        boolean isOffered() {
            return parameter.isOfferedBy(algorithm);
        }
    }

    private final Workspace workspace;
    private final Request request;
    private final Tree.Mapping scenario;
    private final InputOptions inputs;

    public ScenarioOptions(Workspace workspace, Request request) {
        this.workspace = workspace;
        this.request = request;
        this.scenario = request.tree();
        this.inputs = new InputOptions(scenario);
    }

    /// Whether the user may type an option. The options of a saved run may also set parameters that are not offered.
    public boolean has(String option, String value) {
        boolean isOffered = places(option).stream().anyMatch(Place::isOffered);
        return (isOffered && isParameter(option, value)) || inputs.has(option);
    }

    /// Whether an option sets a parameter. Gossip has `seeds` and Chord has `join`, but `--seeds` and `--join n6@40s`
    /// mean something else.
    private boolean isParameter(String option, String value) {
        return !option.equals("--seeds")
                && places(option).stream()
                        .anyMatch(place -> place.parameter().type() != Address.class || !value.contains("@"));
    }

    /// The options for all parameters of the scenario.
    public List<String> names() {
        return places().filter(Place::isOffered)
                .map(place -> "--" + place.parameter().name())
                .distinct()
                .filter(option -> isParameter(option, ""))
                .toList();
    }

    /// The groups that have the parameter of an option.
    public List<Place> places(String option) {
        String name = option.substring(2);
        return places().filter(place -> place.parameter().name().equals(name)).toList();
    }

    /// The algorithm of a group. The options of a Java file with errors are unknown, so this reports those errors.
    private Optional<AlgorithmDefinition<?, ?, ?>> algorithmOf(Tree.Mapping group) {
        if (!NodeGroups.runsFile(group)) {
            return group.text("run").flatMap(workspace.algorithms()::algorithm);
        }
        Optional<NodeFile> file = NodeGroups.load(
                group.copy(),
                workspace.algorithms().nodeFiles(),
                request.source().files(),
                new Diagnostics());
        if (file.isEmpty()) {
            request.reader().report(request.read());
        }
        return file.map(NodeFile::algorithm);
    }

    private Stream<Place> places() {
        return scenario.mappingsIn("nodes").entrySet().stream()
                .flatMap(group -> algorithmOf(group.getValue()).stream()
                        .flatMap(algorithm -> ParamOption.of(algorithm.config()).stream()
                                .map(parameter -> new Place(algorithm, group.getKey(), parameter))));
    }

    /// Adds the options of one command to the request, which has the values of `--set` already. Lists set the nodes
    /// first, and the other options then apply to these nodes.
    ///
    /// @param mayVary whether a sweep tries each of an option's values
    public Grid grid(List<Edit.Given> options, Predicate<Edit.Given> mayVary) {
        List<Edit.Given> shortOptions = options.stream()
                .filter(given -> ShortOption.named(given.option()).isPresent())
                .toList();
        List<Edit.Given> uses = options.stream()
                .filter(given -> !given.namesPath() && !shortOptions.contains(given))
                .toList();
        List<Edit.Given> lists = new ArrayList<>(options);
        lists.removeIf(given -> inputs.setsClocks(given.option()) && isParameter(given.option(), given.value()));
        if (!request.source().edits().isEmpty()) {
            lists.removeIf(request.source().options()::repeats); // the saved scenario has their nodes already
        }
        Request listed = new InputReader(request).withListedNodes(lists);
        Optional<String> latency = shortOptions.stream()
                .filter(given -> given.option().equals(ShortOption.LATENCY.flag()))
                .map(Edit.Given::value)
                .findFirst();
        return Grid.of(
                workspace,
                listed,
                new ScenarioOptions(workspace, listed).settings(uses, latency, mayVary),
                shortOptions);
    }

    private List<Setting> settings(List<Edit.Given> uses, Optional<String> latency, Predicate<Edit.Given> mayVary) {
        List<Setting> parameters = new ArrayList<>();
        List<Edit.Given> ofInputs = new ArrayList<>();
        for (Edit.Given use : uses) {
            if (isParameter(use.option(), use.value())) {
                parameters.add(setting(use, mayVary.test(use)));
            } else if (inputs.has(use.option())) {
                ofInputs.add(use);
            } else {
                throw new UsageException(use + ": the changed scenario has no such parameter");
            }
        }
        return new InputReader(request).complete(parameters, ofInputs, latency, mayVary);
    }

    /// A note for the user if a valid input's value is not used exactly as it is written.
    public Optional<String> noteOnValue(Edit.Given use) {
        return isParameter(use.option(), use.value()) ? Optional.empty() : inputs.noteOn(use);
    }

    private Setting setting(Edit.Given use, boolean isSweep) {
        List<Place> places = places(use.option());
        ParamOption parameter = places.getFirst().parameter();
        String text = use.value();
        List<String> several =
                isSweep && !parameter.isList() && parameter.type() != String.class ? ValueList.split(text) : List.of();
        return new Setting(
                use,
                ImmutableList.copyOf(Lists.transform(places, Place::path)),
                (several.size() > 1 ? several.stream().distinct() : Stream.of(text))
                        .map(value -> yaml(parameter, value))
                        .collect(ImmutableList.toImmutableList()));
    }

    /// As in a live command, a list needs no brackets, and a string needs no quotes. A single address may name a group.
    private static String yaml(ParamOption parameter, String text) {
        if (parameter.isList()) {
            boolean isWhole = text.startsWith("[")
                    || parameter.isNone(text)
                    || (parameter.type() == Address.class && !text.contains(","));
            return isWhole ? text : "[" + text + "]";
        } else if (parameter.type() == String.class) {
            return FlowText.scalar(text, true);
        }
        String transport = TRANSPORTS.getOrDefault(text, text);
        return parameter.choices().contains(transport) ? transport : text;
    }
}
