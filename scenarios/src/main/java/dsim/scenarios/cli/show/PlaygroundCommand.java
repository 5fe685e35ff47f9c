package dsim.scenarios.cli.show;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import dsim.algorithm.AlgorithmDefinition;
import dsim.document.Document;
import dsim.reports.print.HtmlPrinter;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.option.PlaygroundOption;
import dsim.scenarios.cli.output.ResultFile;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.registry.Labs;
import dsim.scenarios.show.diagram.DrawnRun;
import dsim.scenarios.show.playground.PlaygroundPage;
import dsim.scenarios.workspace.UsageException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/// `playground`: writes all shipped scenarios into a page that runs them.
@Command(
        name = "playground",
        description = {
            "Writes a page that runs the shipped scenarios in a browser.",
            "The page lets you change them, and needs no Java."
        },
        mixinStandardHelpOptions = true)
public final class PlaygroundCommand implements Callable<Integer> {

    /// A visitor's first click crashes the leader, so the page opens with an election that recovers.
    private static final String FIRST = "gcd-birthday-election";

    private final Console console;

    @Option(names = "--html", paramLabel = "FILE", required = true, description = "The HTML file to write.")
    private Path html = Path.of("");

    public PlaygroundCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        ResultFile file = ResultFile.at(console, html);
        PlaygroundPage page = PlaygroundOption.largest(console);
        ScenarioReader reader = new ScenarioReader(console.algorithms());
        Map<String, ParseResult> scenarios = new LinkedHashMap<>();
        for (String name : console.algorithms().scenarios().names()) {
            ParseResult scenario =
                    reader.read(name + ".yaml", console.algorithms().scenarios(), Overrides.none());
            if (page.algorithms()
                    .containsAll(scenario.orThrow().algorithms().stream()
                            .map(AlgorithmDefinition::name)
                            .toList())) {
                scenarios.put(name, scenario);
            }
        }
        if (scenarios.isEmpty()) {
            throw new UsageException(
                    "there are no scenarios with the algorithms " + String.join(", ", page.algorithms()));
        }
        Map.Entry<String, ParseResult> first = scenarios.entrySet().stream()
                .filter(scenario -> scenario.getKey().equals(FIRST))
                .findFirst()
                .orElseGet(() -> scenarios.entrySet().iterator().next());
        ImmutableMap.Builder<String, String> texts = ImmutableMap.builder();
        texts.put(first.getKey(), PlaygroundOption.text(first.getValue()));
        scenarios.forEach((name, scenario) -> texts.put(name, PlaygroundOption.text(scenario)));
        Document report = DrawnRun.of(first.getValue().orThrow())
                .report(console.call().with("run", first.getKey()))
                .document();
        file.write(HtmlPrinter.print(report, page.program(texts.buildKeepingLast(), menu(scenarios))));
        return ExitCode.OK;
    }

    /// The labs come first, and the other scenarios follow below their algorithms.
    private static Map<String, Map<String, String>> menu(Map<String, ParseResult> scenarios) {
        Map<String, String> labs = new LinkedHashMap<>();
        Labs.ALL.forEach(lab -> labs.putAll(Maps.filterKeys(lab.menu(), scenarios::containsKey)));
        Map<String, Map<String, String>> menu = new LinkedHashMap<>();
        if (!labs.isEmpty()) {
            menu.put("The labs", labs);
        }
        Maps.filterKeys(scenarios, name -> !labs.containsKey(name))
                .forEach(
                        (name, scenario) -> menu.computeIfAbsent(family(scenario.orThrow()), _ -> new LinkedHashMap<>())
                                .put(name, name));
        return menu;
    }

    /// A scenario's name begins with its algorithm, or with a word for several related algorithms, such as `gossip`.
    private static String family(Scenario scenario) {
        return scenario.algorithms().stream()
                .map(AlgorithmDefinition::name)
                .filter(scenario.name()::startsWith)
                .min(Comparator.naturalOrder())
                .orElse(scenario.name().replaceFirst("-.*", ""));
    }
}
