package dsim.scenarios.cli.option;

import com.google.common.base.Splitter;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import dsim.document.Answer;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.ChangeOptions.Given;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.yaml.Diagnostic;
import dsim.scenarios.yaml.FlowText;
import dsim.scenarios.yaml.Tree;
import dsim.scenarios.yaml.ValueList;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A scenario with the changes of the command line, whose short options are expanded into overrides. */
public final class ChangedScenario {

    /** What a short option stands for. Only a sweep has several values. */
    private record Expansion(Given given, String path, ImmutableList<String> values) {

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
    private final Set<String> warnings = new LinkedHashSet<>();
    private Optional<String> laterStop = Optional.empty();

    ChangedScenario(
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
        if (set.stream().noneMatch(each -> contains("stop", pathOf(each)) && !each.startsWith("stop.max-events"))) {
            laterStop = FaultPlan.laterStop(scenario, faults);
        }
    }

    private Tree.Mapping merged(List<String> settings) {
        return source.merged(nameOrFile, overrides(settings, Optional.empty()));
    }

    /** The {@link #settings}, together with a seed and the environment. */
    public Overrides overrides(Optional<String> seed) {
        return overrides(settings(), seed);
    }

    private Overrides overrides(List<String> settings, Optional<String> seed) {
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
        String time = source.read(nameOrFile, overrides(Optional.empty()))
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
                        .map(fault -> commandWith(given, fault.text()))
                        .collect(ImmutableList.toImmutableList()));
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
        String group =
                equals < 0 ? largestGroup(given, values.get(0)) : given.value().substring(0, equals);
        return new Expansion(given, given.option().path(group), values);
    }

    /** Other sizes on the command line do not change which group is meant. A group that cannot have the new size is no choice. */
    private String largestGroup(Given given, String size) {
        List<String> largest = ShortOption.largestGroups(merged(
                set.stream().filter(each -> !pathOf(each).endsWith(".count")).toList()));
        if (largest.isEmpty()) {
            throw new UsageException(given + ": the scenario has no group under 'nodes'");
        }
        List<String> choices = largest.size() == 1
                ? largest
                : largest.stream()
                        .filter(group -> isValidWith(given.option().path(group) + "=" + size))
                        .toList();
        if (choices.size() > 1) {
            throw new UsageException(
                    given + ": several groups have the same size, so name the group to change:",
                    choices.stream()
                            .map(group -> commandWith(given, group + "=" + given.value()))
                            .collect(ImmutableList.toImmutableList()));
        }
        return (choices.isEmpty() ? largest : choices).get(0);
    }

    private boolean isValidWith(String setting) {
        return source.read(nameOrFile, overrides(Optional.empty()).withSet(setting))
                .scenario()
                .isPresent();
    }

