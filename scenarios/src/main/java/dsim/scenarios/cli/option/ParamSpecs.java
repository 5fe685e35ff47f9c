package dsim.scenarios.cli.option;

import com.google.common.base.Ascii;
import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.request.editing.ParamOption;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/// Declares [parameters][ParamOption] to the parser of the command line.
public final class ParamSpecs {

    private ParamSpecs() {}

    /// The option or argument for the parser.
    ///
    /// @param aliases additional names of an option
    /// @param byDefault the default value to show in the help, if any
    static ArgSpec spec(ParamOption param, ImmutableList<String> aliases, Optional<String> byDefault) {
        String help = sentence(param.declaration().value()
                + (param.hasManyChoices() ? ": " + String.join(", ", param.choices()) : "")
                + byDefault.map(value -> " (default: " + value + ")").orElse(""));
        if (param.isArgument()) {
            int index = param.declaration().position() - 1;
            boolean isNeeded = (param.isPeer() || param.isRequired()) && aliases.isEmpty();
            String singleArity = isNeeded ? "1" : "0..1";
            return PositionalParamSpec.builder()
                    .index(param.isList() ? index + "..*" : Integer.toString(index))
                    .arity(param.isList() ? "0..*" : singleArity)
                    .paramLabel(param.placeholder())
                    .type(param.isList() ? String[].class : String.class)
                    .description(help)
                    .build();
        }
        OptionSpec.Builder option = OptionSpec.builder(
                        "--" + param.name(), aliases.stream().map("--"::concat).toArray(String[]::new))
                .description(help);
        if (param.type() == boolean.class) {
            return option.type(boolean.class).build();
        }
        return option.type(param.isList() ? String[].class : String.class)
                .paramLabel(param.placeholder())
                .arity(param.declaration().bare().isEmpty() ? "1" : "0..1")
                .fallbackValue(param.declaration().bare())
                .build();
    }

    /// Sets the name and the help of a command whose options are the components of a record.
    public static void describe(CommandSpec command, String word, String summary) {
        command.name(word).mixinStandardHelpOptions(true);
        command.usageMessage()
                .description(sentence(summary))
                .abbreviateSynopsis(true)
                .sortOptions(false);
    }

    /// A description as a sentence for the help of a command.
    public static String sentence(String doc) {
        return (Ascii.toUpperCase(doc.charAt(0)) + doc.substring(1) + ".").replace("%", "%%");
    }

    /// Whether a user's study or algorithm has a parameter of this name. A newer option of dsim must leave it the name.
    public static boolean isTaken(String name, CommandSpec command, Console console, List<String> words) {
        boolean isParameter = command.findOption("--set") != null // the command can change a scenario
                && words.stream().anyMatch(word -> word.startsWith("--" + name)) // loading all algorithms takes time
                && console.algorithms().algorithms().stream()
                        .flatMap(algorithm -> ParamOption.of(algorithm.config()).stream())
                        .anyMatch(option -> option.parameter().name().equals(name));
        return isParameter || command.findOption("--" + name) != null;
    }
}
