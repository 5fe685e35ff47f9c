package dsim.scenarios.cli.option;

import dsim.scenarios.cli.console.Screen;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionStrategy;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/// The options that every command has for the form of its text. A command that an algorithm declares may have an option
/// of its own with one of these names; that option is left to it.
public record ScreenOptions(Screen screen, IExecutionStrategy execution) implements IExecutionStrategy {

    private static final String DETAILS = "--details";
    private static final String BRIEF = "--brief";
    private static final String COLOR = "--color";

    /// Marks the options of this class.
    private static final String KEY = "screen";

    /// Adds the options to all commands below one. They are applied to the screen before a command runs.
    public static void addTo(CommandLine line, Screen screen, IExecutionStrategy execution) {
        line.getSubcommands().values().forEach(ScreenOptions::addTo);
        line.setExecutionStrategy(new ScreenOptions(screen, execution));
    }

    private static void addTo(CommandLine command) {
        command.getSubcommands().values().forEach(ScreenOptions::addTo);
        CommandSpec spec = command.getCommandSpec();
        boolean hasReport = spec.findOption("--json") != null;
        for (OptionSpec.Builder option : List.of(
                OptionSpec.builder(DETAILS).description("Prints the whole report (default in a pipe)."),
                OptionSpec.builder(BRIEF).description("Prints only the answer (default on a terminal)."),
                OptionSpec.builder(COLOR)
                        .type(String.class)
                        .paramLabel("WHEN")
                        .description("Colours the verdict: auto (default), always or never."))) {
            if (spec.findOption(option.names()[0]) == null) {
                spec.addOption(option.descriptionKey(KEY).hidden(!hasReport).build());
            }
        }
    }

    @Override
    public int execute(ParseResult parsed) {
        for (ParseResult command = parsed; command != null; command = command.subcommand()) {
            for (OptionSpec option : command.matchedOptions()) {
                if (KEY.equals(option.descriptionKey())) {
                    apply(option, command.commandSpec().commandLine());
                }
            }
        }
        return execution.execute(parsed);
    }

    private void apply(OptionSpec option, CommandLine command) {
        if (!option.longestName().equals(COLOR)) {
            screen.brief(option.longestName().equals(BRIEF));
            return;
        }
        String when = option.getValue();
        screen.colour(
                switch (when) {
                    case "auto" -> Screen.Colour.AUTO;
                    case "always" -> Screen.Colour.ALWAYS;
                    case "never" -> Screen.Colour.NEVER;
                    default ->
                        throw new ParameterException(command, COLOR + " " + when + ": expected auto, always or never");
                });
    }
}
