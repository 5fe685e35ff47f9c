package dsim.scenarios.cli.option;

import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/// A mixin that gives a command one option for each [ShortOption].
final class ShortOptions {

    /// Tells these options from a command's own options of the same name.
    private static final String KEY = "short";

    @Spec
    void addTo(CommandSpec mixin) {
        for (ShortOption option : ShortOption.values()) {
            mixin.addOption(OptionSpec.builder(option.flag())
                    .paramLabel(option.label())
                    .description(option.help().replace("%", "%%"))
                    .descriptionKey(KEY)
                    .type(String[].class)
                    .build());
        }
    }

    /// The uses of the options in the order of the command line, which is also the order of faults at the same time.
    static List<Edit.Given> givenTo(CommandLine command) {
        Map<String, Iterator<String>> values = new HashMap<>();
        List<Edit.Given> given = new ArrayList<>();
        for (OptionSpec option : command.getParseResult().matchedOptions()) {
            if (KEY.equals(option.descriptionKey())) {
                Iterator<String> unread = values.computeIfAbsent(
                        option.longestName(),
                        _ -> ParameterOptions.values(option).iterator());
                given.add(new Edit.Given(option.longestName(), unread.next()));
            }
        }
        return given;
    }
}
