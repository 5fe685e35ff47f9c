package dsim.scenarios.cli.option;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Lists;
import dsim.scenarios.cli.console.Console;
import dsim.scenarios.compile.Edit;
import dsim.scenarios.compile.ShortOption;
import dsim.scenarios.request.Grid;
import dsim.scenarios.request.Request;
import dsim.scenarios.request.Setting;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The options that change a scenario: {@code --set}, its {@linkplain ShortOption short forms}, and the {@linkplain ParameterOptions parameters}. */
public final class ChangeOptions {

    public static final String FOOTER =
            "Each parameter of the scenario's algorithms is an option too, as in --tries 1.";

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    @Option(
            names = "--nodes",
            paramLabel = "[GROUP=]N",
            description = "The size of a group (default: the largest group).")
    private List<String> nodes = new ArrayList<>();

    @Option(names = "--loss", paramLabel = "SHARE", description = "The share of lost messages, such as 10%%.")
    private List<String> loss = new ArrayList<>();

    @Option(names = "--latency", paramLabel = "TIME", description = "The one-way delay, such as 300ms or 5ms..1s.")
    private List<String> latency = new ArrayList<>();

    @Option(
            names = "--crash",
            paramLabel = "NODES@TIME",
            description = "Adds a crash. p3@5s+10s restarts p3 after 10 s.")
    private List<String> crashes = new ArrayList<>();

    @Option(
            names = "--partition",
            paramLabel = "NODES@TIME",
            description = "Cuts nodes off from all others: p1,p2@30s+5s.")
    private List<String> partitions = new ArrayList<>();

    @Mixin
    private SetOption set = new SetOption();

    /** Adds the options to a request. Throws a {@code UsageException} if an option is invalid, or contradicts another option. */
    public Request applyTo(Console console, Request unchanged) {
        return grid(console, unchanged).single(console);
    }

    /** Like {@link #applyTo}, for a sweep. */
    public Grid grid(Console console, Request unchanged) {
        return shortForms(console, withSet(unchanged));
    }

    /** Adds only the values of {@code --set}. */
    public Request withSet(Request unchanged) {
        return unchanged.with(set.edits());
    }

    /** Adds the short options and the parameters to a request that has all other edits. */
    public Grid shortForms(Console console, Request base) {
        CommandLine line = Objects.requireNonNull(command).commandLine();
        List<Setting> parameters = ParameterOptions.givenTo(line).isEmpty()
                ? List.of()
                : new ParameterOptions(console, base.tree())
                        .read(line, Spellings.has(line.getCommandSpec(), Edit.VARY));
        return Grid.of(console, base, parameters, given());
    }

    /** Adapts suggested options to a command. In {@code diff} of one run, {@code --set} would change both sides. */
    static List<String> asChange(CommandSpec command, List<String> options) {
        boolean comparesOneRun = Spellings.has(command, "--change")
                && command.positionalParameters().get(0).originalStringValues().size() == 1;
        return Lists.transform(options, word -> comparesOneRun && word.equals(Edit.SET) ? "--change" : word);
    }

    /** Whether a command has these options. */
    static boolean areIn(CommandSpec command) {
        return command.mixins().values().stream()
                .anyMatch(mixin -> mixin.userObject() instanceof ChangeOptions || areIn(mixin));
    }

    /** The short options in the order of the command line, which is also the order of faults at the same time. */
    private List<Edit.Given> given() {
        Map<ShortOption, Iterator<String>> values = ImmutableMap.of(
                ShortOption.NODES,
                nodes.iterator(),
                ShortOption.LOSS,
                loss.iterator(),
                ShortOption.LATENCY,
                latency.iterator(),
                ShortOption.CRASH,
                crashes.iterator(),
                ShortOption.PARTITION,
                partitions.iterator());
        List<Edit.Given> given = new ArrayList<>();
        for (OptionSpec matched :
                Objects.requireNonNull(command).commandLine().getParseResult().matchedOptions()) {
            values.forEach((option, next) -> {
                if (option.flag().equals(matched.longestName())) {
                    given.add(new Edit.Given(option.flag(), next.next()));
                }
            });
        }
        return given;
    }
}
