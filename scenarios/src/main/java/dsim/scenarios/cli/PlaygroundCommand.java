package dsim.scenarios.cli;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Multimaps;
import dsim.algorithm.Algorithm;
import dsim.document.Document;
import dsim.reports.print.HtmlPrinter;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.ExitCode;
import dsim.scenarios.cli.console.UsageException;
import dsim.scenarios.cli.option.LiveReport;
import dsim.scenarios.cli.option.ResultFile;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioReader;
import dsim.scenarios.diagram.DrawnRun;
import dsim.scenarios.playground.LivePage;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code playground}: writes all shipped scenarios into a page that runs them. */
@Command(
        name = "playground",
        description = {
            "Writes a page that runs the shipped scenarios in a browser.",
            "The page lets you change them, and needs no Java."
        },
        mixinStandardHelpOptions = true)
final class PlaygroundCommand implements Callable<Integer> {

    /** The scenarios of the manual's page "The labs", in its order. */
    private static final ImmutableList<String> LABS = ImmutableList.of(
            "uppercase-datagram-lost",
            "gcd-greetings",
            "gcd-birthday-election",
            "arbitrage-bellman-ford",
            "chord-lab",
            "bitcoin-lab",
            "gossip-lab",
            "cristian-lab",
            "berkeley-lab",
            "ring-process-five-starts",
            "torrent-server-against-peers");

    private static final String FIRST = "ring-process-five-starts";

    private final Console console;

    @Option(names = "--html", paramLabel = "FILE", required = true, description = "The HTML file to write.")
    private Path html = Path.of("");

    PlaygroundCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        ResultFile file = ResultFile.at(console, html);
        LivePage page = LiveReport.largest(console);
        ScenarioReader reader = new ScenarioReader(console.algorithms());
        Map<String, ParseResult> scenarios = new LinkedHashMap<>();
        for (String name : console.algorithms().scenarios().names()) {
            ParseResult scenario =
                    reader.read(name + ".yaml", console.algorithms().scenarios(), Overrides.none());
            if (page.algorithms()
                    .containsAll(scenario.orThrow().algorithms().stream()
                            .map(Algorithm::name)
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
        texts.put(first.getKey(), LiveReport.text(first.getValue()));
        scenarios.forEach((name, scenario) -> texts.put(name, LiveReport.text(scenario)));
        Document report = DrawnRun.of(first.getValue().orThrow())
                .report()
                .next(console.call().with("run", first.getKey()))
                .document();
        file.write(HtmlPrinter.print(report, page.program(texts.buildKeepingLast(), menu(scenarios.keySet()))));
        return ExitCode.OK;
    }

    /** The labs come first. The name of every other scenario begins with its algorithm. */
    private static ImmutableListMultimap<String, String> menu(Set<String> names) {
        ImmutableListMultimap.Builder<String, String> menu = ImmutableListMultimap.builder();
        LABS.stream().filter(names::contains).forEach(lab -> menu.put("The labs", lab));
        Multimaps.index(
                        names.stream().filter(name -> !LABS.contains(name)).toList(),
                        name -> name.replaceFirst("-.*", ""))
                .asMap()
                .values()
                .forEach(family -> menu.putAll(heading(family), family));
        return menu.build();
    }

    /** The words that begin all these names, such as {@code chang-roberts}. */
    private static String heading(Collection<String> names) {
        return names.stream().reduce(Strings::commonPrefix).orElseThrow().replaceFirst("-[^-]*$", "");
    }
}
