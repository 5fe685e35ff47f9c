package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.document.Answer;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.ChangeOptions.Given;
import dsim.scenarios.cli.option.ExpandedOptions.Expansion;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ShortFault;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.yaml.Diagnostic;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A scenario with the changes of the command line: reads it, warns of surprises, and repeats the changes as arguments. */
public final class ChangedScenario {

    private final Console console;
    private final ScenarioSource source;
    private final String nameOrFile;
    private final ImmutableList<String> set;
    private final ExpandedOptions expanded;
    private final List<Expansion> expansions;
    private final List<ShortFault> faults;
    private final List<ParameterOptions.Setting> parameters;
    private final Set<String> warnings = new LinkedHashSet<>();

    ChangedScenario(
            Console console,
            ScenarioSource source,
            String nameOrFile,
            ImmutableList<String> set,
            List<ParameterOptions.Setting> parameters,
            List<Given> options,
            boolean isSweep) {
        this.console = console;
        this.source = source;
        this.nameOrFile = nameOrFile;
        this.parameters = parameters;
        this.set = Stream.concat(
                        set.stream(),
                        parameters.stream()
                                .filter(each -> !each.isVaried())
                                .flatMap(each -> each.with(each.values().get(0))))
                .collect(ImmutableList.toImmutableList());
        this.expanded = new ExpandedOptions(console, source, nameOrFile, this.set, options, isSweep);
        this.expansions = expanded.expansions();
        this.faults = expanded.faults();
    }

    /** All changes as values of {@code --set}, except for those that a sweep varies. */
    public ImmutableList<String> settings() {
        return expanded.settings();
    }

    /** The changes that a saved run already had, followed by the {@link #settings}. Reports and records list both. */
    public ImmutableList<String> allSettings() {
        return ImmutableList.<String>builder()
                .addAll(source.saved(nameOrFile).map(SavedScenario::settings).orElse(ImmutableList.of()))
                .addAll(settings())
                .build();
    }

    /** The time at which a saved run was cut, as a value of {@code --until}. */
    public Optional<String> savedEnd() {
        return source.savedEnd(nameOrFile, set).map(FaultPlan::text);
    }

    /** See {@link ScenarioSource#warnOfIgnoredEnd}. */
    public void warnOfIgnoredEnd() {
        source.warnOfIgnoredEnd(nameOrFile, set);
    }

