package dsim.scenarios.cli.help;

import com.google.common.base.Strings;
import com.google.common.collect.ImmutableListMultimap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Help;
import picocli.CommandLine.IHelpSectionRenderer;

/// The list of commands in `dsim --help`. It groups them by job and only names the rare ones, so that it fits on one
/// screen.
public final class CommandOverview implements IHelpSectionRenderer {

    private static final int NAME_WIDTH = 9;

    private static final ImmutableListMultimap<String, String> BY_JOB = ImmutableListMultimap.<String, String>builder()
            .putAll("Run and replay scenarios", "list", "run", "replay", "explain")
            .putAll("Measure", "measure", "sweep")
            .putAll("Run live", "live", "serve")
            .putAll("Test your own programs", "new", "check", "hunt", "grade")
            .build();

    @Override
    public String render(Help help) {
        Map<String, Help> others = new LinkedHashMap<>(help.subcommands());
        StringBuilder text = new StringBuilder();
        BY_JOB.asMap().forEach((job, names) -> {
            text.append(help.createHeading("%s:%n", job));
            names.stream()
                    .filter(others::containsKey)
                    .forEach(name -> text.append(help.createHeading(
                            "  %s%s%n",
                            Strings.padEnd(name, NAME_WIDTH, ' '),
                            Objects.requireNonNull(others.remove(name))
                                    .commandSpec()
                                    .usageMessage()
                                    .description()[0])));
        });
        return text + help.createHeading("More: %s%n", String.join(", ", others.keySet()));
    }
}
