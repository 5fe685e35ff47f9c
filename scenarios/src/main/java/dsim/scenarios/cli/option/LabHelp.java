package dsim.scenarios.cli.option;

import dsim.reports.print.PlainText;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.registry.Experiment;
import dsim.scenarios.registry.Lab;
import dsim.scenarios.request.Resolver;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Shows what a user can try with a lab. */
public final class LabHelp {

    private LabHelp() {}

    /** Adds each question of a lab, with its command on one line so that it can be pasted. */
    public static PlainText addExperiments(PlainText page, Console console, Lab lab) {
        page.line("Experiments for the lab \"" + lab.title() + "\":");
        for (Experiment experiment : Experiment.of(lab)) {
            PlainText.folded("  " + experiment.question(), 2, console.screen().width())
                    .forEach(page::line);
            page.line("    " + console.call().with(experiment.command(lab)));
        }
        return page;
    }

    /** If the executed command was {@code run LAB --help}, prints the lab's parameters and experiments below the help. */
    public static void completeHelp(Console console, CommandLine root) {
        CommandLine run = root.getSubcommands().get("run");
        if (run == null || !run.isUsageHelpRequested()) {
            return;
        }
        labOf(console, run.getCommandSpec()).ifPresent(lab -> {
            PlainText page = new PlainText(console.screen().width());
            OptionSuggester.of(console, run.getCommandSpec())
                    .ifPresent(options -> page.paragraph("this lab", String.join(", ", options.parameters())));
            console.out().print(addExperiments(page.gap(), console, lab));
        });
    }

    /** The lab that a parsed {@code run} command names; empty for other commands and scenarios. */
    static Optional<Lab> labOf(Console console, CommandSpec command) {
        if (!command.qualifiedName().equals("dsim run")) {
            return Optional.empty();
        }
        return command.positionalParameters().get(0).originalStringValues().stream()
                .findFirst()
                .flatMap(name -> Lab.withNameOrScenario(name)
                        .filter(lab -> Resolver.kindOf(console, name) == Resolver.Kind.SHIPPED));
    }
}