    /** The {@link #settings}, together with a seed and the environment. */
    public Overrides overrides(Optional<String> seed) {
        return expanded.overrides(settings(), seed);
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
            for (ParameterOptions.Setting parameter : parameters) {
                if (parameter.paths().contains(ExpandedOptions.pathOf(setting))) {
                    throw new UsageException(parameter.option() + " " + String.join(",", parameter.values()) + ": "
                            + problem.sentence());
                }
            }
            for (Expansion expansion : expansions) {
                if (expansion.values().stream().anyMatch(value -> setting.equals(expansion.path() + "=" + value))) {
                    throw new UsageException(expansion.given() + ": " + problem.sentence());
                }
            }
        }
        Scenario scenario = source.valid(nameOrFile, overrides, reading).orThrow();
        if (set.stream().anyMatch(each -> ExpandedOptions.pathOf(each).equals("faults"))) {
            FaultPlan.replaced(expanded.merged(List.of()), expanded.merged(set)).ifPresent(this::warn);
        }
        if (addsFaults()) {
            if (!varies()) {
                expanded.refuseCrashesBeforeStart(scenario);
                faults.forEach(
                        fault -> FaultPlan.afterLastRequest(scenario, fault).ifPresent(this::warn));
            }
            FaultPlan.redirected(scenario, scenario.faults().entries().size() - faults.size())
                    .ifPresent(this::warn);
        }
        return reading;
    }

    /** Warns of each added fault that begins or ends after the time at which an option stops the run. */
    public void warnOfFaultsAfter(Duration end) {
        faults.stream()
                .filter(fault -> FaultPlan.end(fault).compareTo(end) > 0)
                .forEach(fault -> warn("the run ends at " + FaultPlan.text(end) + ", before "
                        + (FaultPlan.begin(fault).compareTo(end) > 0 ? "" : "the end of ")
                        + fault.option().flag() + " " + fault.text()));
    }

    /** Warns if the time at which an option stops the run cuts off what the changed scenario has postponed. */
    public void warnOfPostponed(Duration end, Overrides overrides, Scenario scenario) {
        FaultPlan.postponedBeyond(end, source.merged(nameOrFile, overrides), scenario)
                .ifPresent(this::warn);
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

    /** The first {@code --loss} or {@code --latency}, with its value. */
    public Optional<String> optionOfNetwork() {
        return expansions.stream()
                .filter(each -> ExpandedOptions.contains("network", each.path()))
                .map(each -> each.given().toString())
                .findFirst();
    }

    /** Whether the run ends later because of the added faults. */
    public boolean isLengthened() {
        return expanded.isLengthened();
    }

    public boolean addsFaults() {
        return !faults.isEmpty();
    }

    /** The arguments that repeat the {@link #settings}, as the user wrote them. */
    public ImmutableList<String> arguments() {
        return expanded.arguments(expansions.stream()
                .filter(each -> !each.isVaried())
                .map(Expansion::given)
                .toList());
    }

    /** The arguments that repeat all changes, including those that a sweep varies. */
    public ImmutableList<String> argumentsOfSweep() {
        return Stream.concat(
                        expanded.arguments(Lists.transform(expansions, Expansion::given)).stream(),
                        parameters.stream()
                                .filter(ParameterOptions.Setting::isVaried)
                                .flatMap(each -> Stream.of(each.option(), String.join(",", each.values()))))
                .collect(ImmutableList.toImmutableList());
    }

    /** The settings for one value of a sweep. The grid names a parameter by its first group, and the other groups get the same value. */
    public List<String> inAllGroups(String setting) {
        String path = ExpandedOptions.pathOf(setting);
        return parameters.stream()
                .filter(each -> each.paths().get(0).equals(path))
                .findFirst()
                .map(each -> each.with(setting.substring(path.length() + 1)).toList())
                .orElse(List.of(setting));
    }

    /** Like {@link #arguments()}, for one run of many, which has further settings. */
    public ImmutableList<String> argumentsBefore(List<String> further) {
        // A further list of faults contains the added faults already, so short options would add them again.
        boolean needsLongForms = addsFaults()
                && further.stream().anyMatch(each -> ExpandedOptions.contains("faults", ExpandedOptions.pathOf(each)));
        return needsLongForms
                ? settings().stream().flatMap(each -> Stream.of("--set", each)).collect(ImmutableList.toImmutableList())
                : arguments();
    }

    /** The arguments for the settings of one run in a sweep. A value that a short option has varied gets that option again. */
    public ImmutableList<String> argumentsOf(List<String> further) {
        ImmutableList.Builder<String> words = ImmutableList.builder();
        for (String each : Iterables.concat(Lists.transform(further, this::inAllGroups))) {
            String path = ExpandedOptions.pathOf(each);
            words.addAll(
                    expansions.stream().anyMatch(expansion -> expansion.path().equals(path))
                            ? ShortOption.arguments(expanded.merged(List.of()), path, each.substring(path.length() + 1))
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
                if (ExpandedOptions.contains(path, expansion.path())) {
                    throw ExpandedOptions.contradiction(expansion, "--vary " + path);
                }
            }
            varied.keySet().removeIf(path -> ExpandedOptions.contains(path, expansion.path()));
            if (expansion.isVaried()) {
                varied.put(expansion.path(), expansion.values());
            }
        }
        for (ParameterOptions.Setting parameter : parameters) {
            if (!Collections.disjoint(parameter.paths(), ofVary.keySet())) {
                throw new UsageException(
                        parameter.option() + " contradicts --vary: both set the same parameter, so leave one out");
            }
            parameter.paths().forEach(varied::remove);
            if (parameter.isVaried()) {
                varied.put(parameter.paths().get(0), parameter.values());
            }
        }
        return ImmutableMap.copyOf(varied);
    }

    /** Whether a short option or a parameter has several values. */
    public boolean varies() {
        return expansions.stream().anyMatch(Expansion::isVaried)
                || parameters.stream().anyMatch(ParameterOptions.Setting::isVaried);
    }

    /** Says what each {@code --nodes} has changed, for a report that does not list its overrides. */
    public Answer resizedGroups() {
        return Answer.of(expansions.stream()
                .filter(each -> each.given().option() == ShortOption.NODES)
                .map(each -> "All runs have " + each.setting() + ".")
                .toArray(String[]::new));
    }
}
