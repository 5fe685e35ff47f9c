package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableList;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Overrides;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The option {@code --set}. */
public final class SetOption {

    @Option(
            names = "--set",
            paramLabel = "PATH=VALUE",
            description = "Overrides a value of the scenario, such as nodes.p.count=9.")
    private List<String> values = new ArrayList<>();

    public ImmutableList<String> values() {
        return ImmutableList.copyOf(values);
    }

    /** These values, together with a seed and the environment. */
    public Overrides overrides(Console console, Optional<String> seed) {
        return new Overrides(values(), seed, console.environment());
    }
}
