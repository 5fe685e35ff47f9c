package dsim.scenarios.cli.option;

import com.google.common.base.Splitter;
import com.google.common.base.Strings;
import com.google.common.collect.ImmutableSet;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.live.plan.AddressFile;
import dsim.scenarios.live.plan.LivePlan;
import dsim.scenarios.model.Scenario;
import dsim.scenarios.request.editing.ParamOption;
import dsim.scenarios.workspace.InputFile;
import dsim.scenarios.workspace.UsageException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;

/// The options that spread a live run over several processes. They give way to an algorithm's parameters with the same
/// names.
///
/// For example, if an algorithm has a parameter `only`, `--only` sets that parameter, unless the user also gives
/// `--addresses`.
public final class PlacementOptions {

    private static final String ONLY = "--only";
    private static final String ADDRESSES = "--addresses";
    private static final String KEY = "placement";

    @Option(
            names = ONLY,
            paramLabel = "NODES",
            descriptionKey = KEY,
            description = "Runs only these nodes or groups, until Ctrl-C or --for. Other processes run the rest.")
    private @Nullable String only;

    @Option(
            names = ADDRESSES,
            paramLabel = "FILE",
            descriptionKey = KEY,
            description = "For --only: a file with a line 'NODE HOST:PORT' for each node.")
    private @Nullable String addresses;

    static boolean has(OptionSpec option) {
        return KEY.equals(option.descriptionKey());
    }

    /// Whether the user asks for several processes, because a given option is no parameter of the scenario's
    /// algorithms.
    public boolean applyTo(Scenario scenario) {
        List<String> parameters = scenario.algorithms().stream()
                .flatMap(algorithm -> ParamOption.of(algorithm.config()).stream())
                .map(parameter -> "--" + parameter.name())
                .toList();
        return (only != null && !parameters.contains(ONLY)) || (addresses != null && !parameters.contains(ADDRESSES));
    }

    /// The plan of this process.
    ///
    /// @throws UsageException if an option is missing or invalid, or the file is invalid
    public LivePlan place(LivePlan plan, Scenario scenario, Console console) {
        List<String> names = Splitter.on(',').trimResults().omitEmptyStrings().splitToList(Strings.nullToEmpty(only));
        if (names.isEmpty()) {
            throw new UsageException("name the nodes that this process runs, as in --only "
                    + scenario.groups().getFirst().addresses().getFirst().host());
        }
        ImmutableSet<String> local = OptionValues.nodes(ONLY, names, scenario);
        if (addresses == null || addresses.isEmpty()) {
            throw new UsageException(
                    "--only needs --addresses FILE. For processes on this machine, save these lines as the file:",
                    AddressFile.example(scenario));
        } else if (!addresses.equals("-") && Files.notExists(console.directory().resolve(addresses))) {
            throw new UsageException(
                    "no such file: '" + addresses + "'. For processes on this machine, save these lines in it:",
                    AddressFile.example(scenario));
        }
        String text = new InputFile(console, addresses, 1, "expected a line NODE HOST:PORT for each node").text();
        try {
            return AddressFile.parse(addresses, text, scenario).applyTo(plan, local, Instant.now());
        } catch (IllegalArgumentException e) {
            throw new UsageException(String.valueOf(e.getMessage()));
        }
    }
}
