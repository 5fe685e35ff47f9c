package dsim.scenarios.cli;

import com.google.common.collect.ImmutableList;
import dsim.document.Command;
import dsim.document.Document;
import dsim.document.Section;
import dsim.reports.print.HtmlPrinter;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Interruption;
import dsim.scenarios.cli.console.StatusLine;
import dsim.scenarios.cli.option.LiveReport;
import dsim.scenarios.cli.option.ResultFile;
import dsim.scenarios.cli.option.ScenarioSource;
import dsim.scenarios.compile.Overrides;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.diagram.DrawnRun;
import dsim.scenarios.hunt.FailureReport;
import dsim.scenarios.hunt.Shrinker;
import dsim.scenarios.hunt.Shrinker.Failing;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shrinks the failure that a search has found and writes its files, with the options for both. */
final class FailureFiles {

    /** What a report says about the files, and the command that reproduces the failure. */
    record Written(ImmutableList<Section> sections, Command next) {}

    @Option(names = "--no-shrink", description = "Does not shrink the failing scenario.")
    private boolean noShrink;

    @Mixin
    private LiveReport live = new LiveReport();

    /** Checks the options before the search. */
    void check(Console console, ParseResult reading) {
        live.check(console, reading);
    }

    /** Writes {@code NAME.yaml}, {@code NAME.html} and, if there is a passing neighbour, {@code NAME-passes.yaml}. */
    Written write(Console console, Failing first, String name, Interruption interruption) {
        Failing smallest = noShrink ? first : shrink(console, first, interruption);
        ResultFile.at(console, Path.of(name + ".yaml")).write(smallest.draft().text());
        Optional<String> neighbour = noShrink ? Optional.empty() : neighbour(console, smallest, name + "-passes.yaml");
        writePage(console, name);
        return new Written(
                FailureReport.sections(smallest, name + ".yaml", neighbour),
                console.call().with("run", name + ".yaml", "--narrate"));
    }

    private Failing shrink(Console console, Failing first, Interruption interruption) {
        try (StatusLine line = new StatusLine(console, Duration.ofMillis(250))) {
            return Shrinker.shrink(first, interruption, interruption::isWanted, size -> {
                if (console.isWatched() && line.isDue()) {
                    line.show("shrinking seed " + first.result().scenario().seed() + ": " + size);
                }
            });
        }
    }

    private static Optional<String> neighbour(Console console, Failing smallest, String file) {
        Optional<ScenarioDraft> neighbour = Shrinker.passingNeighbour(smallest);
        neighbour.ifPresent(passing -> ResultFile.at(console, Path.of(file)).write(passing.text()));
        return neighbour.map(passing -> file);
    }

    /** Writes the HTML report of the scenario that has been written. */
    private void writePage(Console console, String name) {
        ParseResult reading = new ScenarioSource(console).read(name + ".yaml", Overrides.none());
        Document page = DrawnRun.of(reading.orThrow())
                .report()
                .next(console.call().with("run", name + ".yaml"))
                .document();
        ResultFile.at(console, Path.of(name + ".html")).write(HtmlPrinter.print(page, live.program(console, reading)));
    }
}
