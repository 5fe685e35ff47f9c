package dsim.scenarios.workspace;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import dsim.document.Command;
import dsim.document.Document;

/// The way in which the program was started, used to print commands that the user can copy.
///
/// @param program the words before the arguments
/// @param isMaven whether Maven runs the program; it takes all arguments as one word
/// @param options the options before each command
public record Invocation(ImmutableList<String> program, boolean isMaven, ImmutableList<String> options) {

    /// The invocation of an installed program.
    public static Invocation byName() {
        return new Invocation(ImmutableList.of("dsim"), false, ImmutableList.of());
    }

    /// The command line for some arguments.
    public Command with(String... arguments) {
        return with(ImmutableList.copyOf(arguments));
    }

    /// The command line for some arguments.
    public Command with(Iterable<String> arguments) {
        ImmutableList<String> all = ImmutableList.copyOf(Iterables.concat(options, arguments));
        ImmutableList<String> passed = isMaven ? ImmutableList.of("-Dexec.args=" + new Command(all)) : all;
        return new Command(ImmutableList.copyOf(Iterables.concat(program, passed)));
    }

    /// An algorithm suggests commands that begin with `dsim`. Replaces that word by the way in which the user starts
    /// dsim.
    public Document inSuggestionsOf(Document report) {
        return report.withNext(report.next().stream()
                .map(command -> command.words().indexOf("dsim") == 0
                        ? with(command.words().subList(1, command.words().size()))
                        : command)
                .toList());
    }
}
