package dsim.scenarios.cli.help;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import dsim.algorithms.lab.Lab;
import dsim.reports.print.JsonPrinter;
import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.help.HelpIndex.Sort;
import dsim.scenarios.cli.help.HelpIndex.Word;
import dsim.scenarios.cli.option.UsageErrorHandler;
import dsim.scenarios.compile.ScenarioHeading;
import dsim.scenarios.registry.AlgorithmRegistry;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.registry.ShippedScenarios;
import dsim.scenarios.request.Resolver;
import dsim.scenarios.workspace.UsageException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/// `list`: lists scenarios, algorithms and the other names that scenarios can use.
@Command(
        name = "list",
        description = {
            "Lists scenarios, algorithms, faults, checks or metrics.",
            "It also lists the parameters of an algorithm."
        },
        mixinStandardHelpOptions = true)
public final class ListCommand implements Callable<Integer> {

    private static final int LINES_MAX = 22;

    /// The room for the name of a scenario, and for the ragged ends of the lines beside it.
    private static final int NAME_WIDTH = 38;

    private static final String SCENARIOS = "scenarios";
    private static final String PARAMETERS = "parameters";

    private static final ImmutableMap<String, Sort> SORTS = ImmutableMap.of(
            "algorithms",
            Sort.ALGORITHM,
            "faults",
            Sort.FAULT,
            "checks",
            Sort.CHECK,
            "metrics",
            Sort.METRIC,
            PARAMETERS,
            Sort.PARAMETER);

    private final Console console;

    @Parameters(
            index = "0",
            paramLabel = "WHAT",
            arity = "0..1",
            defaultValue = SCENARIOS,
            description = "scenarios (default), labs, a group such as bully, algorithms, faults, checks, metrics or"
                    + " parameters.")
    private String what = SCENARIOS;

    @Parameters(
            index = "1",
            paramLabel = "ALGORITHM",
            arity = "0..1",
            description = "The algorithm whose parameters to list.")
    private Optional<String> algorithm = Optional.empty();

    @Option(names = "--json", description = "Prints one JSON object and nothing else.")
    private boolean json;