    /** The command line with another value for an option. */
    private String commandWith(Given given, String value) {
        String flag = given.option().flag();
        List<String> words = new ArrayList<>(console.inputs().arguments());
        Collections.replaceAll(words, flag + "=" + given.value(), flag + "=" + value);
        int at = Collections.indexOfSubList(words, List.of(flag, given.value()));
        if (at >= 0) {
            words.set(at + 1, value);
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

    private static UsageException contradiction(Expansion expansion, String other) {
        return new UsageException(
                expansion.given() + " contradicts " + other + ": both set " + expansion.path() + ", so leave one out");
    }

    private static String pathOf(String setting) {
        return setting.split("=", 2)[0];
    }

    /** Whether a path names the same value as another path, or a mapping or a list around that value. */
    private static boolean contains(String outer, String inner) {
        return inner.equals(outer) || inner.startsWith(outer + ".") || inner.startsWith(outer + "[");
    }

    /**
     * Reports the errors and warnings of the changed scenario. An error in a short option quotes that option.
     *
     * @throws UsageException if the scenario is invalid
     */
    public ParseResult valid(Overrides overrides) {
        ParseResult reading = source.read(nameOrFile, overrides);
        for (Diagnostic problem : reading.problems()) {
            String setting = problem.place().origin().text().replaceFirst("^--\\w+ ", "");
            for (Expansion expansion : expansions) {
                if (expansion.values().stream().anyMatch(value -> setting.equals(expansion.path() + "=" + value))) {
                    throw new UsageException(expansion.given() + ": " + problem.sentence());
                }
            }
        }
        Scenario scenario = source.valid(nameOrFile, overrides, reading).orThrow();
        if (set.stream().anyMatch(each -> pathOf(each).equals("faults"))) {
            FaultPlan.replaced(merged(List.of()), merged(set)).ifPresent(this::warn);
        }
        if (addsFaults()) {
            FaultPlan.redirected(scenario, scenario.faults().entries().size() - faults.size())
                    .ifPresent(this::warn);
        }
        return reading;
    }

    /** Warns of each added fault that comes after the time at which an option stops the run. */
    public void warnOfFaultsAfter(Duration end) {
        faults.stream()
                .filter(fault -> FaultPlan.begin(fault).compareTo(end) > 0)
                .forEach(fault -> warn("the run ends at " + FaultPlan.text(end) + ", before "
                        + fault.option().flag() + " " + fault.text()));
    }

    private void warn(String warning) {
        if (warnings.add(warning)) {
            console.report(warning);
        }
    }

    /** The warnings that were printed to standard error. */
    public ImmutableList<String> warnings() {
        return ImmutableList.copyOf(warnings);
    }

    public boolean addsFaults() {
        return !faults.isEmpty();
    }

    /** All changes as values of {@code --set}, except for those that a sweep varies. */
    public ImmutableList<String> settings() {
        return Streams.concat(
                        set.stream(),
                        expansions.stream().filter(each -> !each.isVaried()).map(Expansion::setting),
                        laterStop.stream())
                .collect(ImmutableList.toImmutableList());
    }

    /** The arguments that repeat the {@link #settings}, as the user wrote them. */
    public ImmutableList<String> arguments() {
        return arguments(expansions.stream()
                .filter(each -> !each.isVaried())
                .map(Expansion::given)
                .toList());
    }

    private ImmutableList<String> arguments(List<Given> options) {
        return Stream.concat(
                        options.stream()
                                .flatMap(given -> Stream.of(given.option().flag(), given.value())),
                        set.stream().flatMap(each -> Stream.of("--set", each)))
                .collect(ImmutableList.toImmutableList());
    }

    /** The arguments that repeat all changes, including those that a sweep varies. */
    public ImmutableList<String> argumentsOfSweep() {
        return arguments(Lists.transform(expansions, Expansion::given));
    }

    /** Like {@link #arguments()}, for one run of many, which has further settings. */
    public ImmutableList<String> argumentsBefore(List<String> further) {
        // A further list of faults contains the added faults already, so short options would add them again.
        boolean needsLongForms = addsFaults() && further.stream().anyMatch(each -> contains("faults", pathOf(each)));
        return needsLongForms
                ? settings().stream().flatMap(each -> Stream.of("--set", each)).collect(ImmutableList.toImmutableList())
                : arguments();
    }

    /** The arguments for the settings of one run in a sweep. A value that a short option has varied gets that option again. */
    public ImmutableList<String> argumentsOf(List<String> further) {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        for (String each : further) {
            String path = pathOf(each);
            words.addAll(
                    expansions.stream().anyMatch(expansion -> expansion.path().equals(path))
                            ? ShortOption.arguments(merged(List.of()), path, each.substring(path.length() + 1))
                            : List.of("--set", each));
        }
        return words.build();
    }

    /**
     * The values of a sweep by their paths. Lists on the command line replace the grid of the file, and a single value fixes its path.
     *
     * @throws UsageException if {@code --vary} would undo a short option
     */
    public ImmutableMap<String, ImmutableList<String>> varied(
            Map<String, ImmutableList<String>> ofVary, Map<String, ImmutableList<String>> ofFile) {
        Map<String, ImmutableList<String>> varied =
                new LinkedHashMap<>(ofVary.isEmpty() && !varies() ? ofFile : ofVary);
        for (Expansion expansion : expansions) {
            for (String path : ofVary.keySet()) {
                if (contains(path, expansion.path())) {
                    throw contradiction(expansion, "--vary " + path);
                }
            }
            varied.keySet().removeIf(path -> contains(path, expansion.path()));
            if (expansion.isVaried()) {
                varied.put(expansion.path(), expansion.values());
            }
        }
        return ImmutableMap.copyOf(varied);
    }

    /** Whether a short option has several values. */
    public boolean varies() {
        return expansions.stream().anyMatch(Expansion::isVaried);
    }

    /** Says what each {@code --nodes} has changed, for a report that does not list its overrides. */
    public Answer resizedGroups() {
        return Answer.of(expansions.stream()
                .filter(each -> each.given().option() == ShortOption.NODES)
                .map(each -> "All runs have " + each.setting() + ".")
                .toArray(String[]::new));
    }
}
