package dsim.scenarios.request;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Group;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.schema.ConfigSchema;
import dsim.scenarios.workspace.Inputs;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.Tree;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/// Finds the values of a scenario that a bare name, such as `transport`, was probably meant to set.
public final class SettingGuess {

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

    /// The arguments that set a value at its whole path; empty if no path gives a valid scenario.
    ///
    /// @param mayShorten whether the arguments may be [short options][ShortOption]
    public static Optional<List<String>> arguments(Request request, String name, String value, boolean mayShorten) {
        Optional<Scenario> valid = request.read().scenario();
        if (valid.isEmpty()) {
            return Optional.empty();
        }
        Tree.Mapping written = request.tree();
        return candidates(valid.get(), name)
                .filter(paths -> !paths.isEmpty()
                        && request.with(Lists.transform(paths, path -> Edit.set(path + "=" + value)))
                                .compiles())
                .findFirst()
                .map(paths -> paths.stream()
                        .map(path -> mayShorten
                                ? ShortOption.arguments(written, path, value)
                                : List.of("--set", path + "=" + value))
                        .flatMap(List::stream)
                        .toList());
    }

    /// The refusal of a command in which `--set` has a bare name; empty if no whole path helps.
    static Optional<UsageException> withWholePaths(Workspace workspace, Request request) {
        ImmutableList<String> words = workspace.inputs().arguments();
        for (Edit edit : request.edits()) {
            if (edit.given().equals(new Edit.Given(Edit.SET, edit.toString()))
                    && edit.path().matches("[\\w-]+")
                    && !edit.text().isEmpty()) {
                Optional<List<String>> whole = arguments(request.unchanged(), edit.path(), edit.text(), false);
                words = whole.isPresent() ? Inputs.replacing(words, edit.given(), whole.get()) : words;
            }
        }
        return words.equals(workspace.inputs().arguments())
                ? Optional.empty()
                : Optional.of(workspace.refusal("--set needs the whole path of a value:", words));
    }

    /// Where a name may belong, in larger groups first. A parameter changes in all groups that have it, because a
    /// client and its server must often agree on it.
    private static Stream<List<String>> candidates(Scenario scenario, String name) {
        List<String> parameters = scenario.groups().stream()
                .filter(group -> !group.runsPrograms()
                        && ConfigSchema.of(group.algorithm().config()).parameters().stream()
                                .anyMatch(parameter -> parameter.name().equals(name)))
                .map(group -> "nodes." + group.name() + ".params." + name)
                .toList();
        List<Group> groups = ImmutableList.sortedCopyOf(Comparator.comparingInt(Group::size), scenario.groups())
                .reversed();
        String key = name.matches("n|nodes|peers|size|clients|members|slaves") ? "count" : name;

        return Stream.of(
                        groups.stream()
                                .filter(group -> name.equals(group.name() + "s"))
                                .map(group -> List.of(ShortOption.NODES.path(group.name()))),
                        Stream.of("network.", "stop.", "chaos.").map(section -> List.of(section + key)),
                        groups.stream().map(group -> List.of("nodes." + group.name() + "." + key)),
                        Stream.of(parameters),
                        Optional.ofNullable(SYNONYMS.get(name)).stream().map(path -> List.of(path)))
                .flatMap(Function.identity());
    }
}
