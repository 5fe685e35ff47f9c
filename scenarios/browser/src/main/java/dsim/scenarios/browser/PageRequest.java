package dsim.scenarios.browser;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import dsim.document.Command;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.Edit.Given;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.Consent;
import dsim.scenarios.request.CoordinatorCrash;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.RequestReader;
import dsim.scenarios.request.RunSource;
import dsim.scenarios.request.editing.ScenarioOptions;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.schema.Quantity;
import dsim.scenarios.workspace.UsageException;
import dsim.scenarios.workspace.Workspace;
import dsim.scenarios.yaml.ResourceLoader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The run that the reader of a page asks for. The fields of the page are options, and go through the code of the
/// command line. The changed faults come last, because the reader has changed them in the resulting run.
final class PageRequest {

    private static final String COUNT = "nodes\\.(.*)\\.count";

    private final Workspace workspace;

    /// The scenario with the reader's seed.
    private final Request base;

    /// Whether the text exists only in the page. The saved file will contain all changes.
    private final boolean mustBeSaved;

    private final List<LabField> fields;
    private final List<Given> options = new ArrayList<>();
    private final List<Given> inputs = new ArrayList<>();
    private final List<Edit> faultEdits = new ArrayList<>();

    /// The options, the seed and the changed faults, in the order in which the reader has given them.
    private final List<Given> typed = new ArrayList<>();

    private final Request request;

    /// Applies the reader's changes. [PageSimulator#run] describes the parameters.
    ///
    /// @throws UsageException if a change is invalid
    PageRequest(
            Workspace workspace,
            ScenarioReader compiler,
            String name,
            String yaml,
            ImmutableMap<String, String> settings,
            String source) {
        this.workspace = workspace;
        this.mustBeSaved = source.isEmpty();
        this.base = new Request(
                        new RequestReader(workspace, compiler),
                        source(name, yaml, source),
                        Overrides.none(),
                        Optional.empty())
                .withSeed(Optional.ofNullable(settings.get("seed")));
        this.fields = LabField.of(name, new ScenarioOptions(workspace, base));
        boolean hasInputs = settings.keySet().stream().anyMatch(key -> key.startsWith("--"));
        settings.forEach((key, value) -> typed.addAll(read(key, value, hasInputs)));
        workspace.inputs().given(words(typed));
        this.request = with(base, options).with(faultEdits);
        ScenarioOptions known = new ScenarioOptions(workspace, request);
        inputs.forEach(use -> known.noteOnValue(use).ifPresent(workspace::report));
    }

    /// The text in a page has no name, but a lab is recognized by its name.
    private static RunSource source(String name, String yaml, String argument) {
        String file = name + ".yaml";
        if (argument.equals(name)) {
            return new RunSource.Shipped(name, file, only(file, yaml + "\nscenario: " + name), ResourceLoader.empty());
        }
        return new RunSource.Pipe(argument.isEmpty() ? file : argument, file, only(file, yaml));
    }

    private static ResourceLoader only(String file, String yaml) {
        return ResourceLoader.only(file, yaml.getBytes(StandardCharsets.UTF_8));
    }

    /// Notes one setting, and returns the options that a user would type for it.
    private List<Given> read(String key, String value, boolean hasInputs) {
        List<Given> uses = new ArrayList<>();
        if (key.equals("seed")) {
            uses.add(new Given("--seed", value));
        } else if (key.startsWith("--")) {
            uses.addAll(field(key).uses(value, workspace));
            inputs.addAll(uses);
            options.addAll(uses);
        } else if (key.equals(ShortOption.LOSS.path(""))) {
            uses.add(new Given(ShortOption.LOSS.flag(), value));
            options.addAll(uses);
        } else if (key.matches(COUNT)) {
            uses.add(ShortOption.resizing(base.tree(), key.replaceFirst(COUNT, "$1"), value));
            options.addAll(uses);
        } else {
            // The inputs may change the faults, so a further --crash could have another meaning beside them.
            String setting = key + "=" + value;
            List<String> words =
                    hasInputs ? List.of(Edit.SET, setting) : ShortOption.arguments(base.tree(), key, value);
            Lists.partition(words, 2).forEach(pair -> uses.add(new Given(pair.get(0), pair.get(1))));
            uses.forEach(use -> faultEdits.add(new Edit(Edit.Author.USER, use, setting)));
        }
        return uses;
    }

