package dsim.scenarios.cli.option;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ChangeOptions.Given;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.ValueList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The overrides that the short options of one command line stand for. Refuses options that are malformed or contradictory. */
final class ExpandedOptions {

    /** What a short option stands for. Only a sweep has several values. */
    record Expansion(Given given, String path, ImmutableList<String> values) {

        boolean isVaried() {
            return values.size() > 1;
        }

        String setting() {
            return path + "=" + values.get(0);
        }
    }

    private final Console console;
    private final ScenarioSource source;
    private final String nameOrFile;
    private final ImmutableList<String> set;
    private final List<Expansion> expansions = new ArrayList<>();
    private final List<ShortFault> faults = new ArrayList<>();
    private Optional<String> laterStop = Optional.empty();

    ExpandedOptions(
            Console console,
            ScenarioSource source,
            String nameOrFile,
            ImmutableList<String> set,
            List<Given> options,
            boolean isSweep) {
        this.console = console;
        this.source = source;
        this.nameOrFile = nameOrFile;
        this.set = set;
        if (options.isEmpty()) {
            return;
        }
        Tree.Mapping scenario = merged(set);
        for (Given given : options) {
            Expansion expansion = given.isFault() ? fault(given, scenario) : value(given);
            if (expansion.isVaried() && !isSweep) {
                throw new UsageException(
                        given + ": only a sweep takes several values:",
                        ImmutableList.of(console.call()
                                .with(ImmutableList.<String>builder()
                                        .add("sweep", nameOrFile)
                                        .addAll(arguments(options))
                                        .build())
                                .toString()));
            }
            refuseContradiction(expansion, scenario);
            expansions.add(expansion);
        }
        List<String> saved =
                source.saved(nameOrFile).map(SavedScenario::settings).orElse(ImmutableList.of());
        // An end that comes before all added faults is the user's own end.
        List<String> beforeFaults =
                saved.stream().takeWhile(each -> !each.startsWith("faults[")).toList();
        if (!faults.isEmpty() && !changeTheEnd(set) && !changeTheEnd(beforeFaults)) {
            laterStop = stopAfterAllFaults(saved).or(() -> FaultPlan.laterStop(scenario, faults));
        }
    }

    /** If dsim has moved a saved run's end for its faults, the end that it would have chosen for these and the new faults together. */
    private Optional<String> stopAfterAllFaults(List<String> saved) {
        List<String> ends =
                saved.stream().filter(ExpandedOptions::changesTheEnd).toList();
        return source.saved(nameOrFile).flatMap(SavedScenario::origin).flatMap(origin -> {
            Tree.Mapping original = source.merged(origin, Overrides.none());
            List<ShortFault> earlier = faultsOf(saved);
            return FaultPlan.laterStop(original, earlier)
                    .filter(moved -> ends.equals(List.of(moved)))
                    .flatMap(moved ->
                            FaultPlan.laterStop(original, ImmutableList.copyOf(Iterables.concat(earlier, faults))));
        });
    }

    /** The faults that the settings of a saved run have added. */
    private List<ShortFault> faultsOf(List<String> saved) {
        List<String> paths = Lists.transform(saved, ExpandedOptions::pathOf);
        return merged(List.of()).mappingsIn("faults").entrySet().stream()
                .filter(fault -> paths.contains(ShortOption.CRASH.path(fault.getKey())))
                .flatMap(fault -> ShortFault.of(fault.getValue()).stream())
                .toList();
    }

    static boolean changeTheEnd(List<String> settings) {
        return settings.stream().anyMatch(ExpandedOptions::changesTheEnd);
    }

    private static boolean changesTheEnd(String setting) {
        return contains("stop", pathOf(setting))
                && !pathOf(setting).matches("stop\\.(max-events|starts-by|round-trips)");
    }

    Tree.Mapping merged(List<String> settings) {
        return source.merged(nameOrFile, overrides(settings, Optional.empty()));
    }

