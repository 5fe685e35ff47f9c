package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableSet;
import dsim.algorithm.AlgorithmDefinition;
import dsim.reports.print.PageProgram;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Changes;
import dsim.scenarios.compile.ParseResult;
import dsim.scenarios.compile.ScenarioDraft;
import dsim.scenarios.compile.nodes.NodeGroups;
import dsim.scenarios.show.playground.PlaygroundPage;
import dsim.scenarios.workspace.UsageException;
import picocli.CommandLine.Option;

/// The option for HTML reports that can run their scenario again.
public final class PlaygroundOption {

    @Option(
            names = "--live",
            description =
                    "Puts the simulator into the HTML report, so that its reader can change the run in a browser.")
    private boolean isLive;

    public boolean isAsked() {
        return isLive;
    }

    /// The program of the report; none if the option is not given.
    ///
    /// @param changes the changes of the scenario. Runs in the browser must not bring back an outdated question
    /// @throws UsageException if this build has no simulator for browsers, or none with the algorithms of the scenario
    public PageProgram program(Console console, ParseResult scenario, Changes changes) {
        if (!isLive) {
            return PageProgram.NONE;
        }
        ScenarioDraft draft =
                changes.withoutOutdatedProse(scenario.draft().orElseThrow().with("scenario", ""));
        return page(console, scenario)
                .program(ImmutableMap.of(scenario.orThrow().name(), draft.text()), ImmutableMap.of());
    }

    /// Checks that a program for a scenario can be made, if the option is given.
    ///
    /// @throws UsageException as [#program]
    public void check(Console console, ParseResult scenario) {
        if (isLive) {
            page(console, scenario);
        }
    }

    private static PlaygroundPage page(Console console, ParseResult scenario) {
        if (scenario.orThrow().hasPrograms()) {
            throw new UsageException("programs cannot run in a browser: remove --live");
        } else if (NodeGroups.areIn(scenario.orThrow())) {
            throw new UsageException(
                    "a browser cannot compile a Java file: remove --live. The page still plays the run");
        }
        ImmutableSet<String> algorithms = scenario.orThrow().algorithms().stream()
                .map(AlgorithmDefinition::name)
                .collect(ImmutableSet.toImmutableSet());
        return PlaygroundPage.with(console.algorithms(), algorithms)
                .orElseThrow(
                        () -> new UsageException("no simulator for browsers has " + String.join(" and ", algorithms)
                                + "; the largest has "
                                + String.join(", ", largest(console).algorithms())
                                + ": see the README of the project that 'dsim new algorithm' creates"));
    }

    /// The text that the page shows: compact, and valid in a file with any name.
    public static String text(ParseResult scenario) {
        return scenario.draft().orElseThrow().with("scenario", "").text();
    }

    /// The page for most algorithms.
    ///
    /// @throws UsageException if this build has no simulator for browsers
    public static PlaygroundPage largest(Console console) {
        return PlaygroundPage.largest(console.algorithms())
                .orElseThrow(() -> new UsageException(
                        "this build has no simulator for browsers: build it with 'mvn -q -DskipTests -Pdist package'"));
    }
}
