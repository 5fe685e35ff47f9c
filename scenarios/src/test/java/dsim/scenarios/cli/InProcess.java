package dsim.scenarios.cli;

import dsim.scenarios.cli.console.Console;

/// Lets the tests of other packages call a command, without adding a method to the released class [Main].
public final class InProcess {

    private InProcess() {}

    public static int run(Console console, String... args) {
        return Main.run(console, args);
    }
}