    Overrides overrides(List<String> settings, Optional<String> seed) {
        return new Overrides(ImmutableList.copyOf(settings), seed, console.environment());
    }

    private Expansion fault(Given given, Tree.Mapping scenario) {
        ShortFault fault =
                ShortFault.parse(given.option(), given.value()).orElseThrow(() -> malformed(given, scenario));
        try {
            FaultPlan.end(fault);
        } catch (IllegalArgumentException e) {
            throw malformed(given, scenario);
        }
        int index = FaultPlan.faults(scenario).size() + faults.size();
        faults.add(fault);
        return new Expansion(given, given.option().path(Integer.toString(index)), ImmutableList.of(fault.yaml()));
    }

    /** The refusal has an example with the nodes that were given, or with a node of the scenario if those do not exist. */
    private UsageException malformed(Given given, Tree.Mapping scenario) {
        if (given.value().indexOf('@') < given.value().lastIndexOf('@')) {
            return new UsageException(
                    given + ": give each time its own " + given.option().flag());
        }
        // Of a partition such as p1|p2@5, one side is enough, and the time lacks its unit.
        String mended = given.value().replaceFirst("[|/:;][^@]*@", "@").replaceAll("([@+][0-9.]+)(?=\\+|$)", "$1s");
        String time = source.read(nameOrFile, overrides(settings(), Optional.empty()))
                .scenario()
                .map(FaultPlan::exampleTime)
                .orElse("5s");
        Stream<String> own =
                ShortOption.largestGroups(scenario).stream().flatMap(group -> Stream.of(group + "1", group));
        Stream<String> examples = Stream.concat(Stream.of(given.value().replaceFirst("(?s)[^\\w,-].*", "")), own)
                .map(nodes -> nodes + "@" + time);
        String path =
                given.option().path(Integer.toString(FaultPlan.faults(scenario).size()));
        return new UsageException(
                given + ": expected nodes and a time, as NODES@TIME or NODES@TIME+DURATION",
                Stream.concat(Stream.of(mended), examples)
                        .flatMap(text -> ShortFault.parse(given.option(), text).stream())
                        .filter(fault -> isValidWith(path + "=" + fault.yaml()))
                        .limit(1)
                        .map(fault -> commandWith(given, List.of(fault.text())))
                        .collect(ImmutableList.toImmutableList()));
    }

    /** A node that has not started cannot crash, so the refusal offers the first moment at which it can. */
    void refuseCrashesBeforeStart(Scenario scenario) {
        List<Given> options =
                expansions.stream().map(Expansion::given).filter(Given::isFault).toList();
        for (int i = 0; i < faults.size(); i++) {
            ShortFault fault = faults.get(i);
            Optional<Duration> start = FaultPlan.startAfter(fault, scenario);
            if (fault.option() == ShortOption.CRASH && start.isPresent()) {
                String time = FaultPlan.text(start.get().plusNanos(1000));
                ShortFault later = new ShortFault(fault.option(), fault.nodes(), time, fault.lasting());
                throw new UsageException(
                        options.get(i) + ": a node can crash only after its start at " + FaultPlan.text(start.get())
                                + ". To let it join late, use --set nodes."
                                + fault.nodes().get(0) + ".start=TIME. To crash it as soon as it has started:",
                        ImmutableList.of(commandWith(options.get(i), List.of(later.text()))));
            }
        }
    }

    private Expansion value(Given given) {
        int equals = given.option() == ShortOption.NODES ? given.value().indexOf('=') : -1;
        ImmutableList<String> values = ValueList.split(given.value().substring(equals + 1));
        if (values.isEmpty() || values.contains("")) {
            throw new UsageException(given + ": missing value or bracket");
        } else if (ImmutableSet.copyOf(values).size() < values.size()) {
            throw new UsageException(given + ": a value is given twice");
        } else if (given.option() != ShortOption.NODES) {
            return new Expansion(given, given.option().path(""), values);
        } else if (given.value().lastIndexOf('=') > equals) {
            throw new UsageException(given + ": give each group its own --nodes");
        }
        String group = equals < 0 ? largestGroup(given) : given.value().substring(0, equals);
        return new Expansion(given, given.option().path(group), values);
    }

