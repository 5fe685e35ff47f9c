package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableSet;
import dsim.document.Document;
import dsim.document.SpaceTime;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.console.Narration;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.replay.FailureAdvice;
import dsim.scenarios.run.RunResult;
import dsim.scenarios.show.diagram.Opening;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;

/// The options that tell a run in sentences.
public final class NarrationOptions {

    @Option(names = "--narrate", description = "Describes the run in sentences.")
    private boolean narrates;

    @Option(
            names = "--node",
            paramLabel = "NODE",
            split = ",",
            description = "Describes what these nodes or groups send, receive and decide.")
    private List<String> nodes = new ArrayList<>();

    public boolean isAsked() {
        return narrates || !nodes.isEmpty();
    }

    /// Whether `--narrate` itself is given.
    public boolean narrates() {
        return narrates;
    }

    /// The option that asks for the narration, for error messages.
    public String name() {
        return narrates ? "--narrate" : "--node";
    }

    /// The nodes to follow; empty without `--node`.
    ///
    /// @throws UsageException if the scenario lacks one of them
    public ImmutableSet<String> nodes(Scenario scenario) {
        return OptionValues.nodes("--node", nodes, scenario);
    }

    /// Selects what the narration of a simulated run tells: the followed nodes, all details, or an exercise's working.
    public Narration focus(Narration narration, Scenario scenario, Console console) {
        return nodes.isEmpty() && !console.screen().areDetailsAsked()
                ? narration.withWorking()
                : narration.following(nodes(scenario));
    }

    /// Lets the player select the first node that is followed.
    public SpaceTime selectIn(SpaceTime diagram, Scenario scenario) {
        return nodes(scenario).stream()
                .findFirst()
                .map(node -> Opening.withNode(diagram, node))
                .orElse(diagram);
    }

    /// The report below the narration. The story of a node is the short answer itself, so only the verdict follows it.
    public Document below(Console console, Document report, RunResult result) {
        return !nodes.isEmpty() && console.screen().isBrief() ? FailureAdvice.verdictOf(report, result) : report;
    }
}
