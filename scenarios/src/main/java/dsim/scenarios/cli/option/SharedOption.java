package dsim.scenarios.cli.option;

import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;

/// An option with one value that several commands have, as a mixin. Each command gives it a help text with its own
/// default.
public final class SharedOption {

    private final OptionSpec option;

    private SharedOption(String name, String label, String help) {
        option = OptionSpec.builder(name)
                .paramLabel(label)
                .description(help)
                .type(String.class)
                .build();
    }

    public static SharedOption seed(String help) {
        return new SharedOption("--seed", "N", help);
    }

    public static SharedOption seeds(String help) {
        return new SharedOption("--seeds", "A..B", help);
    }

    /// A limit of real time.
    public static SharedOption time(String help) {
        return new SharedOption("--for", "TIME", help);
    }

    @Spec
    void addTo(CommandSpec mixin) {
        mixin.addOption(option);
    }

    /// The value as it was written; empty if the option is not given.
    public Optional<String> text() {
        return Optional.ofNullable(option.getValue());
    }
}