    /** Other sizes on the command line do not change which group is meant. */
    private String largestGroup(Given given) {
        List<String> largest = ShortOption.largestGroups(merged(
                set.stream().filter(each -> !pathOf(each).endsWith(".count")).toList()));
        if (largest.isEmpty()) {
            throw new UsageException(given + ": the scenario has no group under 'nodes'");
        }
        if (largest.size() > 1) {
            throw new UsageException(
                    given + ": several groups have the same size, so name the groups to change:",
                    Stream.concat(Stream.of(largest), largest.stream().map(group -> List.of(group)))
                            .map(groups ->
                                    commandWith(given, Lists.transform(groups, group -> group + "=" + given.value())))
                            .collect(ImmutableList.toImmutableList()));
        }
        return largest.get(0);
    }

    private boolean isValidWith(String setting) {
        return source.read(nameOrFile, overrides(settings(), Optional.empty()).withSet(setting))
                .scenario()
                .isPresent();
    }

    /** The command line with other values for an option. */
    private String commandWith(Given given, List<String> values) {
        String flag = given.option().flag();
        List<String> words = new ArrayList<>(console.inputs().arguments());
        for (List<String> written : List.of(List.of(flag, given.value()), List.of(flag + "=" + given.value()))) {
            int at = Collections.indexOfSubList(words, written);
            if (at >= 0) {
                words.subList(at, at + written.size()).clear();
                words.addAll(
                        at,
                        values.stream().flatMap(value -> Stream.of(flag, value)).toList());
            }
        }
        return console.call().with(ImmutableList.copyOf(words)).toString();
    }

    private void refuseContradiction(Expansion expansion, Tree.Mapping scenario) {
        for (Expansion earlier : expansions) {
            if (earlier.path().equals(expansion.path())) {
                throw contradiction(expansion, earlier.given().toString());
            }
        }
        Optional<Tree> value = Optional.of(scenario);
        for (String key : Splitter.on('.').split(expansion.path())) {
            value = value.flatMap(tree -> tree instanceof Tree.Mapping mapping ? mapping.value(key) : Optional.empty());
        }
        if (expansion.given().isFault()
                || value.map(FlowText::of).stream().toList().equals(expansion.values())) {
            return;
        }
        for (String each : set) {
            if (contains(expansion.path(), pathOf(each))
                    || value.isPresent() && contains(pathOf(each), expansion.path())) {
                throw contradiction(expansion, "--set " + each);
            }
        }
    }

    static UsageException contradiction(Expansion expansion, String other) {
        return new UsageException(
                expansion.given() + " contradicts " + other + ": both set " + expansion.path() + ", so leave one out");
    }

    static String pathOf(String setting) {
        return setting.split("=", 2)[0];
    }

    /** Whether a path names the same value as another path, or a mapping or a list around that value. */
    static boolean contains(String outer, String inner) {
        return inner.equals(outer) || inner.startsWith(outer + ".") || inner.startsWith(outer + "[");
    }

    /** All changes as values of {@code --set}, except for those that a sweep varies. */
    ImmutableList<String> settings() {
        return Streams.concat(
                        set.stream(),
                        expansions.stream().filter(each -> !each.isVaried()).map(Expansion::setting),
                        laterStop.stream())
                .collect(ImmutableList.toImmutableList());
    }

    ImmutableList<String> arguments(List<Given> options) {
        return Stream.concat(
                        options.stream()
                                .flatMap(given -> Stream.of(given.option().flag(), given.value())),
                        set.stream().flatMap(each -> Stream.of("--set", each)))
                .collect(ImmutableList.toImmutableList());
    }

    List<Expansion> expansions() {
        return expansions;
    }

    boolean isLengthened() {
        return laterStop.isPresent();
    }

    List<ShortFault> faults() {
        return faults;
    }
}