    private LabField field(String option) {
        return fields.stream()
                .filter(field -> field.input().option().equals(option))
                .findFirst()
                .orElseThrow(() -> new UsageException("this scenario has no input " + option));
    }

    private Request with(Request unchanged, List<Given> given) {
        return new ScenarioOptions(workspace, unchanged).grid(given, _ -> false).single(workspace);
    }

    Request request() {
        return request;
    }

    List<LabField> fields() {
        return fields;
    }

    /// Compiles the scenario, and reports its warnings. Throws a `UsageException` if it is invalid.
    ParseResult valid() {
        if (faultEdits.isEmpty()) {
            return request.valid();
        }
        ParseResult reading = request.read();
        request.reader().report(reading);
        return reading;
    }

    /// The scenario to compare the run with: the reader's exercise, or the original. Empty if there is no difference.
    Optional<Scenario> unchanged() {
        List<Given> ofExercise = new ArrayList<>(inputs.isEmpty() ? List.of() : options);
        ofExercise.removeIf(given -> given.option().equals(ShortOption.LOSS.flag()));
        return ofExercise.equals(options) && faultEdits.isEmpty()
                ? Optional.empty()
                : with(base.silent(), ofExercise).read().scenario();
    }

    /// The command that repeats the run, with the options as a user would type them.
    Command command(RunResult result) {
        if (mustBeSaved) {
            return workspace.call().with("run", base.name());
        }
        List<Given> given = new ArrayList<>();
        if (faultEdits.isEmpty() || meansTheSameAsTyped()) {
            given.addAll(typed);
            // --crash and --partition would lengthen the run, but a click before its end does not.
            if (!shortFaults().isEmpty() && result.scenario().stop().at().isPresent()) {
                given.add(new Given("--until", Quantity.DURATION.text(result.virtualNanos())));
            }
        } else {
            request.seed().ifPresent(seed -> given.add(new Given("--seed", seed)));
            request.edits().forEach(edit -> given.add(new Given(Edit.SET, edit.toString())));
        }
        return workspace.call().with(words(given));
    }

    /// The command for the report, which is the same as in the report of `dsim run`.
    Command reproduction(RunResult result) {
        return mustBeSaved || !faultEdits.isEmpty()
                ? command(result)
                : workspace.call().with(request.command(new Consent(false)));
    }

    /// Whether the typed options give the same run. A command line applies `--set` before the inputs, and fits a lab's
    /// own crash and starter to a `--crash`.
    private boolean meansTheSameAsTyped() {
        List<Edit> sets =
                faultEdits.stream().filter(edit -> edit.fault().isEmpty()).toList();
        try {
            Request asTyped =
                    with(base.silent().with(sets), ImmutableList.copyOf(Iterables.concat(options, shortFaults())));
            if (shortFaults().isEmpty()) {
                return asTyped.read().definition().equals(request.read().definition());
            }
            return asTyped.edits().stream()
                    .noneMatch(edit -> edit.isWithin("workload") || CoordinatorCrash.removesLabsCrash(edit));
        } catch (UsageException _) {
            return false;
        }
    }

    private List<Given> shortFaults() {
        return faultEdits.stream()
                .filter(edit -> edit.fault().isPresent())
                .map(Edit::given)
                .toList();
    }

    private ImmutableList<String> words(List<Given> given) {
        ImmutableList.Builder<String> words = ImmutableList.<String>builder().add("run", base.name());
        given.forEach(each -> words.addAll(each.words()));
        return words.build();
    }
}