    public ListCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        Sort sort = SORTS.get(what);
        if (sort == null && algorithm.isEmpty() && !about(what).isEmpty()) {
            printScenarios(about(what));
        } else if (what.equals("labs") && algorithm.isEmpty()) {
            printLabs();
        } else if (sort == null && !what.equals(SCENARIOS)) {
            throw new UsageException("unknown list '" + what + "'"
                    + UsageErrorHandler.meant(
                            what,
                            ImmutableList.<String>builder()
                                    .add(SCENARIOS, "labs")
                                    .addAll(SORTS.keySet())
                                    .addAll(groups().keySet())
                                    .build()));
        } else if (algorithm.isPresent() && sort != Sort.PARAMETER) {
            throw new UsageException("'" + algorithm.get() + "' is an unexpected argument");
        } else if (sort == null && isBrief()) {
            printOverview();
        } else if (sort == null) {
            printScenarios(allScenarios());
        } else {
            ImmutableList<Word> words = sort == Sort.PARAMETER ? parameters() : index().words(sort);
            if (isBrief()
                    && PlainText.columns(
                                            Lists.transform(words, ListCommand::row),
                                            console.screen().width())
                                    .size()
                            > LINES_MAX) {
                printNames(words);
                return ExitCode.OK;
            }
            print(
                    words.stream().map(ListCommand::row).toList(),
                    words.stream().map(ListCommand::object).toList());
        }
        return ExitCode.OK;
    }

    private HelpIndex index() {
        return new HelpIndex(console.algorithms());
    }

    private void print(List<ImmutableList<String>> rows, List<ImmutableMap<String, Object>> objects) {
        if (json) {
            console.out()
                    .print(JsonPrinter.print(ImmutableMap.of(SORTS.containsKey(what) ? what : SCENARIOS, objects)));
        } else {
            PlainText.columns(rows, console.screen().width()).forEach(console.out()::println);
        }
    }

    private boolean isBrief() {
        return !json && console.screen().isBrief();
    }

    /// The names of the scenarios by their first word, or by the two that name an algorithm such as chang-roberts.
    private ImmutableListMultimap<String, String> groups() {
        return Multimaps.index(
                console.algorithms().scenarios().names(),
                name -> Stream.of("chang-roberts", "file-transfer")
                        .filter(group -> name.startsWith(group + "-"))
                        .findFirst()
                        .orElse(name.replaceFirst("-.*", "")));
    }

    /// The labs and exercises that a word may mean, and the scenarios whose names begin with the word.
    private List<String> about(String word) {
        List<String> names = console.algorithms().scenarios().names();
        return Stream.concat(
                        Labs.scenariosAbout(word).stream().filter(names::contains),
                        names.stream().filter(name -> (name + "-").startsWith(word + "-")))
                .distinct()
                .toList();
    }

    private List<Lab> labs() {
        return Labs.ALL.stream()
                .filter(lab -> console.algorithms().scenarios().has(lab.scenario()))
                .toList();
    }

    /// All scenarios. For people, those of the labs come first.
    private ImmutableSet<String> allScenarios() {
        return ImmutableSet.<String>builder()
                .addAll(json ? List.of() : Lists.transform(labs(), Lab::scenario))
                .addAll(console.algorithms().scenarios().names())
                .build();
    }

    /// The short form uses the labs' short names, which leave room for the whole questions.
    private void printLabs() {
        if (!isBrief()) {
            printScenarios(Lists.transform(labs(), Lab::scenario));
            return;
        }
        ShippedScenarios files = console.algorithms().scenarios();
        print(
                Lists.transform(
                        labs(),
                        lab -> ImmutableList.of(
                                lab.name(),
                                lab.title() + ": "
                                        + ScenarioHeading.of(lab.scenario() + ".yaml", files)
                                                .question())),
                List.of());
    }

    private void printOverview() {
        int width = console.screen().width();
        PlainText text = new PlainText(width);
        text.line("The labs and their scenarios");
        PlainText.columns(Lists.transform(labs(), lab -> ImmutableList.of("  " + lab.title(), lab.scenario())), width)
                .forEach(text::line);
        text.gap().line("All " + allScenarios().size() + " scenarios, in groups");
        PlainText.wrapped(String.join(", ", groups().keySet()), width - 2).forEach(line -> text.line("  " + line));
        text.gap()
                .rows(
                        "start",
                        List.of(console.call()
                                .with("run", "bully-leader-crash", "--html", "run.html")
                                .toString()))
                .rows("a group", List.of(console.call().with("list", "bully").toString()))
                .paragraph("more", "--details, or list " + String.join(", ", SORTS.keySet()));
        console.out().print(text);
    }

    /// Prints only the names, where their descriptions would not fit a screen.
    private void printNames(List<Word> words) {
        PlainText text = new PlainText(console.screen().width());
        String names = words.stream().map(Word::name).distinct().collect(Collectors.joining(", "));
        PlainText.wrapped(names, console.screen().width()).forEach(text::line);
        text.gap()
                .rows(
                        "next",
                        List.of(console.call()
                                .with("explain", words.getFirst().name())
                                .toString()))
                .paragraph("more", "--details");
        console.out().print(text);
    }

    private void printScenarios(Collection<String> names) {
        ShippedScenarios files = console.algorithms().scenarios();
        // dsim's own scenarios are known to be valid, so only the others are compiled.
        files.namesOfUsers().stream()
                .filter(names::contains)
                .forEach(name ->
                        Resolver.forReading(console).scenario(name).unchanged().valid());
        List<ScenarioHeading> scenarios = names.stream()
                .map(name -> ScenarioHeading.of(name + ".yaml", files))
                .toList();
        print(
                scenarios.stream()
                        .map(scenario -> ImmutableList.of(scenario.name(), question(scenario, names.size())))
                        .toList(),
                scenarios.stream()
                        .map(scenario -> ImmutableMap.<String, Object>of(
                                "name", scenario.name(),
                                "question", scenario.question(),
                                "expected", scenario.expected()))
                        .toList());
    }

    /// The question of a scenario. The short form cuts it, so that all scenarios fit on one screen.
    private String question(ScenarioHeading scenario, int scenarios) {
        int room = Math.max(1, LINES_MAX / scenarios) * (console.screen().width() - NAME_WIDTH);
        String question = Labs.withScenario(scenario.name())
                        .map(lab -> "Lab \"" + lab.title() + "\": ")
                        .orElse("")
                + scenario.question();
        return isBrief() && question.length() > room
                ? question.substring(0, question.lastIndexOf(' ', room - 2) + 1) + "…"
                : question;
    }

    private ImmutableList<Word> parameters() {
        String name = algorithm.orElseThrow(() -> console.refusal(
                "the parameters of which algorithm? For example:", List.of("list", "parameters", "bully")));
        if (!console.algorithms().names().contains(name)) {
            throw new UsageException("unknown algorithm '" + name + "'. "
                    + AlgorithmRegistry.hint(name, console.algorithms().names()));
        }
        return index().words(Sort.PARAMETER, name);
    }

    private static ImmutableList<String> row(Word word) {
        boolean isOwned = !word.algorithms().isEmpty() && word.sort() != Sort.PARAMETER;
        return ImmutableList.of(
                word.name(), word.doc() + (isOwned ? " (" + String.join(", ", word.algorithms()) + ")" : ""));
    }

    private static ImmutableMap<String, Object> object(Word word) {
        return ImmutableMap.of(
                "name", word.name(), "doc", word.doc(), "algorithms", word.algorithms(), "example", word.example());
    }
}
