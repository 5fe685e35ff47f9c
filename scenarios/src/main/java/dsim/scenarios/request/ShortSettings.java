package dsim.scenarios.request;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Edit.Given;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.workspace.Inputs;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.TreePath;
import dsim.scenarios.yaml.ValueList;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the values of a scenario that the short options set. Refuses options that are malformed or contradictory.
final class ShortSettings {

    private final Workspace workspace;
    private final Request request;
    private final Tree.Mapping scenario;
    private final List<Setting> settings = new ArrayList<>();
    private int faults;

    private ShortSettings(Workspace workspace, Request request) {
        this.workspace = workspace;
        this.request = request;
        this.scenario = request.tree();
        this.faults = FaultPlan.faults(scenario).size();
    }

    /// The settings of some short options. The request has all other edits of the command line.
    static List<Setting> of(Workspace workspace, Request request, List<Given> options) {
        if (options.isEmpty()) {
            return List.of();
        }
        ShortSettings found = new ShortSettings(workspace, request);
        for (Given given : options) {
            ShortOption option = ShortOption.named(given.option()).orElseThrow();
            found.settings.add(option.isFault() ? found.fault(option, given) : found.value(option, given));
        }
        return found.settings;
    }

    private Setting fault(ShortOption option, Given given) {
        String path = option.path(Integer.toString(faults++));
        ShortFault fault = ShortFault.parse(option, given.value()).orElseThrow(() -> malformed(option, given, path));
        try {
            FaultPlan.end(fault);
        } catch (IllegalArgumentException _) {
            throw malformed(option, given, path);
        }
        try {
            return Setting.of(
                    given,
                    path,
                    fault.renamed(word -> NodeNumbers.name(word, scenario)).yaml());
        } catch (IllegalArgumentException e) {
            throw OptionErrors.refusal(request, List.of(given), String.valueOf(e.getMessage()));
        }
    }

    /// The refusal has an example with the nodes that were given, or with a node of the scenario if those do not exist.
    private UsageException malformed(ShortOption option, Given given, String path) {
        if (given.value().indexOf('@') < given.value().lastIndexOf('@')) {
            return new UsageException(given + ": give each time its own " + option.flag());
        } else if (given.value().matches(".*@.*\\.\\..*")) {
            return new UsageException(given + ": give the start and the duration. From 5 s to 8 s is @5s+3s");
        }
        // Of a partition such as p1|p2@5, one side is enough, and the time lacks its unit.
        String mended = given.value().replaceFirst("[|/:;][^@]*@", "@").replaceAll("([@+][0-9.]+)(?=\\+|$)", "$1s");
        Request soFar = request.with(Setting.fixed(settings));
        String time = soFar.read().scenario().map(FaultPlan::exampleTime).orElse("5s");
        Stream<String> own =
                ShortOption.largestGroups(scenario).stream().flatMap(group -> Stream.of(group + "1", group));
        Stream<String> examples = Stream.concat(Stream.of(given.value().replaceFirst("(?s)[^\\w,-].*", "")), own)
                .map(nodes -> nodes + "@" + time);

        return new UsageException(
                given + ": expected nodes and a time, as NODES@TIME or NODES@TIME+DURATION",
                Stream.concat(Stream.of(mended), examples)
                        .flatMap(text -> ShortFault.parse(option, text).stream())
                        .filter(fault ->
                                soFar.with(Edit.set(path + "=" + fault.yaml())).compiles())
                        .limit(1)
                        .map(fault -> commandWith(workspace, given, List.of(fault.text())))
                        .collect(ImmutableList.toImmutableList()));
    }

    private Setting value(ShortOption option, Given given) {
        int equals = option == ShortOption.NODES ? given.value().indexOf('=') : -1;
        ImmutableList<String> values = ValueList.split(given.value().substring(equals + 1));
        if (values.isEmpty() || values.contains("")) {
            throw new UsageException(given + ": missing value or bracket");
        } else if (ImmutableSet.copyOf(values).size() < values.size()) {
            throw new UsageException(given + ": a value is given twice");
        } else if (option != ShortOption.NODES) {
            return uncontradicted(given, option.path(""), values);
        } else if (given.value().lastIndexOf('=') > equals) {
            throw new UsageException(given + ": give each group its own --nodes");
        }
        String group = equals < 0 ? largestGroup(given) : given.value().substring(0, equals);
        List<String> counts = Lists.transform(values, size -> OmittedNodes.count(scenario, group, size));
        return uncontradicted(given, option.path(group), ImmutableList.copyOf(counts));
    }

    /// Other sizes on the command line do not change which group is meant.
    private String largestGroup(Given given) {
        List<Edit> others = request.edits().stream()
                .filter(edit -> !edit.path().endsWith(".count"))
                .toList();
        List<String> largest =
                ShortOption.largestGroups(request.unchanged().with(others).tree());
        if (largest.isEmpty()) {
            throw new UsageException(given + ": the scenario has no group under 'nodes'");
        }
        if (largest.size() > 1) {
            throw new UsageException(
                    given + ": several groups have the same size, so name the groups to change:",
                    Stream.concat(Stream.of(largest), largest.stream().map(group -> List.of(group)))
                            .map(groups -> commandWith(
                                    workspace, given, Lists.transform(groups, group -> group + "=" + given.value())))
                            .collect(ImmutableList.toImmutableList()));
        }
        return largest.getFirst();
    }

    /// The command line with other values for an option.
    static String commandWith(Workspace workspace, Given given, List<String> values) {
        List<String> words = values.stream()
                .flatMap(value -> Stream.of(given.option(), value))
                .toList();
        return workspace
                .call()
                .with(Inputs.replacing(workspace.inputs().arguments(), given, words))
                .toString();
    }

    private Setting uncontradicted(Given given, String path, ImmutableList<String> values) {
        Setting setting = new Setting(given, ImmutableList.of(path), values);
        for (Setting earlier : settings) {
            if (earlier.path().equals(path)) {
                throw setting.contradiction(earlier.given());
            }
        }
        Optional<Tree> value = Optional.of(scenario);
        for (String key : Splitter.on('.').split(path)) {
            value = value.flatMap(tree -> tree instanceof Tree.Mapping mapping ? mapping.value(key) : Optional.empty());
        }
        boolean isSame = value.map(FlowText::of).stream().toList().equals(values);
        for (Edit edit : request.edits()) {
            if (!isSame && (edit.isWithin(path) || (value.isPresent() && TreePath.contains(edit.path(), path)))) {
                throw setting.contradiction(edit.given());
            }
        }
        return setting;
    }
}
