package dsim.scenarios.cli;

import dsim.scenarios.cli.console.Console;
import dsim.scenarios.cli.option.Subcommands;
import picocli.AutoComplete;
import picocli.CommandLine.Command;

/// `completion`: prints the completion script for a shell.
@Command(
        name = "completion",
        description = {
            "Prints a script that completes commands in bash and zsh.",
            "Load it with: source <(dsim completion)"
        },
        mixinStandardHelpOptions = true)
record CompletionCommand(Console console) implements Runnable {

    @Override
    public void run() {
        console.out().print(AutoComplete.bash("dsim", Main.commandLine(console, Subcommands.ALL)));
    }
}
